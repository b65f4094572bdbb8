// node openings.mjs PROGRAM FOLDER: runs the lab's program, and writes the openings of each lesson as NAME.txt.
// The program that is shipped prepares them itself, so the build needs no second, native simulator.
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { pathToFileURL } from "node:url";

const [program, folder] = process.argv.slice(2);

// Node.js cannot fetch a file.
globalThis.fetch = async (url) => new Response(readFileSync(url), { headers: { "Content-Type": "application/wasm" } });

const { default: init, writeOpenings } = await import(pathToFileURL(`${program}/lab-web.js`).href);
await init({ module_or_path: pathToFileURL(`${program}/lab-web_bg.wasm`) });
mkdirSync(folder);
// The program logs a part that it cannot load, and then writes nothing.
process.exitCode = 1;
writeOpenings((name, text) => {
  writeFileSync(`${folder}/${name}.txt`, text);
  process.exitCode = 0;
});
