// A text area with line numbers. An unseen copy of the text lies behind it, so the numbers follow lines that wrap.

export class Editor {
  /**
   * @param {HTMLTextAreaElement} area
   * @param {HTMLElement} copy
   */
  constructor(area, copy) {
    this.area = area;
    this.copy = copy;
    area.addEventListener("input", () => this.number());
    this.number();
  }

  get text() {
    return this.area.value;
  }

  set text(text) {
    this.area.value = text;
    this.number();
  }

  number() {
    this.copy.replaceChildren(...this.text.split("\n").map(line => {
      const row = document.createElement("div");
      row.textContent = line;
      return row;
    }));
    this.area.removeAttribute("aria-invalid");
  }

  /**
   * Marks the lines until the text changes.
   * @param {number[]} lines Counted from 1.
   */
  mark(lines) {
    for (const line of lines) this.rowOf(line).classList.add("wrong");
    if (lines.length > 0) this.area.setAttribute("aria-invalid", "true");
  }

  /** @param {number} line */
  goTo(line) {
    const at = this.text.split("\n").slice(0, line - 1).reduce((sum, before) => sum + before.length + 1, 0);
    this.area.setSelectionRange(at, at);
    this.area.focus({ preventScroll: true });
    this.rowOf(line).scrollIntoView({ block: "nearest" });
  }

  /** @param {number} line */
  rowOf(line) {
    return this.copy.children[Math.max(1, Math.min(line, this.copy.children.length)) - 1];
  }
}
