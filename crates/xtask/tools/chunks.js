// The part of the program's loader that fetches shared chunks. crates/xtask/src/build/bundle.rs adds it, with the table.

/**
 * A row of the table: the bundle that holds a chunk (null if it has its own file), the bundle with a copy for figures
 * (null if they do not need it), and the numbers of the parts that share it. A chunk is named after its row.
 * @typedef {[bundle: string | null, copy: string | null, ...parts: number[]]} Chunk
 */

/**
 * Starts a download, and returns the function that makes an instance of it.
 * @typedef {() => (imports: WebAssembly.Imports) => Promise<unknown>} Fetcher
 */

/** @type {Map<string, Promise<WebAssembly.WebAssemblyInstantiatedSource>>} */
const bundles = new Map();

/** @param {string} file */
const download = (file) => fetch(new URL(`./${file}`, import.meta.url));

/**
 * Fetches a bundle once. After a failure, the next call tries again.
 * @param {string} file
 */
function fetchBundle(file) {
  let bundle = bundles.get(file);
  if (!bundle) {
    bundle = WebAssembly.instantiateStreaming(download(file));
    bundle.catch(() => bundles.delete(file));
    bundles.set(file, bundle);
  }
  return bundle;
}

/**
 * @param {Chunk} chunk
 * @param {number} row
 * @returns {Fetcher}
 */
function fetcherOf([usual, copy], row) {
  return () => {
    const isFigure = /^#(figure-|lecture)/.test(globalThis.location?.hash) && !("oneFile" in globalThis);
    const file = (isFigure && copy) || usual;
    if (!file) {
      const response = download(`chunk-${row}.wasm`);
      return (imports) => WebAssembly.instantiateStreaming(response, imports);
    }
    const bundle = fetchBundle(file);
    return async (imports) =>
      WebAssembly.instantiate(WebAssembly.Module.customSections((await bundle).module, `${row}`)[0], imports);
  };
}

/**
 * Returns the function that lists the loaders of a part's chunks.
 * @param {Chunk[]} table
 * @param {(fetcher: Fetcher, needs: never[]) => () => Promise<unknown>} makeLoad The splitter's, which loads only once.
 * @returns {(part: number) => (() => Promise<unknown>)[]}
 */
export function chunkLoaders(table, makeLoad) {
  const loaders = table.map((chunk, row) => makeLoad(fetcherOf(chunk, row), []));
  return (part) => loaders.filter((_, row) => table[row].includes(part, 2));
}
