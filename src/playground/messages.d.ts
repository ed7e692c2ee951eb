// What the pages and the worker tell each other.

export interface GivenFile {
  path: string;
  content: Blob;
  /** When it was last changed, in ms since 1970. A log without years needs that. */
  changed?: number;
}

export interface Request {
  arguments: string[];
  files: GivenFile[];
  /** Files that the command writes. */
  wanted: string[];
}

export interface Job extends Request {
  module: WebAssembly.Module;
}

export interface Done {
  code: number;
  out: string;
  files: Record<string, string>;
  remarks: string[];
  error: string;
}

export interface Progress {
  step?: string;
  share?: number;
}

declare global {
  /** Made by emscripten, in flatline.js. */
  function newFlatline(options: {
    instantiateWasm(imports: WebAssembly.Imports, ready: (instance: WebAssembly.Instance) => void): object;
    preRun: ((program: { ENV: Record<string, string> }) => void)[];
    stdin(): null;
    stdout(byte: number): void;
    stderr(byte: number): void;
  }): Promise<{ FS: any; callMain(words: string[]): number }>;
  function importScripts(file: string): void;
  /** The script of the program's own pages, in report.js. */
  function enlivenReport(): void;
}
