// What a user has typed outlives a reload, and a visit to another page. It stays in this tab.

/**
 * @param {string} page
 * @param {string} hash The address that holds all of it.
 */
export function keepDraft(page, hash) {
  try {
    sessionStorage.setItem(page, JSON.stringify({ hash, shown: location.hash }));
  } catch (error) {
    // Where a browser forbids storage, the address alone has the draft, a moment later.
  }
}

/**
 * The address to start from. A link to something else wins over the draft.
 * @param {string} page
 */
export function startingHash(page) {
  try {
    const { hash, shown } = JSON.parse(sessionStorage.getItem(page) || "");
    return location.hash === "" || location.hash === shown ? String(hash) : location.hash;
  } catch (error) {
    return location.hash;
  }
}
