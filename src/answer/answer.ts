import type { Diagnostic } from "../core/diagnostic/index.ts";
import type { LostState, Point } from "../analysis/compare/index.ts";
import type { SearchStatistics } from "../search/counters.ts";
import type { ChoicesResult, Explained, SearchEnd, Starvation, WhyFair } from "../analysis/explain/index.ts";
import type { CoverGoal, CoverReport } from "../analysis/test-generation/index.ts";
import type { Circuit } from "../analysis/export/index.ts";
import type { Refusal } from "../analysis/trace-validation/index.ts";
import type { Obligation as InductionObligation } from "../certificate/induction/obligation.ts";
import type { Profile } from "../analysis/profile/index.ts";
import type { Certificate } from "../certificate/invariant/certificate-module.ts";
import type { TheoremModule } from "../certificate/tlaps/theorem-module.ts";
import type { TraceReplay } from "../eval/replay/index.ts";
import type { Restriction } from "../eval/verdict/restriction.ts";
import type { Coverage } from "../eval/verdict/coverage.ts";
import type { Untaken } from "../eval/verdict/untaken.ts";
import type { Counterexample, Verdict } from "../eval/verdict/verdict.ts";
import type { NamedExpr, Problem } from "../core/ir/ir.ts";
import type { EngineName } from "./engine-names.ts";
import type { Model } from "../frontend/model/index.ts";
import type { Trace } from "../core/trace/index.ts";
import type { Value } from "../core/value/value.ts";
import type { Obligation } from "../eval/verdict/obligation.ts";
import type { Result } from "../eval/verdict/result.ts";
import type { MutationReport } from "./mutation.ts";

export type ExportFormat = "aiger" | "smtlib";

export type CommandName =
  | "check"
  | "prove"
  | "induct"
  | "explore"
  | "simulate"
  | "dfs"
  | "compare"
  | "mutate"
  | "test"
  | "replay"
  | "trace"
  | "tests"
  | "explain"
  | "export"
  | "parse"
  | "eval"
  | "init"
  | "translate"
  | "split"
  | "run-job"
  | "merge"
  | "worker"
  | "mcp"
  | "lsp";

interface Common {
  readonly command: CommandName;
  readonly model: Model;
  /** Findings about the model, then about the run; errors too. */
  readonly warnings: readonly Diagnostic[];
  /** Seconds, sizes and counts, by name: `wallSeconds`, `solverSeconds`, `terms`, `distinct`, ... */
  readonly stats: Readonly<Record<string, number>>;
}

/** What is known of the states and behaviours of a model. Every trace in it was replayed by the explicit evaluator. */
export interface Checked extends Common, Result<Details> {
  readonly kind: "checked";
  /** Null where the model has errors; then the verdict is "error". */
  readonly problem: Problem | null;
  /** The trace to show for one that was found: after ALIAS. */
  readonly shown: (trace: Trace) => Trace;
}

/** What single commands know besides. */
export interface Details {
  /** Of `prove`: the inductive invariant as a module, with its configuration. */
  readonly certificate?: Certificate;
  /** The same proof for TLAPS, where it holds for sets of any size. */
  readonly theorem?: TheoremModule;
  /** Of `prove`: the proofs of properties about whole behaviours; `proves`: the name of the property. */
  readonly liveness?: readonly (Certificate & { readonly proves: string })[];
  /** Of `induct`: what was asked, with the answers. */
  readonly induction?: Induction;
  /** Of `explore`: what TLC prints at the end of a search; `whole`: no state is left. */
  readonly search?: SearchStatistics & { readonly whole: boolean };
  /** Of `explore`, where it was asked for. */
  readonly graph?: StateGraph;
  /** Of `simulate`. */
  readonly walks?: {
    readonly walks: number;
    readonly longest: number;
    readonly generated: number;
    readonly seed: number;
  };
  /** Of `simulate` and `check`: how much the walks have seen. */
  readonly coverage?: Coverage;
  /** Actions that were not taken, where that is known. */
  readonly untaken?: readonly Untaken[];
  /** What holds for each of several combinations of constants. The rest of the answer is about one of them. */
  readonly sweep?: readonly {
    readonly constants: readonly string[];
    readonly verdict: Verdict;
    readonly depth: number;
    readonly obligations?: readonly Obligation[];
  }[];
  /** Of `check` with a `length`: an error beyond that bound. It is not the verdict. */
  readonly beyond?: Counterexample;
  /** Of `check` with several engines: what each of them has found out. */
  readonly engines?: readonly EngineSummary[];
  /** Of `check` with several engines, where there is a counterexample: whether none has fewer steps; false: not known. */
  readonly isShortest?: boolean;
  /** Of an incomplete `check` with several engines and no `length`. */
  readonly completion?: Completion;
  /** Where a liveness property is violated: why the fairness allows the behaviour. */
  readonly fair?: WhyFair;
  /** With `fair`: the goal that the behaviour misses, and the process that starves. */
  readonly starvation?: Starvation;
  /** Where a property that asks for TLCGet("queue") is violated: what keeps the spec from following its log. */
  readonly end?: SearchEnd;
  /** Explains the first counterexample. */
  readonly explanation?: Explanation | { readonly refused: string };
  /** Of `mutate`. The rest of the answer is about the original. */
  readonly mutation?: MutationReport;
  /** Of a surviving mutant: true if it was shown to change no reachable step. */
  readonly isEquivalent?: boolean;
  /** Of `export`. */
  readonly exported?: { readonly circuit: Circuit; readonly format: ExportFormat };
  /** Of `export`, in place of a circuit: Horn clauses in SMT-LIB over so many integer and Boolean cells. */
  readonly horn?: { readonly text: string; readonly cells: number };
  /** Where the cost sits. */
  readonly profile?: Profile;
}

/** States with the steps between them. */
export interface StateGraph {
  /** Not a behaviour: all states, each once, the `initial` ones first. */
  readonly states: Trace;
  readonly initial: number;
  readonly edges: readonly GraphEdge[];
  /** The states of the counterexample in their order; empty without one. */
  readonly path: readonly number[];
  /** Whether all states within the constraints are there. */
  readonly isWhole: boolean;
  /** Where they are drawn; absent for a graph that is too large for that. */
  readonly places?: GraphPlaces;
}

export interface GraphEdge {
  readonly from: number;
  readonly to: number;
  /** The action with its arguments. */
  readonly label: string;
}

/** A drawing, in pixels; `x` and `y` are centers. */
export interface GraphPlaces {
  readonly width: number;
  readonly height: number;
  readonly states: readonly {
    readonly x: number;
    readonly y: number;
    readonly width: number;
    readonly height: number;
    readonly lines: readonly string[];
  }[];
  /** One for all steps between two states. */
  readonly edges: readonly (GraphEdge & {
    readonly x: number; // of the label
    readonly y: number;
    readonly points: readonly (readonly [number, number])[];
  })[];
}

/** The command that is most likely to complete an answer; "check" stands for a longer run. */
export interface Completion {
  readonly command: "explore" | "prove" | "check";
  /** Of the whole explicit search. It errs on the low side. */
  readonly forecast?: { readonly states: number; readonly seconds: number };
}

/** How far an engine came in a run of several. */
export interface EngineSummary {
  readonly engine: EngineName;
  /** Null where the run was over before the engine had an answer. */
  readonly verdict: Verdict | null;
  /** Steps up to which it found no error in any behaviour; -1 for none. */
  readonly depth: number;
  readonly seconds: number;
  /** States that it has generated, and how many of them are distinct. */
  readonly states: { readonly generated: number; readonly distinct: number } | null;
  readonly walks: number | null;
  /** Why it has ended without an answer of its own. */
  readonly failure: "memory" | "nesting" | "bug" | null;
}

export interface Explanation {
  readonly explained: Explained;
  readonly choices: ChoicesResult;
  /** What shows the same again: the path of the trace, or the length of the search. */
  readonly from: { readonly trace: string } | { readonly length: number };
}

export interface Induction {
  readonly candidate: NamedExpr;
  /** The names and expressions that it is the conjunction of. */
  readonly parts: readonly string[];
  readonly safety: readonly NamedExpr[];
  /** States in a row that the candidate is assumed in. */
  readonly length: number;
  readonly obligations: readonly InductionObligation[];
  /** What the obligations say nothing about: there is no initial state, or an action is never possible. */
  readonly empty: readonly Diagnostic[];
  /** Conjuncts that the candidate needs to say what the variables may be, as TLA+ text. */
  readonly missing: readonly string[];
  /** The names of the assumptions that could not be decided. The induction does not use them. */
  readonly uncheckedAssumptions?: readonly string[];
  readonly suggestions?: Suggestions | undefined;
}

/** Conjectured lemmas. Each holds in all sampled reachable states, and is not proved. */
export interface Suggestions {
  readonly sampledStates: number;
  readonly lemmas: readonly {
    /** A name that the spec does not use, and the lemma in TLA+. */
    readonly name: string;
    readonly text: string;
    /** The obligations whose first counterexample it excludes. */
    readonly excludes: readonly { readonly conjunct: string; readonly action: string | null }[];
  }[];
}

/** Whether a trace is a behaviour of the spec. */
export interface Replayed extends Common {
  readonly kind: "replayed";
  readonly replay: TraceReplay;
  readonly trace: Trace;
}

/** How much of a log was checked, as far as it was read. */
export interface LogSummary {
  /** Lines that are not steps: a banner, other messages, a torn last line. */
  readonly skipped: number;
  /** Lines without a clock, if several logs are merged. */
  readonly unordered: number;
  /** Names of fields. */
  readonly compared: readonly string[];
  readonly ignored: readonly string[];
  readonly invariants: readonly string[];
  readonly uncheckedProperties: readonly string[];
}

/** Whether the spec allows what a log says. */
export interface Followed extends Common {
  readonly kind: "followed";
  /** Lines that fit. */
  readonly lines: number;
  /** "accepted": all lines fit. "unknown": a limit was reached; `reason` says which. */
  readonly result:
    | { readonly kind: "accepted" }
    | { readonly kind: "refused"; readonly refusal: Refusal }
    | { readonly kind: "unknown"; readonly reason: string };
  readonly summary: LogSummary;
  /** A behaviour that fits these lines, or the last thousand of them. */
  readonly trace: Trace;
}

/** Behaviours to test an implementation with. */
export interface Covered extends Common {
  readonly kind: "covered";
  readonly goal: CoverGoal;
  readonly report: CoverReport;
  /** Goals are missing, but the search was not exhaustive, because the spec depends on this. */
  readonly sampled?: string;
}

/** Whether the checkers agree. */
export interface Compared extends Common {
  readonly kind: "compared";
  readonly verdict: "agree" | "disagree" | "unknown";
  readonly length: number;
  readonly solver: string;
  readonly points: readonly Point[];
  /** Counterexamples, and the way to `lost`; `name`: whose, as a part of file names. */
  readonly artefacts: readonly { readonly name: string; readonly finding: string; readonly trace: Trace }[];
  /** The first state that only one of them has found, with a way to it; null where none is known. */
  readonly lost: { readonly state: LostState; readonly way: Trace } | null;
  /** What none of them looked beyond. */
  readonly within: readonly Restriction[];
  /** What was not compared, and why. */
  readonly notes: readonly string[];
}

/** What a spec declares and defines. */
export interface Parsed extends Common {
  readonly kind: "parsed";
  readonly summary: Summary;
}

export interface Summary {
  readonly modules: readonly { readonly name: string; readonly file: string }[];
  readonly variables: readonly string[];
  readonly definitions: readonly {
    readonly name: string;
    readonly parameters: readonly string[];
    readonly level: "constant" | "state" | "action" | "temporal";
    readonly file: string;
    readonly line: number;
  }[];
  readonly assumptions: readonly string[];
}

/** The value of an expression. */
export interface Evaluated extends Common {
  readonly kind: "evaluated";
  readonly expression: string;
  /** Null where there is none; the warnings say why. */
  readonly value: Value | null;
}

/** A file that belongs to a spec: its configuration, or the spec with the translation of its algorithm. */
export interface Written extends Common {
  readonly kind: "written";
  readonly verdict: "configured" | "translated";
  /** Where it belongs. */
  readonly path: string;
  /** Null where none was made; the warnings say why. */
  readonly text: string | null;
}

/** The answer of a command, as values. `toJson`, `headline`, `exitCodeOf` and `filesOf` write it down. */
export type Answer = Checked | Replayed | Followed | Covered | Compared | Parsed | Evaluated | Written;
