// node licences.mjs SITE: writes LICENSES.txt, with the licences of everything in the page and the command line.
// Fails if the policy does not allow one of them, or if its text cannot be found.
import { execFileSync } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { dirname } from "node:path";
import { filesOf } from "./site-files.mjs";

const POLICY = ".cargo/deny.toml";
const WASM = "wasm32-unknown-unknown";
const WINDOWS = "x86_64-pc-windows-gnu";
// These tools are not linked, but they write the JavaScript that loads the page.
const GLUE = ["wasm-bindgen-cli-support", "wasm_split_cli_support"];
const LICENCE_FILE = /(^|\/)((un)?licen[cs]e|copying|copyright|notice)[^/]*(?<!\.rs)$/i;

const run = (program, line) => execFileSync(program, line.split(" "), { encoding: "utf8", maxBuffer: 1e8 });
const read = (file) => readFileSync(file, "utf8").replaceAll("\r", "").trim();

function fail(sentence) {
  console.error(sentence);
  process.exit(1);
}

// The page is linked for Wasm. The command line is linked for this machine and for Windows, as `cargo xtask release` does it.
function shippedCrates() {
  const host = run("rustc", "--print host-tuple").trim();
  const trees = [`lab-web -F parts --target ${WASM}`, `lab-cli --target ${host} --target ${WINDOWS}`]
    .map((program) => run("cargo", `tree --locked -e normal,no-proc-macro --prefix none -p ${program}`));
  const linked = new Set(trees.join("\n").split("\n").map((line) => line.split(" ", 2).join(" ")));
  const platforms = [WASM, host, WINDOWS].map((target) => `--filter-platform ${target}`).join(" ");
  const { packages, workspace_members } = JSON.parse(run("cargo", `metadata --locked --format-version 1 -F lab-web/parts ${platforms}`));
  const others = packages.filter((it) => !workspace_members.includes(it.id));
  return others.filter((it) => linked.has(`${it.name} v${it.version}`) || GLUE.includes(it.name));
}

function allowedLicences() {
  const [, list] = /^\[licenses\]$[^]*?^allow = \[([^\]]*)\]/m.exec(read(POLICY)) ?? fail(`${POLICY} needs a list "allow" under [licenses].`);
  return [...list.replace(/#.*/g, "").matchAll(/"(.*?)"/g)].map(([, name]) => name);
}

// Whether these licences satisfy an SPDX expression. AND binds more tightly than OR, and old crates write "/" for OR.
function satisfies(licences, expression) {
  const brackets = /\(([^()]*)\)/;
  if (brackets.test(expression)) return satisfies(licences, expression.replace(brackets, (_, inner) => satisfies(licences, inner)));
  const isMet = (term) => ["true", ...licences].includes(term.trim());
  return expression.split(/ OR |\//).some((choice) => choice.split(" AND ").every(isMet));
}

function licenceFiles({ manifest_path }) {
  const folder = dirname(manifest_path);
  return filesOf(folder).filter((file) => LICENCE_FILE.test(file)).map((file) => `${folder}/${file}`);
}

// Some crates are published without a licence file. The Apache and Boost licences have the same text for everyone.
// The others name the copyright holder, so their text has to come from the comment at the top of the source.
function textsOf({ name, license, manifest_path, targets }) {
  const files = licenceFiles({ manifest_path });
  if (files.length > 0) return files.map(read);
  if (satisfies(["Apache-2.0"], license)) return [read("LICENSE-APACHE")];
  const twin = license === "BSL-1.0" && crates.find((it) => it.license === license && licenceFiles(it).length > 0);
  if (twin) return textsOf(twin);
  const [, comment = ""] = /^\/\*([^]*?)\*\//.exec(read(targets[0].src_path)) ?? [];
  if (!/copyright/i.test(comment)) fail(`The crate ${name} is shipped, but it has no licence text; use a version that has one.`);
  return [comment.replace(/^ \* ?/gm, "").trim()];
}

const [crates, allowed] = [shippedCrates(), allowedLicences()];
for (const { name, license } of crates.filter((it) => !satisfies(allowed, it.license ?? ""))) {
  fail(`The crate ${name} is shipped, but ${POLICY} does not allow its licence (${license ?? "none named"}); use another crate, or add the licence to "allow".`);
}

// Each licence text once, with the crates that use it.
const texts = new Map();
function add(user, text) {
  const key = text.replace(/\s/g, "");
  texts.set(key, { text, users: new Set(texts.get(key)?.users).add(user) });
}
["LICENSE-MIT", "LICENSE-APACHE"].forEach((file) => add("Wolfpack", read(file)));
add("the Rust standard library", read("LICENSE-APACHE"));
add("the fonts", read("www/fonts/OFL.txt"));
add("esbuild", read(".tools/npm/node_modules/esbuild/LICENSE.md"));
add("MiniSearch", read(".tools/npm/node_modules/minisearch/LICENSE.txt"));
crates.forEach((it) => textsOf(it).forEach((text) => add(it.name, text)));

const lines = [
  "Wolfpack is under the MIT or the Apache 2.0 licence, as you choose.",
  "The site, wolfpack.html and the command line contain the following works. Their licence texts follow the list.\n",
  "The Rust standard library: MIT OR Apache-2.0, and Unicode-3.0 for its Unicode tables; The Rust Project Developers",
  "The fonts Red Hat Text and Red Hat Mono: OFL-1.1; The Red Hat Project Authors",
  "Helper functions that esbuild adds to scripts: MIT; Evan Wallace",
  "MiniSearch, which searches the manual: MIT; Luca Ongaro",
  ...crates.map((it) => `${it.name} ${it.version}: ${it.license}${it.authors.map((who) => `; ${who.replace(/ <.*/, "")}`).join("")}`),
  ...[...texts.values()].map(({ text, users }) => `\n${"=".repeat(80)}\nFor ${[...users].join(", ")}:\n\n${text}`),
];
// The byte order mark keeps the authors' names readable on servers that name no character set.
writeFileSync(`${process.argv[2]}/LICENSES.txt`, `\ufeff${lines.join("\n")}\n`);
