// The table of the provers: the strategies of `prove`, which together are the strategy "proof" of `check`.
import type { ProverName } from "../answer/engine-names.ts";
import { invariant } from "../base/invariant.ts";
import type { Problem } from "../core/ir/ir.ts";
import type { StepProgress } from "../eval/verdict/report.ts";
import { hasWideIntegers } from "../proof/has-wide-integers.ts";
import type { Templates } from "../proof/candidates/invariant-search.ts";
import { proveSmaller } from "../proof/provers/smaller.ts";
import { Pipeline } from "../proof/provers/pipeline.ts";
import type { ProofListeners, ProofResult, ProofTask } from "../proof/task.ts";
import { tuning } from "../runtime/index.ts";
import { largeConstants } from "../transforms/resize/large-constants.ts";
import type { PlainOptions } from "./options.ts";
import { outlookOfProver } from "./outlook.ts";
import type { Seat } from "./policy.ts";
import type { Run } from "./run/options.ts";
import type { Strategy } from "./strategy.ts";
import { unanswered } from "../eval/verdict/evidence.ts";

/** The task of one prover. Those of a portfolio share the pipeline. */
export interface ProverTask extends ProofTask {
  readonly options: PlainOptions;
  readonly run: Run;
  readonly pipeline: Pipeline;
}

/** The facts about a model that decide which provers go first. */
export interface Traits {
  /** It has large or unbounded integers, where IC3 rarely succeeds. */
  readonly isWide: boolean;
  /** The first steps of a walk already have such integers. */
  readonly startsWide: boolean;
  /** It has wide integers and quorums. */
  readonly hasWideQuorums: boolean;
  /** The user has given lemmas. */
  readonly hasLemmas: boolean;
}

export const nothingKnown: Traits = { isWide: false, startsWide: false, hasWideQuorums: false, hasLemmas: false };

/** A row of the table. The policy reads these fields, and never the name. */
export interface Prover {
  /** Returns null if it does not apply, or finds no proof. */
  readonly run: (task: ProverTask) => Promise<ProofResult | null>;
  readonly seat: (traits: Traits) => Seat;
  /** Whether it runs unless the user names strategies. Default: always. */
  readonly applies?: (problem: Problem, options: PlainOptions) => boolean;
  /** "infers": it finds the finite domains of the variables. "needs": it is useless if those are not found. */
  readonly domains?: "infers" | "needs";
  /**
   * The source of its candidates: the model's invariants, all predicates that the spec states, templates that hold in
   * sampled states, or clauses over the state bits, which hardly ever hold for other sizes.
   */
  readonly candidates?: "invariants" | "stated" | "mined" | "bits";
  /** It may replace a proof by one for any size. */
  readonly generalizes?: true;
  /** It shares nothing with the others, so it can take a further thread. */
  readonly isIndependent?: true;
}

const rows = tuning.prove.strategies;

const seatOf = (row: Seat & { readonly wideDelay: number }, isWide: boolean): Seat => ({
  delay: isWide ? row.wideDelay : row.delay,
  weight: row.weight,
});

/** The first row is the main strategy, and the order decides between equally good results. */
export const provers: Readonly<Record<ProverName, Prover>> = {
  /** IC3 over the state bits. Only this one is profiled, since a profile is of one program. */
  ic3: {
    seat: () => rows.ic3,
    domains: "infers",
    run: ({ pipeline, run, ...task }) =>
      run.engine(task.problem.program, ({ profiler }) => pipeline.ic3({ ...task, run: { ...run, profiler } })),
  },
  /** The search that generalizes a proof: IC3 with the guards of actions as further predicates. */
  guards: {
    seat: () => rows.guards,
    applies: () => false,
    domains: "needs",
    run: (task) => task.pipeline.guards(task),
  },
  /** Houdini over the spec's predicates. It ends soon, so it gets most of the thread meanwhile. */
  houdini: {
    seat: ({ hasLemmas, startsWide }) => ({
      ...seatOf(rows.houdini, startsWide),
      ...(hasLemmas && { delay: 0 }),
    }),
    candidates: "stated",
    run: (task) => task.pipeline.houdini(task),
  },
  /** All provers, on a model with smaller constants. */
  smaller: {
    seat: () => rows.smaller,
    applies: ({ program }, { profile }) => profile !== true && largeConstants(program).length > 0,
    generalizes: true,
    isIndependent: true,
    run: async (task) => proveSmaller(task, (await import("./prove-model.ts")).proveModel),
  },
  /** Houdini over mined candidates with up to 0, 1 and then 2 premises; then Spacer with the inductive ones. */
  mining: {
    // an invariant made of the spec's own predicates is more readable than a mined one
    seat: ({ startsWide }) => ({ ...seatOf(rows.mining, startsWide), yieldsTo: "houdini" }),
    candidates: "mined",
    run: (task) => overIntegers(task, [0, 1, 2]),
  },
  /** Spacer with only a type invariant, for models on which Houdini is slow. */
  spacer: {
    seat: ({ startsWide }) => seatOf(rows.spacer, startsWide),
    run: (task) => overIntegers(task, ["types"]),
  },
  /** Tests whether the invariants are inductive as written. Its budget is small, so it gets the thread. IC3 goes first
   *  if it can: it runs the same test, and also finds unreachable actions. */
  inductive: {
    seat: ({ isWide }) => seatOf(rows.inductive, isWide),
    candidates: "invariants",
    run: async (task) => (await import("../proof/provers/inductive.ts")).proveInductive(task), // loads the parser
  },
  /** Quantified lemmas that exclude one counterexample to induction after another. It starts once the others have found
   *  nearly all of their proofs, and its weight is relative to all of them together. */
  lemmas: {
    seat: ({ hasWideQuorums }) => ({ ...seatOf(rows.lemmas, hasWideQuorums), isRelative: true }),
    run: async (task) => (await import("../proof/provers/lemmas.ts")).proveByLemmas(task),
  },
  /** Clauses over the state bits that hold in sampled states. It starts once IC3 has found the easy proofs. */
  samples: {
    seat: ({ isWide }) => seatOf(rows.samples, isWide),
    applies: (_, { profile }) => profile !== true,
    domains: "needs",
    candidates: "bits",
    isIndependent: true,
    run: async (task) => (await import("../proof/provers/samples.ts")).proveBySamples(task),
  },
};

/** Unless the user chose it, such a prover runs only if integers are wide, so that finite models do not load Z3. */
async function overIntegers(task: ProverTask, stages: readonly Templates[]): Promise<ProofResult | null> {
  const { problem, options } = task;
  if (problem.program.variables.length === 0 || (options.isChosen !== true && !hasWideIntegers(problem))) return null;
  return (await import("../proof/provers/mining.ts")).proveOverIntegers(task, stages);
}

/** The result of a prover that does not apply, or has found no proof. */
const noProof = unanswered("incomplete", "this strategy found no proof");

/** The progress report that tells `check` that Houdini is still refuting candidates, so that it waits longer. */
const refutation: StepProgress = { depth: 0, seconds: 0, terms: 0, hasRefutedCandidates: true };

/** Returns the strategy that runs a prover. Its partial results are complete searches, and for `prove` also lemmas. */
export function strategyOf(prover: Prover, pipeline = new Pipeline()): Strategy {
  const run: Strategy["run"] = async ({ model, problem, options, run, emit }) => {
    const progress: ProofListeners =
      options.besideOthers === true
        ? { onRefuted: () => run.reporter.step(refutation) }
        : { onLearned: (learned) => emit({ ...noProof, details: { learned } }) };
    let wasCertifying = false;
    const onCertifying = (isCertifying: boolean): void => {
      if (isCertifying !== wasCertifying) run.reporter.step({ depth: 0, seconds: 0, terms: 0, isCertifying });
      wasCertifying = isCertifying;
    };
    const listeners = { ...progress, onSeen: emit, onCertifying };
    return (await prover.run({ model, problem, options, run, listeners, pipeline })) ?? noProof;
  };
  return { run, outlook: outlookOfProver };
}

/** Returns the strategy of a worker, which receives only its name. */
export function proverNamed(wanted: string): Strategy {
  const row = Object.entries(provers).find(([name]) => name === wanted);
  invariant(row !== undefined, "a worker runs a strategy of the table");
  return strategyOf(row[1]);
}
