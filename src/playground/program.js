// flatline as a page calls it: in a worker, so that the page stays usable and a question can be given up.

/** @typedef {(progress: import("./messages").Progress) => void} OnProgress */

/** @type {Promise<WebAssembly.Module> | undefined} */
let compiled;

/**
 * Has a new worker do one job. If the signal aborts it, the promise is never settled.
 * @param {string} script
 * @param {object} job
 * @param {AbortSignal} signal
 * @param {OnProgress} [onProgress]
 * @returns {Promise<any>}
 */
function work(script, job, signal, onProgress) {
  return new Promise((resolve, reject) => {
    if (signal.aborted) return;
    const worker = new Worker(script);
    signal.addEventListener("abort", () => worker.terminate());
    worker.onerror = () => signal.aborted || reject(new Error(`${script} could not be started. Reload the page.`));
    worker.onmessage = ({ data }) => {
      if (signal.aborted) return;
      if (data.done || data.failure) worker.terminate();
      if (data.done) resolve(data.done);
      else if (data.failure) reject(new Error(data.failure));
      else if (onProgress) onProgress(data);
    };
    worker.postMessage(job);
  });
}

/** Loads the program once. After a failure the next call tries again. */
export function load() {
  compiled = compiled || work("unpack.js", {}, new AbortController().signal).catch(error => {
    compiled = undefined;
    throw new Error(`The program could not be loaded: ${error.message}`);
  });
  return compiled;
}

/**
 * Runs one command.
 * @param {import("./messages").Request} request
 * @param {AbortSignal} signal
 * @param {OnProgress} [onProgress]
 * @returns {Promise<import("./messages").Done>}
 */
export async function run(request, signal, onProgress) {
  return work("worker.js", { ...request, module: await load() }, signal, onProgress);
}
