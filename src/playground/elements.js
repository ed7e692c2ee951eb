// What the pages do with their elements.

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
 * @param {Element} list
 * @param {string[]} items
 */
export function setList(list, items) {
  list.replaceChildren();
  for (const item of items) list.appendChild(document.createElement("li")).textContent = item;
}

/**
 * Shows the content of a page of the program, with its tips and sliders.
 * @param {Element} place
 * @param {string} content
 */
export function showReport(place, content) {
  document.querySelectorAll("#tip").forEach(tip => tip.remove());
  place.innerHTML = content;
  enlivenReport();
}

/**
 * Takes the files that are dropped anywhere on the page.
 * @param {(files: File[]) => void} take
 */
export function onDrop(take) {
  addEventListener("dragover", event => event.preventDefault());
  addEventListener("drop", event => {
    if (!event.dataTransfer || event.dataTransfer.files.length === 0) return;
    event.preventDefault();
    take(Array.from(event.dataTransfer.files));
  });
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
