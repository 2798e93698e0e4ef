// Arranges steps and traps under the tests of their paths. The states of a batch are alike, so most guards are false in
// all its lanes, and the kernel skips whatever is under them.
import type { Path } from "../../../../../encodings/tla/path.ts";
import { FALSE, type Term, type TermTable } from "../../../../solver/term/term-table.ts";
import type { GuardedStep } from "./encode-steps.ts";
import type { Trap } from "./list-steps.ts";

/** A step whose action is a number of its program. */
export type NumberedStep = Omit<GuardedStep, "action"> & { readonly action: number };

/** The term of a statement implies those of the tests around it, so a test is only a shortcut. */
export type Statement =
  | { readonly kind: "test"; readonly term: Term; readonly body: Statement[] }
  | { readonly kind: "trap" | "exclude"; readonly term: Term }
  | { readonly kind: "step"; readonly term: Term; readonly step: NumberedStep };

/** Returns the statements of a program. The steps keep their order. */
export function statementsOf(terms: TermTable, steps: readonly NumberedStep[], traps: readonly Trap[]): Statement[] {
  const top: Statement[] = [];
  const firstBodies = new Map<Term, Statement[]>();
  /** Returns the body of a test of the path that comes after all statements so far. */
  const lastBodyOf = ({ term, parent }: Path): Statement[] => {
    if (parent === null) return top;
    const outer = lastBodyOf(parent);
    const last = outer.at(-1);
    if (last?.kind === "test" && last.term === term) return last.body;
    const body: Statement[] = [];
    outer.push({ kind: "test", term, body });
    if (!firstBodies.has(term)) firstBodies.set(term, body);
    return body;
  };
  for (const step of steps) lastBodyOf(step.path).push({ kind: "step", term: step.path.term, step });
  // a trap needs no test of its own, and its place among the steps does not matter
  const bodyAround = ({ term, parent }: Path): Statement[] =>
    parent === null ? top : (firstBodies.get(term) ?? bodyAround(parent));
  const trapsIn = new Map<Statement[], Term[]>();
  for (const { path, term } of traps) trapsIn.getOrInsert(bodyAround(path), []).push(terms.and(path.term, term));
  for (const [body, conditions] of trapsIn) {
    const term = terms.any([...new Set(conditions)]);
    if (term !== FALSE) body.push({ kind: "trap", term });
  }
  return top;
}

/** Returns the terms that a statement reads, without those of its body. */
export function termsOf(statement: Statement): readonly Term[] {
  if (statement.kind !== "step") return [statement.term];
  const { isExcluded, writes, ways } = statement.step;
  return [statement.term, isExcluded, ...writes.map(({ term }) => term), ...ways];
}
