// Runs one command of flatline. Each command gets a new instance of the program and an empty folder.
"use strict";
importScripts("flatline.js");

/** @typedef {import("./messages").Job} Job */
/** @typedef {import("./messages").Done} Done */

const FOLDER = "/flatline";

/** Collects what the program prints, and reports each line of progress. */
class Console {
  /** @param {(line: string) => void} onStep */
  constructor(onStep) {
    this.onStep = onStep;
    /** @type {number[]} */
    this.out = [];
    /** @type {number[]} */
    this.line = [];
    /** @type {string[]} */
    this.before = [];
    /** @type {string[]} */
    this.remarks = [];
  }

  /** @param {number} byte */
  writeError(byte) {
    this.line.push(byte);
    if (byte !== 10 && byte !== 37) return; // A line feed ends a step, and a percent sign a share of it.
    const text = new TextDecoder().decode(Uint8Array.from(this.line));
    const bar = /\] (\d+) %$/.exec(text);
    if (bar) postMessage({ share: Number(bar[1]) / 100 });
    if (byte !== 10) return;
    this.line = [];
    const erased = "\r\u001b[K";
    const line = text.slice(text.includes(erased) ? text.lastIndexOf(erased) + erased.length : 0, -1);
    (this.out.length > 0 ? this.remarks : this.before).push(line);
    if (this.out.length === 0) this.onStep(line);
  }

  /** The program's message, which is the last thing that it prints. */
  error() {
    const first = this.before.findIndex(line => line.startsWith("flatline: "));
    return this.before.slice(Math.max(0, first)).join("\n");
  }
}

/**
 * @param {Job} job
 * @returns {Promise<Done>}
 */
async function run(job) {
  /** @type {(path: string) => string | undefined} */
  const textOf = path => FS.analyzePath(path).exists ? FS.readFile(path, { encoding: "utf8" }) : undefined;
  const printed = new Console(step => postMessage({ step }));
  const program = await newFlatline({
    instantiateWasm(imports, ready) {
      ready(new WebAssembly.Instance(job.module, imports));
      return {};
    },
    // A page wraps its text itself, so each message has to stay on one line.
    preRun: [({ ENV }) => { ENV.COLUMNS = "100000"; }],
    stdin: () => null,
    stdout: byte => printed.out.push(byte),
    stderr: byte => printed.writeError(byte),
  });
  const { FS } = program;
  FS.getStream(2).tty = {}; // The program shows its progress often only on a terminal.
  FS.mkdir(FOLDER);
  FS.chdir(FOLDER);
  for (const { path, content, changed } of job.files) {
    FS.mkdirTree(`${FOLDER}/${path.slice(0, path.lastIndexOf("/") + 1)}`);
    const bytes = await content.arrayBuffer().catch(() => {
      throw new Error(`${path} cannot be read: it is a folder, or it has changed. Choose the file again.`);
    });
    FS.writeFile(path, new Uint8Array(bytes), { canOwn: true });
    if (changed) FS.utime(path, changed, changed);
  }
  let code;
  try {
    code = program.callMain([...job.arguments, "--color", "never"]);
  } catch (error) {
    throw new Error(`The browser could not finish this question (${error}). The command for the terminal can.`);
  }
  const files = Object.fromEntries(job.wanted.map(path => [path, textOf(path) || ""]));
  const out = new TextDecoder().decode(Uint8Array.from(printed.out));
  return { code, out, files, remarks: printed.remarks, error: printed.error() };
}

onmessage = (/** @type {MessageEvent<Job>} */ event) =>
  run(event.data).then(done => postMessage({ done }), error => postMessage({ failure: error.message }));
