// The files of a folder, by their paths inside it, in the same order on every machine.
import { readdirSync, statSync } from "node:fs";

export const filesOf = (folder) =>
  readdirSync(folder, { recursive: true })
    .map((name) => name.replaceAll("\\", "/"))
    .filter((name) => statSync(`${folder}/${name}`).isFile())
    .sort();
