// What assemble.js uses of Node.js. Not every package of it brings its own types.
declare module "node:buffer";
declare module "node:fs";
declare module "node:path";
declare module "node:url";
declare module "node:vm";
declare const process: { argv: string[]; exitCode: number };
