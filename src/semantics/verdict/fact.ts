// A fact is something that a run has learned besides errors and coverage, and on which a verdict, an exit code or a
// recorded result may depend. Its warning is derived from it, and no code reads that warning back.
import type { Span } from "../../base/span.ts";

/** Plain data, which crosses threads and job files. It holds for the problem, whichever engine gives the answer. */
export type Fact = Lack | BadPrefix | Crash | Refutation;

/** The problem has no behaviour of some kind, which makes some claims vacuous. */
export type Lack = NoState | NoFairBehaviour;

export interface NoState {
  readonly kind: "lack";
  readonly of: "initial state" | "initial state within the constraints";
  readonly span: Span;
}

export interface NoFairBehaviour {
  readonly kind: "lack";
  readonly of: "fair behaviour";
  /** The temporal properties that no behaviour could have violated. */
  readonly names: readonly string[];
  /** The constraints that have cut off the fair behaviours, as text; null if the spec has none itself. */
  readonly within: string | null;
  readonly span: Span;
}

/** A replayed bad prefix of the property at `span`. It is no counterexample, since the spec may not be machine closed. */
export interface BadPrefix {
  readonly kind: "bad prefix";
  /** The name of the property, or "the conclusion of" it. */
  readonly name: string;
  readonly steps: number;
  /** The states, as text. */
  readonly states: string;
  readonly span: Span;
}

/** An exception in an engine or a stage, which says nothing about the others. */
export interface Crash {
  readonly kind: "crash";
  readonly engine: string;
  readonly message: string;
}

/** The explicit evaluator has contradicted a symbolic encoding, or a circuit that was compiled from one. */
export type Refutation =
  | { readonly kind: "refuted encoding"; readonly engine: string; readonly message: string }
  | { readonly kind: "refuted circuit"; readonly message: string };

/** Anything that may have facts, such as evidence. */
export interface WithFacts {
  readonly facts?: readonly Fact[] | undefined;
}

/** Returns the distinct facts of all these. */
export function factsIn(...sources: readonly (WithFacts | null | undefined)[]): readonly Fact[] {
  const all = sources.flatMap((source) => source?.facts ?? []);
  return [...new Map(all.map((fact) => [JSON.stringify(fact), fact])).values()];
}

/** Adds facts. Returns the evidence itself if it has them all. */
export function withFacts<E extends WithFacts>(evidence: E, further: readonly Fact[]): E {
  const facts = factsIn(evidence, { facts: further });
  return facts.length === factsIn(evidence).length ? evidence : { ...evidence, facts };
}

export const isRefutation = (fact: Fact): fact is Refutation =>
  fact.kind === "refuted encoding" || fact.kind === "refuted circuit";

/** Whether the constraints have cut off every fair behaviour, so that some temporal properties were not checked. */
export const isCutOff = (fact: Fact): fact is NoFairBehaviour =>
  fact.kind === "lack" && fact.of === "fair behaviour" && fact.within !== null;

/** Returns the temporal properties for which the constraints have cut off every fair behaviour. */
export const cutOffIn = (evidence: WithFacts): readonly string[] => [
  ...new Set(
    factsIn(evidence)
      .filter(isCutOff)
      .flatMap(({ names }) => names),
  ),
];

const gravestFirst: readonly Lack["of"][] = ["initial state", "initial state within the constraints", "fair behaviour"];

/** Returns the gravest lack: a problem without states has no fair behaviour either. Null if none is known. */
export const lackIn = ({ facts = [] }: WithFacts): Lack["of"] | null =>
  gravestFirst.find((of) => facts.some((fact) => fact.kind === "lack" && fact.of === of)) ?? null;
