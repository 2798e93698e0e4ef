// invariants: `induct` on public specs with the inductive invariants of their authors, and on a mutant of each that lacks
// a guard. Input: a folder of checkouts, named OWNER+NAME. Output: Markdown. The JSON reports are kept in
// bench/results/invariants, so a run can be resumed. The parts `drop` and `verdicts` are in `drop-conjuncts.ts`, and
// `rounds` is in `time-rounds.ts`.
import { cpSync, existsSync, readFileSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { parseArgs } from "node:util";
import type { IntegerClaim, SizeClaim, SizeObstacle } from "../../../src/semantics/verdict/verdict.ts";
import { runProcess } from "../../run-process.ts";
import { dropConjuncts, timeVerdicts } from "./drop-conjuncts.ts";
import { prepare } from "./prepare.ts";
import { timeRounds } from "./time-rounds.ts";
import { groups, revisions } from "./rows.ts";

/** The fields of the report that are read here, and the measurement. */
interface Measured {
  readonly verdict?: string;
  readonly obligations?: readonly { readonly status?: string }[];
  readonly sizeClaim?: SizeClaim;
  readonly integerClaim?: IntegerClaim;
  readonly sizeObstacles?: readonly SizeObstacle[];
  readonly exit: number | null;
  readonly seconds: number;
  readonly cpuSeconds: number;
}

/** The command line. `--only` matches cells such as "protocols Voting mutant". Returns 1 for a wrong verdict, a proved mutant or an
 *  error, and 64 for wrong usage. */
export async function main(args: readonly string[], root: string): Promise<number> {
  const text = { type: "string" } as const;
  const options = {
    checkouts: text,
    only: text,
    talus: text,
    before: text,
    timeout: text,
    fresh: { type: "boolean" },
  } as const;
  const { values, positionals } = parseArgs({ args: [...args], options, allowPositionals: true });
  const { checkouts, only = "", talus = join(root, "bin/talus.js"), timeout = "120", fresh = false } = values;
  const before = values.before === undefined ? undefined : resolve(values.before);
  if (positionals.join() === "rounds") return timeRounds(root, resolve(talus), before);
  if (checkouts === undefined) {
    const folders = Object.entries(revisions).map(([name, revision]) => `${name} at ${revision}`);
    console.log(`--checkouts DIR is required; DIR holds ${folders.join(", ")}`);
    return 64;
  }
  if (positionals.length > 0) {
    const settings = { root, checkouts, only, talus: resolve(talus), fresh };
    if (positionals.join() === "drop") return dropConjuncts(settings);
    if (positionals.join() === "verdicts") return timeVerdicts(settings, before);
    console.log("the parts are drop, verdicts and rounds");
    return 64;
  }
  let isRight = true;
  console.log("| group | spec | published invariant | without a guard |\n|---|---|---|---|");
  for (const [group, row] of Object.entries(groups).flatMap(([name, rows]) => rows.map((r) => [name, r] as const))) {
    const cells: string[] = [];
    for (const column of ["published", "mutant"] as const) {
      const mutants = column === "mutant" && row.mutant !== undefined ? [row.mutant] : [];
      if (!new RegExp(only).test(`${group} ${row.name} ${column}`) || (column === "mutant" && mutants.length === 0)) {
        cells.push("");
        continue;
      }
      const out = join(root, "bench/results/invariants", `${row.name}-${column}`.replaceAll(/\W+/g, "-"));
      const file = join(out, "report.json");
      if (fresh || !existsSync(file)) {
        const from = join(row.isBundled === true ? join(root, "specs") : checkouts, row.folder);
        prepare(row, from, out, [...(row.edit === undefined ? [] : [row.edit]), ...mutants]);
        if (row.lemmas !== undefined)
          cpSync(join(root, "bench/proofs/invariants", row.lemmas), out, { recursive: true });
        const input = [`${row.module}.tla`, "--config", "Induct.cfg", ...row.options];
        const command = [process.execPath, resolve(talus), "induct", ...input, "--timeout", timeout, "--json"];
        const { stdout, exit, seconds, cpuSeconds } = await runProcess(command, { cwd: out });
        writeFileSync(file, JSON.stringify({ ...JSON.parse(stdout || "{}"), exit, seconds, cpuSeconds }));
      }
      const measured: Measured = JSON.parse(readFileSync(file, "utf8"));
      const right = column === "mutant" || row.isRefuted === true ? "violated" : "proved";
      isRight &&= measured.verdict === right || measured.verdict === "unknown";
      cells.push([cellOf(measured), ...sizesOf(measured)].join("; "));
    }
    if (cells.some((cell) => cell !== "")) console.log(`| ${[group, row.name, ...cells].join(" | ")} |`);
  }
  return isRight ? 0 : 1;
}

function cellOf({ verdict, obligations = [], exit, seconds, cpuSeconds }: Measured): string {
  const proved = obligations.filter(({ status }) => status === "proved").length;
  const detail = verdict === "unknown" ? ` (${proved} of ${obligations.length} listed obligations proved)` : "";
  const word = verdict === "violated" ? "not inductive" : (verdict ?? `exit code ${exit}`);
  return `${word}${detail}, ${seconds.toFixed(1)} s (${cpuSeconds.toFixed(1)} s CPU)`;
}

/** Returns the constants that may have any size, and the kind of obstacle of the others. */
function sizesOf({ sizeClaim, integerClaim, sizeObstacles = [] }: Measured): readonly string[] {
  const open = [...(sizeClaim?.sets ?? []), ...(integerClaim?.values ?? []), ...(integerClaim?.sets ?? [])];
  return [
    ...(open.length === 0 ? [] : [`any ${open.map(({ name }) => name).join(", ")}`]),
    ...sizeObstacles.map(({ kind, constants }) => [kind, ...constants].join(" ")),
  ];
}
