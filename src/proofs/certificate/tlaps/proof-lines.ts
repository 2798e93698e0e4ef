import { filled, render } from "../../../frontend/print/index.ts";
import type { ActionCase } from "./action-cases.ts";

/** The names and formulas from which a TLAPS proof is printed. */
export interface Proof {
  readonly init: string;
  readonly next: string;
  /** The subscript of `[][Next]_vars`, and definitions that it needs. */
  readonly vars: string;
  readonly parts: readonly string[];
  /** The name of the behaviour spec, if it has one. */
  readonly spec: string | null;
  readonly invariant: string;
  /** The invariant's conjuncts, each proved in its own step. With fewer than two, it is proved whole. */
  readonly conjuncts: readonly string[];
  /** The invariants that the theorem claims: the inductive one, or those that it implies. */
  readonly goals: readonly string[];
  /** Names of theorems and assumptions that every step may use. */
  readonly facts: readonly string[];
  readonly cases: readonly ActionCase[];
  /** The names of the initiation and consecution lemmas. */
  readonly initial: string;
  readonly step: string;
  /** Definitions to expand: of the invariant, of Init, of Next down to its cases, and of the implied invariants. */
  readonly names: Readonly<Record<"invariant" | "init" | "next" | "implied", readonly string[]>>;
  /** Returns the definitions to expand for one action. */
  readonly namesOf: (action: ActionCase) => readonly string[];
}

/** Prints the lemmas and the theorem: Init => Inv, Inv /\ [Next]_vars => Inv', and Spec => []Safety. */
export function proofLines(proof: Proof): readonly string[] {
  const { init, next, vars, parts, spec, invariant, goals, facts, cases, initial, step, names } = proof;
  const goal = goals.length === 1 ? goals[0] : `(${goals.join(" /\\ ")})`;
  // one step for each action, and a last one for stuttering
  const labels = Array.from({ length: cases.length + 1 }, (_, i) => `<1>${i + 1}`);
  const stutteringLabel = labels[cases.length];
  return [
    `LEMMA ${initial} == ${init} => ${invariant}`,
    ...byClause("  BY", facts, [...names.invariant, ...names.init]),
    "",
    `LEMMA ${step} == ${invariant} /\\ [${next}]_${vars} => ${invariant}'`,
    `  <1> SUFFICES ASSUME ${invariant}, [${next}]_${vars}`,
    `               PROVE  ${invariant}'`,
    "    OBVIOUS",
    ...byClause("  <1> USE", facts, names.invariant),
    ...cases.flatMap((action, i) => caseLines(labels[i], action, proof)),
    `  ${stutteringLabel}. CASE UNCHANGED ${vars}`,
    ...byClause("    BY", [stutteringLabel], parts),
    "  <1> QED",
    ...byClause("    BY", labels, names.next),
    "",
    `THEOREM ${spec ?? `${init} /\\ [][${next}]_${vars}`} => []${goal}`,
    `  <1>1. ${invariant} => ${goal}`,
    ...byClause("    BY", facts, [...names.invariant, ...names.implied]),
    "  <1> QED",
    ...byClause("    BY", [initial, step, "<1>1", "PTL"], spec === null ? [] : [spec, ...parts]),
  ];
}

/** Returns the proof step showing that one action preserves the invariant. */
function caseLines(
  label: string,
  action: ActionCase,
  { invariant, conjuncts, names, namesOf }: Proof,
): readonly string[] {
  const actionDefinitions = namesOf(action).filter((name) => !names.invariant.includes(name));
  const steps = conjuncts.map((_, i) => `<2>${i + 1}`);
  return [
    ...listed(`  ${label}. ASSUME `, [...action.bound.map((b) => `NEW ${b}`), action.text]),
    `        PROVE  ${invariant}'`,
    ...(conjuncts.length < 2
      ? byClause("    BY", [label], actionDefinitions)
      : [
          ...byClause("    <2> USE", [label], actionDefinitions),
          ...conjuncts.map((name, i) => `    ${steps[i]}. ${name}'  OBVIOUS`),
          ...byClause("    <2> QED BY", steps, []),
        ]),
  ];
}

/** Prints a clause such as `BY <1>1, Constants DEF SendVote, Shape`. */
function byClause(word: string, facts: readonly string[], names: readonly string[]): readonly string[] {
  const head = facts.length === 0 ? word : `${word} ${facts.join(", ")}`;
  return names.length === 0 ? [head] : listed(`${head} DEF `, names);
}

const listed = (head: string, items: readonly string[]): readonly string[] =>
  render(filled([...new Set(items)], ","), head, 100).split("\n");
