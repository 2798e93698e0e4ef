import { copyFileSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { basename, join } from "node:path";
import { runProcessSync } from "../../run-process.ts";
import { tlcCommand } from "../../tlc-jar.ts";
import type { Tally } from "./confirm-unsat.ts";

/** TLC's exit codes for a deadlock and for a violated property. */
const violations = [11, 12, 13];

/** Gives TLC the certificates that `prove --out` wrote below `folder`. `library` holds the modules that they extend. TLC
 *  starts from all states of the invariant, which shows that it is inductive, and then from Init. If it cannot do the
 *  first, the certificate is confirmed only in the reachable states, and is not counted in `inductive`. */
export function confirmCertificates(
  folder: string,
  library: string,
  jar: string,
  seconds: number,
): Tally & { inductive: number } {
  const tally: Tally & { inductive: number } = { confirmed: 0, inductive: 0, open: 0, refuted: [], unread: [] };
  const modules = readdirSync(folder, { recursive: true, encoding: "utf8" }).filter((f) => f.endsWith("_proof.tla"));
  for (const path of modules.map((file) => join(folder, file))) {
    const cwd = mkdtempSync(join(tmpdir(), "talus-witness-"));
    try {
      for (const name of readdirSync(library))
        if (name.endsWith(".tla")) copyFileSync(join(library, name), join(cwd, name));
      copyFileSync(path, join(cwd, basename(path)));
      const config = readFileSync(path.replace(/tla$/, "cfg"), "utf8");
      const exitWith = (text: string): number | null => {
        writeFileSync(join(cwd, "Witness.cfg"), text);
        return runProcessSync([...tlcCommand(jar), "-config", "Witness.cfg", basename(path)], { cwd, seconds }).exit;
      };
      const fromInvariant = inductiveConfig(readFileSync(path, "utf8"), config);
      const exits = [exitWith(config), fromInvariant === null ? null : exitWith(fromInvariant)];
      if (exits.some((exit) => exit !== null && violations.includes(exit))) tally.refuted.push(path);
      else if (exits[0] === 0) tally.confirmed++;
      else tally.open++;
      if (exits.every((exit) => exit === 0)) tally.inductive++;
    } finally {
      rmSync(cwd, { recursive: true, force: true });
    }
  }
  return tally;
}

/** The configuration with the invariant in place of Init; null where that does not state the certificate's claim. */
function inductiveConfig(module: string, config: string): string | null {
  const invariant = /^INVARIANTS\n\s+(\w+)/m.exec(config)?.[1];
  const isPlain = !module.includes("k-induction") && !/^(SPECIFICATION|PROPERTIES|ACTION_CONSTRAINTS)\b/m.test(config);
  return invariant !== undefined && isPlain ? config.replace(/^INIT .*/m, `INIT ${invariant}`) : null;
}
