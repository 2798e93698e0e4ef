// The table of all strategies. `check` selects the rows of the engines, and `prove` those of the provers.
import { type EngineName, engineNames, type ProverName } from "../answer/engine-names.ts";
import type { CommandName } from "../answer/index.ts";
import type { Problem } from "../../core/ir/ir.ts";
import type { Pipeline } from "../../proofs/provers/pipeline.ts";
import { largeConstants } from "../../../encodings/first-order/resize/large-constants.ts";
import { boundOf, type Options } from "../task/options.ts";
import type { Allotment } from "./policy.ts";
import { beyondSafety } from "../task/skip-checks.ts";
import type { Prover } from "./strategies/prover.ts";
import type { Strategy } from "./strategy.ts";

export type StrategyName = EngineName | ProverName | "trace" | "errors";

/** The options that only some engines honour. All honour the others, or have no use for them. */
export type SpecialOption = "maxErrors" | "view" | "solver" | "encoding" | "profile" | "undefinedValues";

/** The rules of a portfolio read these columns, and never a name. `tuning.check` and `tuning.prove` have the weights. */
export interface Row extends Pick<Allotment, "yieldsTo" | "isRelative" | "data"> {
  /** Loads its code. The provers of one run share a pipeline. */
  readonly load: (pipeline?: Pipeline) => Promise<Strategy>;
  /** Whether it runs unless the user lists the strategies. Default: always. */
  readonly applies?: (problem: Problem, options: Options) => boolean;
  /**
   * The part of the model that it covers:
   * - "behaviours": step by step, including lassos, regardless of VIEW, and without enumerating every choice.
   * - "states": step by step, except those that a VIEW or a hidden input merges. It uses all threads that are idle.
   * - "samples": it only finds violations.
   * - absent: all reachable states at once.
   */
  readonly covers?: "behaviours" | "states" | "samples";
  /** The command that answers as it does alone. A row without one is a part of an engine, and shares its run. */
  readonly command?: CommandName;
  readonly honours?: readonly SpecialOption[];
  /** How its work divides into independent jobs, if it does. */
  readonly splitsBy?: "invariant" | "seed";
  /** Returns the threads that it starts with, out of `workers`; default 1. */
  readonly threadsOf?: (workers: number, problem: Problem, options: Options) => number;
  /** It decides few models that the others do not, so it keeps a run going only if the user has listed it or it is
   *  promising. Mutants, lemma tests and jobs do without it. */
  readonly isAuxiliary?: true;
  /** Its `wideDelay` applies if the integers are large or unbounded: anywhere, in the first steps, or beside quorums. */
  readonly wideIf?: "isWide" | "startsWide" | "hasWideQuorums";
  /** "infers": it finds the finite domains of the variables. "needs": it is useless if those are not found. */
  readonly domains?: "infers" | "needs";
  /** The source of its candidates: the model's invariants, all predicates that the spec states, templates that hold in
   *  sampled states, lemmas that are derived from failures, or clauses over the state bits, which hardly ever hold for
   *  other sizes. */
  readonly candidates?: "invariants" | "stated" | "mined" | "derived" | "bits";
  /** It may replace a proof by one for any size. */
  readonly generalizes?: true;
  /** It shares nothing with the other provers, so it can take a further thread. */
  readonly isIndependent?: true;
}

type Table = Record<StrategyName, Row> & Record<EngineName, Required<Pick<Row, "command">>>;

function prover(run: Prover): Row["load"] {
  return async (pipeline) => (await import("./strategies/prover.ts")).strategyOf(run, pipeline);
}

/** The order of the rows decides between equally good results. */
export const strategies: Readonly<Table> = {
  bounded: {
    load: async () => (await import("./strategies/bounded.ts")).bounded,
    covers: "behaviours",
    command: "check",
    honours: ["maxErrors", "view", "solver", "encoding", "profile", "undefinedValues"],
    splitsBy: "invariant",
    data: "solves all",
  },
  explore: {
    load: async () => (await import("./strategies/explore-either-order.ts")).exploreEitherOrder,
    covers: "states",
    command: "explore",
    honours: ["profile"],
    threadsOf: (workers) => workers,
    data: "tries",
  },
  walks: {
    load: async () => (await import("./strategies/simulate.ts")).walks(true),
    covers: "samples",
    command: "simulate",
    honours: ["maxErrors", "profile"],
    splitsBy: "seed",
    threadsOf: (workers, _, options) => (boundOf(options) === undefined && workers >= 4 ? Math.floor(workers / 4) : 1),
    data: "tries",
  },
  /** Runs the provers below. They share one thread, and only the prover of a smaller model gets another. */
  proof: {
    load: async () => (await import("./strategies/prove.ts")).prove,
    command: "prove",
    honours: ["encoding", "profile"],
    splitsBy: "invariant",
    data: "proves",
    threadsOf: (workers, { program }) => (workers >= 6 && largeConstants(program).length > 0 ? 2 : 1),
  },
  chained: {
    load: async () => (await import("./strategies/chained.ts")).chained,
    covers: "samples",
    command: "check",
    honours: ["encoding"],
    isAuxiliary: true,
    data: "solves",
  },
  /** It cannot complete a model with a check of the search itself, such as a POSTCONDITION. */
  diagrams: {
    load: async () => (await import("./strategies/diagrams.ts")).diagrams,
    applies: (problem) => beyondSafety({ ...problem, liveness: [] }).length === 0,
    command: "check",
    isAuxiliary: true,
  },

  /** IC3 over the state bits. Only this prover is profiled, since a profile is of one program. */
  ic3: {
    load: prover(({ pipeline, run, ...task }) =>
      run.engine(task.problem.program, ({ profiler }) => pipeline.ic3({ ...task, run: { ...run, profiler } })),
    ),
    domains: "infers",
  },
  /** The search that generalizes a proof: IC3 with the guards of actions as further predicates. */
  guards: { load: prover((task) => task.pipeline.guards(task)), applies: () => false, domains: "needs" },
  /** Houdini over the spec's predicates. It ends soon, so it gets most of the thread meanwhile. */
  houdini: { load: prover((task) => task.pipeline.houdini(task)), wideIf: "startsWide", candidates: "stated" },
  /** All provers, on a model with smaller constants. */
  smaller: {
    load: prover(async (task) => (await import("./prove-model.ts")).proveBySmallerModel(task)),
    applies: ({ program }, { profile }) => profile !== true && largeConstants(program).length > 0,
    generalizes: true,
    isIndependent: true,
  },
  /** Houdini over mined candidates with up to 0, 1 and then 2 premises; then Spacer with the inductive ones. An
   *  invariant made of the spec's own predicates is more readable. */
  mining: {
    load: prover(async (task) => (await import("./strategies/prover.ts")).overIntegers(task, [0, 1, 2])),
    yieldsTo: "houdini",
    wideIf: "startsWide",
    candidates: "mined",
  },
  /** Spacer with only a type invariant, for models on which Houdini is slow. */
  spacer: {
    load: prover(async (task) => (await import("./strategies/prover.ts")).overIntegers(task, ["types"])),
    wideIf: "startsWide",
  },
  /** Tests whether the invariants are inductive as written. Its budget is small, so it gets the thread. IC3 goes first
   *  if it can: it runs the same test, and also finds unreachable actions. */
  inductive: {
    load: prover(async (task) => (await import("../../proofs/provers/inductive.ts")).proveInductive(task)),
    wideIf: "isWide",
    candidates: "invariants",
  },
  /** Quantified lemmas from the preconditions of counterexamples to induction. It starts once the others have found
   *  their easy proofs. */
  lemmas: {
    load: prover(async (task) => (await import("../../proofs/provers/lemmas.ts")).proveByLemmas(task)),
    isRelative: true,
    wideIf: "hasWideQuorums",
    candidates: "derived",
  },
  /** Clauses over the state bits that hold in sampled states. It starts once IC3 has found the easy proofs. */
  samples: {
    load: prover(async (task) => (await import("../../proofs/provers/samples.ts")).proveBySamples(task)),
    applies: (_, { profile }) => profile !== true,
    wideIf: "isWide",
    domains: "needs",
    candidates: "bits",
    isIndependent: true,
  },
  /** The searches of `check`, briefly. A prover may need many seconds to reach an error of a few steps. */
  errors: {
    load: prover(async (task) => (await import("./short-errors.ts")).searchForErrors(task)),
    isIndependent: true,
  },
  /** Guided search, while a prover knows that an error is reachable. That prover has its delay for a shortest trace. */
  trace: {
    load: prover(async (task) => (await import("../../proofs/provers/finite/trace-by-walks.ts")).traceByWalks(task)),
    covers: "samples",
  },
};

export const isEngine = (name: string): name is EngineName => engineNames.some((engine) => engine === name);

export const onlyFindsViolations = ({ engine }: { readonly engine: EngineName }): boolean =>
  strategies[engine].covers === "samples";

/** The engines that are not auxiliary, in table order. */
export const mainEngines: readonly EngineName[] = engineNames.filter((name) => strategies[name].isAuxiliary !== true);

export const loadStrategy = (engine: EngineName): Promise<Strategy> => strategies[engine].load();
