// node one-file.mjs SITE: writes wolfpack.html, the whole site as one file that runs by double click.
// From file:// a browser loads no module and fetches nothing, so all scripts are inline and all other files are data.
import { createHash } from "node:crypto";
import { readFileSync, writeFileSync } from "node:fs";
import { gzipSync } from "node:zlib";
import { esbuild } from "./esbuild.mjs";
import { filesOf } from "./site-files.mjs";

const site = process.argv[2];
// The quick build is large, and only the tests pack it.
const level = process.argv.includes("--fast") ? 1 : 9;
const read = (name, encoding = "utf8") => readFileSync(`${site}/${name}`, encoding);
const page = read("index.html");
const [, program, wasm] = /data-js="\.\/(.*?)" data-wasm="(.*?)"/.exec(page);

const bundle = ["--bundle", "--minify", "--global-name=oneFile", `--define:import.meta.url="wolfpack:/${program}"`];
const script = [
  esbuild(`${site}/${program}`, ...bundle),
  readFileSync(new URL("one-file-start.js", import.meta.url), "utf8"),
  read("docs/manual.js"),
  read("boot.js"),
].join("\n").replaceAll("\r", "");

const style = ["style.css", "lab.css", "later.css", "panels.css", "figures.css", "console.css", "docs/docs.css"]
  .map((name) => read(name))
  .join("")
  .replace(/url\("?(fonts\/.*?)"?\)/g, (_, font) => `url(data:font/woff2;base64,${read(font, "base64")})`);

// The manual's pictures are left out: they would make this file, and every SCORM package, a quarter larger.
// So are the frames of its figures, which this file's policy forbids. The link below each one remains.
const LEFT_OUT = /<(picture|iframe)\b.*?<\/\1>/gs;
const packed = (name) => (name.endsWith(".html") ? read(name).replace(LEFT_OUT, "") : read(name, null));
const data = filesOf(site)
  .filter((name) => /\.wasm$|^docs\/(?!pictures\/)|^[^/]+\.txt$/.test(name))
  // The first holds only copies, and the second is inline.
  .filter((name) => !name.endsWith("figure_chunks.wasm") && name !== "docs/manual.js")
  .map((name) => `<script type="text/plain" data-file="${name}">${gzipSync(packed(name), { level }).toString("base64")}</script>`);

const hash = createHash("sha256").update(script).digest("base64");
const policy = `default-src 'none'; script-src 'sha256-${hash}' 'wasm-unsafe-eval'; style-src 'unsafe-inline'; font-src data:; img-src blob: data:; base-uri 'none'; form-action 'none'`;
const head = [
  `<link rel="icon" href="data:image/svg+xml;base64,${read("icon.svg", "base64")}">`,
  `<style id="later-style">${style}</style>`,
  `<script id="boot" data-wasm="wolfpack:/${wasm}">${script}</script>`,
];
const file = page
  .replace(/^<(link|script|meta .*data-later).*\n/gm, "")
  .replace(/default-src [^"]*/, policy)
  .replace(/The address of a folder.*?</, "Save this file and open it in a recent browser with JavaScript.<")
  .replace('<section class="hero"', '<nav id="packed" hidden=""></nav>\n$&')
  .replace("</body>", () => `${data.join("\n")}\n</body>`)
  .replace("</head>", () => `${head.join("\n")}\n</head>`);
writeFileSync(`${site}/wolfpack.html`, file);
