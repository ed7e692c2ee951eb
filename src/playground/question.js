// A question in its three forms: the address, the program's arguments, and the command for a terminal.

/**
 * @typedef {object} Question
 * @property {string} product Empty: the files say what judges.
 * @property {string} nodes
 * @property {string} interval Of a service of one's own.
 * @property {string} misses The same.
 * @property {string} machines Empty: usual ones.
 * @property {string} within
 * @property {string} survives
 * @property {string} atMost
 * @property {string} options Further options of tune, as typed.
 * @property {string[]} files Their names.
 */

/** @type {Question} */
export const FIRST_QUESTION = {
  product: "kubernetes", nodes: "100", interval: "", misses: "", machines: "", within: "", survives: "",
  atMost: "1/month", options: "", files: [],
};

/** The product that stands for a service of one's own. */
export const OWN_SERVICE = "heartbeat";

/** The folder that the program writes its answer into. */
export const OUT = "flatline-answer";
export const PAGE = `${OUT}/report.html`;

const KEYS = /** @type {const} */ ([
  ["product", "product"], ["nodes", "nodes"], ["interval", "interval"], ["misses", "misses"], ["machines", "machines"],
  ["within", "within"], ["survives", "survives"], ["atMost", "at-most"], ["options", "options"],
]);

// A link must not lead to a command that loads or overwrites a file. The others make no sense in a page.
const TERMINAL_ONLY = /^(--(out|html|rules|plugin|program|shard|jobs|format|quiet|help|color|preview)(=|$)|-[jqh]|--$)/;

/**
 * The question stands behind the #, which a browser does not send to the server.
 * @param {Question} question
 */
export function addressOf(question) {
  const parts = new URLSearchParams();
  for (const [field, key] of KEYS) {
    if (question[field] || field === "product") parts.set(key, question[field]);
  }
  for (const name of question.files) parts.append("file", name);
  return `#${parts.toString().replace(/%2F/g, "/")}`;
}

/**
 * @param {string} hash
 * @returns {Question | null} Null if the address holds none.
 */
export function questionIn(hash) {
  const parts = new URLSearchParams(hash.slice(1));
  if (!parts.has("product")) return null;
  const question = { ...FIRST_QUESTION, files: parts.getAll("file") };
  for (const [field, key] of KEYS) question[field] = parts.get(key) || "";
  if (question.machines === "usual") question.machines = "";
  return question;
}

/**
 * Splits at blanks, except within quotes.
 * @param {string} text
 */
function wordsOf(text) {
  const word = /(?:[^\s"']+|"[^"]*"|'[^']*')+/g;
  if (/\S/.test(text.replace(word, ""))) throw new Error("More options: a quote is not closed.");
  return (text.match(word) || []).map(one => one.replace(/"([^"]*)"|'([^']*)'/g, "$1$2"));
}

/**
 * Throws an Error for the user if a page cannot take these options.
 * @param {string} text As typed.
 */
export function optionsIn(text) {
  const words = wordsOf(text);
  const refused = words.find(word => TERMINAL_ONLY.test(word));
  if (refused) throw new Error(`More options: ${refused} works only in a terminal.`);
  return words;
}

/**
 * A file's name must not look like an option.
 * @param {string} name
 */
export function pathOf(name) {
  return name.startsWith("-") ? `./${name}` : name;
}

/**
 * Throws an Error for the user if the program cannot be asked this.
 * @param {Question} question
 */
export function argumentsOf({ product, nodes, interval, misses, machines, within, survives, atMost, options, files }) {
  if (!product && files.length === 0) throw new Error("Choose a product, or drop a file.");
  const more = optionsIn(options);
  const words = ["tune", ...files.map(pathOf)];
  if (product) words.push(...(files.length > 0 ? ["--system", product] : [product]));
  // Files tell how the machines behave.
  const settings = {
    ...(product === OWN_SERVICE ? { interval, misses } : {}), nodes, ...(files.length === 0 ? { machines } : {}),
  };
  for (const [name, value] of Object.entries(settings)) {
    if (value) words.push("--set", `${name}=${value}`);
  }
  const limits = limitArguments([["--within", within], ["--survives", survives], ["--at-most", atMost]]);
  return [...words, ...limits, ...more];
}

/**
 * @param {string[][]} fields Each option with its value, which may be empty.
 */
export function limitArguments(fields) {
  return fields.filter(([, value]) => value)
    .flatMap(([option, value]) => value.startsWith("-") ? [`${option}=${value}`] : [option, value]);
}

/**
 * As one types them into a shell.
 * @param {string[]} words
 */
export function typedWords(words) {
  const plain = /^[\w%+,./:@-][\w%+,./:=@-]*$/;
  return words.map(word => plain.test(word) ? word : `'${word.replace(/'/g, "'\\''")}'`).join(" ");
}

/**
 * @param {string[]} words
 */
export function commandOf(words) {
  return typedWords(["flatline", ...words]);
}

/**
 * The answer within a page of the program. The program has escaped all text in it. Each run here starts with an empty
 * folder, so a next step needs no other one.
 * @param {string} page
 */
export function contentOf(page) {
  return page.slice(page.indexOf("<main>") + "<main>".length, page.lastIndexOf("<footer>"))
    .replaceAll(` <span class="whole">--out</span> ${OUT}-next`, "");
}
