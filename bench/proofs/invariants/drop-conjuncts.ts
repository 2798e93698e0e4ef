// `induct` on published invariants, each time with one conjunct replaced by TRUE, so that the spec no longer states it.
import { existsSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { NamedExpr } from "../../../src/core/ir/ir.ts";
import { splitConjuncts } from "../../../src/semantics/problem/split-conjuncts.ts";
import { memoryHost } from "../../../src/frontend/model/memory-host.ts";
import { readModel } from "../../../src/frontend/model/read-model.ts";
import { posedInduction } from "../../../src/commands/induct/pose-induction.ts";
import { spread } from "../../../src/base/spread.ts";
import { runProcess } from "../../run-process.ts";
import { prepare } from "./prepare.ts";
import { groups, type Row } from "./rows.ts";

/** The ten specs of the group `protocols` whose published invariant `induct` proves. Voting counts once, with Nat. */
const rows = groups.protocols.filter(
  ({ name, isRefuted }) => isRefuted !== true && !["Voting, 3 ballots", "BPConProof", "AsyncRaft"].includes(name),
);
const maxConjuncts = 10;
const maxConjectures = 3;
const maxAdvised = 5;
const maxCpuSeconds = 30;

interface Settings {
  readonly root: string;
  readonly checkouts: string;
  /** Matches runs such as "Voting VotesSafe #2". */
  readonly only: string;
  readonly talus: string;
  readonly fresh: boolean;
}

/** The fields of the report that are read here, and the measurement. */
interface Measured {
  readonly verdict?: string;
  readonly obligations?: readonly { readonly status: string }[];
  readonly suggestions?: { readonly lemmas: readonly { readonly text: string; readonly excludes: unknown[] }[] };
  readonly cpuSeconds: number;
}

/** A copy of a spec in the folder `out`, without the conjunct `name`, which is the `index`-th of those dropped. */
interface Weakened {
  readonly row: Row;
  readonly name: string;
  readonly index: number;
  readonly out: string;
}

/** Prints a line for each run, and the totals. The specs take turns, so an interrupted benchmark has sampled all of
 *  them. Returns 1 if a run ends with an error. */
export async function dropConjuncts(settings: Settings): Promise<number> {
  const runs: (Weakened & Measured)[] = [];
  console.log("| spec | without | verdict | processor seconds |\n|---|---|---|---:|");
  for (const one of rows.flatMap((row) => weaken(settings, row)).sort((a, b) => a.index - b.index)) {
    const run = await measure(settings, one.row, one.out, "report");
    runs.push({ ...run, ...one });
    console.log(`| ${one.row.name} | ${one.name} | ${run.verdict} | ${run.cpuSeconds.toFixed(1)} |`);
  }
  const [proved, refuted] = ["proved", "violated"].map((kind) => runs.filter(({ verdict }) => verdict === kind));
  console.log(`\n${runs.length} runs: ${proved.length} proved, ${refuted.length} refuted within ${maxCpuSeconds} s.`);
  let [byOne, byAll] = [0, 0];
  for (const run of refuted.sort((a, b) => a.cpuSeconds - b.cpuSeconds)) {
    byOne += Number(await isRestoredByOne(settings, run));
    byAll += Number(await isRestoredByAll(settings, run));
  }
  console.log(`One of the first ${maxConjectures} conjectures restores the proof in ${byOne} of the refuted runs.`);
  console.log(`The first ${maxAdvised} together restore it in ${byAll}.`);
  return runs.some(({ verdict = "error" }) => verdict === "error") ? 1 : 0;
}

/** Prints the time until the first line of the text, and with another build `before` the geometric mean of the ratios over
 *  the runs that it refutes. */
export async function timeVerdicts(settings: Settings, before: string | undefined): Promise<number> {
  const ratios: number[] = [];
  // a build saves its code cache at the end of a run, and the timed runs are stopped
  const warmUp = [
    "induct",
    join(settings.root, "specs/consensus/SynodProof.tla"),
    "--inv",
    "Agreement",
    "--timeout",
    "2",
  ];
  for (const talus of [settings.talus, before ?? []].flat())
    await runProcess([process.execPath, talus, ...warmUp], { cwd: settings.root });
  console.log("| spec | without | seconds | other build |\n|---|---|---:|---:|");
  for (const { row, name, out } of rows.flatMap((one) => weaken(settings, one)).sort((a, b) => a.index - b.index)) {
    const firstLine = async (talus: string): Promise<{ readonly seconds: number; readonly isRefuted: boolean }> => {
      const input = [`${row.module}.tla`, "--config", "Induct.cfg", ...row.options, "--workers", "1"];
      const { stdout, seconds } = await runProcess([process.execPath, talus, "induct", ...input], {
        cwd: out,
        isOver: (usage, text) => text.includes("\n") || usage.seconds > maxCpuSeconds,
      });
      return { seconds, isRefuted: /^.* (is not an inductive|does not imply)/.test(stdout) };
    };
    const own = await firstLine(settings.talus);
    const other = before === undefined ? undefined : await firstLine(before);
    if (other?.isRefuted === true) ratios.push(other.seconds / own.seconds);
    const cells = [own, other].map((one) => one && `${one.seconds.toFixed(1)}${one.isRefuted ? "" : " (not refuted)"}`);
    console.log(`| ${[row.name, name, ...cells].join(" | ")} |`);
  }
  const mean = Math.exp(ratios.reduce((sum, ratio) => sum + Math.log(ratio), 0) / ratios.length);
  if (ratios.length > 0)
    console.log(`\n${ratios.length} refuted runs: the verdict comes ${mean.toFixed(1)} times as soon.`);
  return 0;
}

function weaken({ root, checkouts, only }: Settings, row: Row): readonly Weakened[] {
  const copy = (name: string): string => {
    const out = join(root, "bench/results/invariants/drop", `${row.name}-${name}`.replaceAll(/\W+/g, "-"));
    prepare(row, join(checkouts, row.folder), out, row.edit === undefined ? [] : [row.edit]);
    return out;
  };
  return spread(conjunctsOf(row, copy("published")), maxConjuncts).flatMap(({ name, span }, index) => {
    if (!new RegExp(only).test(`${row.name} ${name} #${index}`)) return [];
    const out = copy(name);
    const text = readFileSync(join(out, span.file), "utf8");
    writeFileSync(join(out, span.file), `${text.slice(0, span.start)}TRUE${text.slice(span.end)}`);
    return { row, name, index, out };
  });
}

/** Returns the conjuncts as `induct` lists them, types included. */
function conjunctsOf({ module, options }: Row, folder: string): readonly NamedExpr[] {
  const files = Object.fromEntries(readdirSync(folder).map((name) => [name, readFileSync(join(folder, name), "utf8")]));
  const model = readModel({ spec: `${module}.tla`, config: "Induct.cfg" }, memoryHost(files));
  const { task } = posedInduction(model, { candidate: options[options.indexOf("--inv") + 1].split(",") });
  if (task === null) throw new Error(`${module} has errors`);
  return splitConjuncts(task.problem.program, task.written);
}

/** Whether the invariant is proved with one of the first conjectures. One that admits a counterexample needs no run. */
async function isRestoredByOne(settings: Settings, { row, out, ...run }: Weakened & Measured): Promise<boolean> {
  const failed = run.obligations?.filter(({ status }) => status === "failed").length;
  for (const [i, { text, excludes }] of (run.suggestions?.lemmas ?? []).slice(0, maxConjectures).entries()) {
    if (excludes.length !== failed) continue;
    if ((await measure(settings, row, out, `conjecture-${i + 1}`, ["--inv", text])).verdict === "proved") return true;
  }
  return false;
}

async function isRestoredByAll(settings: Settings, { row, out, suggestions }: Weakened & Measured): Promise<boolean> {
  const advised = (suggestions?.lemmas ?? []).slice(0, maxAdvised).flatMap(({ text }) => ["--inv", text]);
  // a single conjecture has had its run
  const name = suggestions?.lemmas.length === 1 ? "conjecture-1" : "conjectures";
  return advised.length > 0 && (await measure(settings, row, out, name, advised)).verdict === "proved";
}

async function measure(
  { talus, fresh }: Settings,
  { module, options }: Row,
  cwd: string,
  name: string,
  more: readonly string[] = [],
): Promise<Measured> {
  const file = join(cwd, `${name}.json`);
  if (fresh || !existsSync(file)) {
    const input = [`${module}.tla`, "--config", "Induct.cfg", ...options, ...more];
    const { stdout, cpuSeconds, isStopped } = await runProcess(
      [process.execPath, talus, "induct", ...input, "--workers", "1", "--json"],
      { cwd, isOver: (usage) => (usage.cpuSeconds ?? usage.seconds) > maxCpuSeconds },
    );
    const report = isStopped ? { verdict: "over the limit" } : JSON.parse(stdout || "{}");
    writeFileSync(file, JSON.stringify({ ...report, cpuSeconds }));
  }
  return JSON.parse(readFileSync(file, "utf8"));
}
