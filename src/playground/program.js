// flatline as a page calls it: in a worker, so that the page stays usable and a question can be given up.

/** @typedef {(progress: import("./messages").Progress) => void} OnProgress */

/** @type {Promise<WebAssembly.Module> | undefined} */
let compiled;

/** Few static servers compress WebAssembly, so the program comes as a gzip file. */
async function fetchProgram() {
  const response = await fetch("flatline.wasm.gz");
  if (!response.ok) throw new Error(`the server answered ${response.status}`);
  const file = await response.blob();
  // Some servers declare such a file as compressed, and then the browser has unpacked it already.
  const [first, second] = new Uint8Array(await file.slice(0, 2).arrayBuffer());
  const isPacked = first === 0x1f && second === 0x8b;
  const { DecompressionStream } = /** @type {any} */ (self); // TypeScript 4 does not know it.
  const unpacked = isPacked ? file.stream().pipeThrough(new DecompressionStream("gzip")) : file;
  const bytes = await new Response(unpacked).arrayBuffer().catch(() => {
    throw new Error("its file is damaged or cut off");
  });
  return WebAssembly.compile(bytes);
}

/** Loads the program once. After a failure the next call tries again. */
export function load() {
  compiled = compiled || fetchProgram().catch(error => {
    compiled = undefined;
    throw new Error(`The program could not be loaded: ${error.message}`);
  });
  return compiled;
}

/**
 * Runs one command in a new worker. If the signal aborts it, the promise is never settled.
 * @param {import("./messages").Request} request
 * @param {AbortSignal} signal
 * @param {OnProgress} [onProgress]
 * @returns {Promise<import("./messages").Done>}
 */
export async function run(request, signal, onProgress) {
  const module = await load();
  return new Promise((resolve, reject) => {
    if (signal.aborted) return;
    const worker = new Worker("worker.js");
    signal.addEventListener("abort", () => worker.terminate());
    worker.onerror = () => signal.aborted || reject(new Error("worker.js could not be started. Reload the page."));
    worker.onmessage = ({ data }) => {
      if (signal.aborted) return;
      if (data.done || data.failure) worker.terminate();
      if (data.done) resolve(data.done);
      else if (data.failure) reject(new Error(data.failure));
      else if (onProgress) onProgress(data);
    };
    worker.postMessage({ ...request, module });
  });
}
