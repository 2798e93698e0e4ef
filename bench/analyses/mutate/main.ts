// mutate: how soon `talus mutate` decides mutants, and whether the engines agree on mutants of tlaplus/Examples.
import { join } from "node:path";
import { parseArgs } from "node:util";
import { withStatus } from "../../../src/commands/answer/mutation.ts";
import { mutantModel, mutantsOf } from "../../../src/commands/api/mutate.ts";
import { mutate, readModel, toText } from "../../../src/index.ts";
import { compareEngines } from "./agreement.ts";

const timed: readonly (readonly [spec: string, seconds: number])[] = [
  ["classics/TwoPhaseCommit.tla", 30],
  ["cluster-membership/ClusterMembership.tla", 300],
];

const examples: readonly string[] = [
  "transaction_commit/TCommit",
  "transaction_commit/TwoPhase",
  "transaction_commit/2PCwithBTM",
  "ewd840/EWD840",
  "ewd840/SyncTerminationDetection",
  "ewd998/AsyncTerminationDetection",
  "CigaretteSmokers/CigaretteSmokers",
  "DiningPhilosophers/DiningPhilosophers",
  "Prisoners/Prisoners",
  "Prisoners_Single_Switch/Prisoner",
  "allocator/SimpleAllocator",
  "barriers/Barrier",
  "chang_roberts/MCChangRoberts",
  "echo/MCEcho",
  "nbacc_ray97/nbacc_ray97",
  "byihive/VoucherLifeCycle",
  "byihive/VoucherIssue",
  "byihive/VoucherTransfer",
  "byihive/VoucherCancel",
  "SpecifyingSystems/TLC/MCAlternatingBit",
  "SpecifyingSystems/CachingMemory/MCInternalMemory",
  "SpecifyingSystems/FIFO/MCInnerFIFO",
  "TeachingConcurrency/Simple",
  "Majority/MCMajority",
  "glowingRaccoon/stages",
  "glowingRaccoon/product",
  "btree/kvstore",
];

/** The command line. Returns the exit code: 0, or 1 if engines disagree; 64 for wrong usage. */
export async function main(args: readonly string[], root: string): Promise<number> {
  const options = { examples: { type: "string" }, only: { type: "string" } } as const;
  const { values, positionals } = parseArgs({ args: [...args], options, allowPositionals: true });
  const only = new RegExp(values.only ?? "");
  if (positionals[0] === "agreement" && values.examples !== undefined) return agreement(values.examples, only);
  if (positionals[0] !== "speed") {
    console.log("usage: node bench/run.js mutate [--only REGEX] speed | --examples DIR agreement");
    return 64;
  }
  console.log(
    "| spec | mutants | decided | seconds | resident MB at each fifth of the mutants |\n|---|---:|---:|---:|---|",
  );
  for (const [spec, seconds] of timed) if (only.test(spec)) await speed(root, spec, seconds);
  return 0;
}

async function speed(root: string, spec: string, timeoutSeconds: number): Promise<void> {
  const resident: number[] = [];
  const answer = await mutate(await readModel({ spec: join(root, "specs", spec) }), {
    timeoutSeconds,
    workers: 2,
    onProgress: ({ depth }) => {
      resident[depth] = Math.round(process.memoryUsage.rss() / 2 ** 20);
    },
  });
  console.error(toText(answer, { color: false, width: 120, full: false }));
  const { details, stats } = answer;
  if (details.mutation === undefined) throw new Error(`${spec} does not pass`);
  const { length } = details.mutation.mutants;
  const decided = length - withStatus(details.mutation, "undecided", "pending").length;
  const fifths = [1, 2, 3, 4, 5].map((i) => resident[Math.floor(((resident.length - 1) * i) / 5)]);
  console.log(`| ${spec} | ${length} | ${decided} | ${stats.wallSeconds.toFixed(0)} | ${fifths.join(", ")} |`);
}

async function agreement(checkout: string, only: RegExp): Promise<number> {
  const totals = [0, 0, 0];
  console.log("| spec | mutants | decided both ways | disagreements |\n|---|---:|---:|---:|");
  for (const spec of examples.filter((name) => only.test(name))) {
    const model = await readModel({ spec: join(checkout, "specifications", `${spec}.tla`) });
    const counts = [0, 0, 0];
    for (const mutant of mutantsOf(model)) {
      const { isDecidedTwice, disagreements } = await compareEngines(mutantModel(model, mutant), 0.5);
      for (const line of disagreements) console.error(`${spec}, mutant ${mutant.id}: ${line}`);
      for (const [i, count] of [1, Number(isDecidedTwice), disagreements.length].entries()) counts[i] += count;
    }
    if (counts[0] === 0) throw new Error(`${spec} has no mutants`);
    for (const [i, count] of counts.entries()) totals[i] += count;
    console.log(`| ${spec} | ${counts.join(" | ")} |`);
  }
  console.log(`| all | ${totals.join(" | ")} |`);
  return totals[2] === 0 ? 0 : 1;
}
