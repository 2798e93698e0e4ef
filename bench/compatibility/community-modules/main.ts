// community-modules: runs the tests of tlaplus/CommunityModules, which are assumptions, on our built-in modules. Each
// runs alone, so that a failure hides no other. Output: a line for each that does not hold, then the counts.
import { cpSync, mkdtempSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { parseArgs } from "node:util";
import { parse } from "../../../src/frontend/syntax/index.ts";
import { diskHost, explore, headline, memoryHost, readModel, writingHost } from "../../../src/index.ts";

/** The tests of IOUtils expect these variables, which the repository's build file sets. */
const environment = { SOME_TEST_ENV_VAR: "TLCFTW", "SOME-TEST-ENV-VAR": "TLCFTW", SOME_TEST_ENV_VAR_N23: "23" };

/** The command line. Returns the exit code: 0, or 64 for wrong usage. */
export async function main(args: readonly string[], root: string): Promise<number> {
  const { values } = parseArgs({ args: [...args], options: { checkout: { type: "string" } } });
  if (values.checkout === undefined) {
    console.log("usage: node bench/run.js community-modules --checkout DIR");
    return 64;
  }
  const scratch = mkdtempSync(join(tmpdir(), "talus-community-"));
  try {
    cpSync(join(values.checkout, "tests"), join(scratch, "tests"), { recursive: true });
    process.chdir(scratch); // the tests read and write files relative to the checkout
    Object.assign(process.env, environment);
    for (const [kind, count] of await runTests(scratch)) console.log(`- ${kind}: ${count}`);
  } finally {
    process.chdir(root);
    rmSync(scratch, { recursive: true, force: true });
  }
  return 0;
}

/** Returns the number of tests for each kind of verdict. */
async function runTests(checkout: string): Promise<ReadonlyMap<string, number>> {
  const folder = join(checkout, "tests");
  const counts = new Map<string, number>();
  for (const name of readdirSync(folder).filter((file) => /^(?!AllTests).*Tests\.tla$/.test(file))) {
    const spec = join(folder, name);
    for (const { line, text } of singleAssumptions(spec)) {
      const host = writingHost(memoryHost({ [spec]: text }, diskHost()), [checkout]);
      const model = await readModel({ spec, config: join(folder, "AllTests.cfg") }, host);
      const { verdict } = await explore(model, { workers: 1, timeoutSeconds: 20 });
      counts.set(verdict.kind, (counts.get(verdict.kind) ?? 0) + 1);
      if (verdict.kind !== "holds") console.log(`${name}:${line}: ${headline(verdict)}`);
    }
  }
  return counts;
}

/** Returns, for each assumption of a module, its line and the module's text with the other assumptions blanked out. */
function singleAssumptions(spec: string): readonly { readonly line: number; readonly text: string }[] {
  const text = readFileSync(spec, "utf8");
  const spans = parse(text, spec).modules[0].units.flatMap((unit) => (unit.kind === "assume" ? unit.span : []));
  const blanked = spans.reduce(
    (rest, { start, end }) => rest.slice(0, start) + rest.slice(start, end).replace(/\S/g, " ") + rest.slice(end),
    text,
  );
  return spans.map(({ start, end }) => ({
    line: text.slice(0, start).split("\n").length,
    text: blanked.slice(0, start) + text.slice(start, end) + blanked.slice(end),
  }));
}
