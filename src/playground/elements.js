// What both pages do with their elements.

/**
 * @template {Element} T
 * @param {string} id
 * @param {new () => T} kind
 * @returns {T}
 */
export function byId(id, kind) {
  const element = document.getElementById(id);
  if (!(element instanceof kind)) throw new Error(`the page has no ${id}`);
  return element;
}

/**
 * Leaves the same text alone: a screen reader would read it again, and a selection would be lost.
 * @param {Element} element
 * @param {string} text
 */
export function setText(element, text) {
  if (element.textContent !== text) element.textContent = text;
}

/**
 * Lets a link save a text as a file.
 * @param {HTMLAnchorElement} link
 * @param {string} text
 */
export function offer(link, text) {
  URL.revokeObjectURL(link.href);
  link.href = URL.createObjectURL(new Blob([text], { type: "application/octet-stream" }));
}

/**
 * Makes a button copy a text, and say for a moment whether it could.
 * @param {string} id
 * @param {() => string} text
 */
export function copyOnClick(id, text) {
  const button = byId(id, HTMLButtonElement);
  const label = button.textContent;
  button.hidden = !navigator.clipboard; // A page without HTTPS has none.
  button.addEventListener("click", async () => {
    button.textContent = await navigator.clipboard.writeText(text()).then(() => "Copied", () => "Not allowed to copy");
    setTimeout(() => { button.textContent = label; }, 1500);
  });
}
