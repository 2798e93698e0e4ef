import { copyFileSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Edit, Row } from "./rows.ts";

/** Copies the modules of a folder, with the edits, and writes the configuration. */
export function prepare(
  { constants, behaviour = "INIT Init NEXT Next" }: Row,
  from: string,
  to: string,
  edits: readonly Edit[],
): void {
  mkdirSync(to, { recursive: true });
  for (const name of readdirSync(from)) if (name.endsWith(".tla")) copyFileSync(join(from, name), join(to, name));
  for (const [module, before, after] of edits) {
    const file = join(to, `${module}.tla`);
    const text = readFileSync(file, "utf8");
    if (text.replace(before, after) === text) throw new Error(`${module} does not contain ${before}`);
    writeFileSync(file, text.replace(before, after));
  }
  writeFileSync(join(to, "Induct.cfg"), `${behaviour}\n${constants === "" ? "" : `CONSTANTS ${constants}\n`}`);
}
