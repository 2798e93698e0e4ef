// Walks theorems and proofs, and records each name with its meaning in the collector `names`. `locals` holds the step
// names and bound variables in scope; a function that binds more returns the extended list.
import type { Facts, Proof, ProofStep, Statement } from "../../frontend/syntax/proof-tree.ts";
import type { Locals, Names } from "./names.ts";
import { namesOfBounds, namesOfExpression, namesOfInstance, namesOfLet } from "./names-of-expression.ts";

/** Finds the names in the statement of a theorem or step. Returns `locals` extended with those its ASSUME declares. */
export function namesOfStatement(names: Names, { assumptions, goal }: Statement, locals: Locals): Locals {
  let inner = locals;
  for (const assumption of assumptions ?? []) {
    if (assumption.kind === "statement") namesOfStatement(names, assumption.statement, inner);
    else {
      if (assumption.set !== null) namesOfExpression(names, assumption.set, inner);
      inner = names.local(assumption.declaration.name, "bound", inner);
    }
  }
  namesOfExpression(names, goal, inner);
  return inner;
}

/** Finds the names of a proof. */
export function namesOfProof(names: Names, proof: Proof | null, locals: Locals): void {
  if (proof?.kind === "terminal" && proof.facts !== null) namesOfFacts(names, proof.facts, locals);
  if (proof?.kind === "steps") proof.steps.reduce((inner, step) => namesOfStep(names, step, inner), locals);
}

/** Finds the names after BY, USE or HIDE. */
export function namesOfFacts(names: Names, { facts, definitions }: Facts, locals: Locals): void {
  for (const fact of [...facts, ...definitions])
    if (fact.kind === "module") names.module(fact.name);
    else namesOfExpression(names, fact.node, locals);
}

/** Finds the names of a proof step. Returns the locals that are in scope in later steps. */
function namesOfStep(names: Names, step: ProofStep, locals: Locals): Locals {
  const named = step.name === null ? locals : names.local(step.name, "step", locals);
  const { own, after } = namesOfBody(names, step, named);
  namesOfProof(names, step.proof, own);
  return after;
}

/** Finds the names in a step's body. Returns the locals in scope in its `own` proof, and in the steps `after` it. */
function namesOfBody(
  names: Names,
  { body }: ProofStep,
  locals: Locals,
): { readonly own: Locals; readonly after: Locals } {
  const unchanged = { own: locals, after: locals };
  switch (body.kind) {
    case "qed":
      return unchanged;
    case "facts":
      namesOfFacts(names, body.facts, locals);
      return unchanged;
    case "instance":
      namesOfInstance(names, body.instance, locals);
      return unchanged;
    case "define":
      return { own: locals, after: namesOfLet(names, body.units, locals) };
    case "have":
    case "case":
      namesOfExpression(names, body.body, locals);
      return unchanged;
    case "witness":
      for (const value of body.values) namesOfExpression(names, value, locals);
      return unchanged;
    case "take":
    case "pick": {
      const { names: plain, bounds } = body.bindings;
      const after =
        bounds === null
          ? plain.reduce((inner, name) => names.local(name, "bound", inner), locals)
          : namesOfBounds(names, bounds, locals);
      if (body.kind === "pick") namesOfExpression(names, body.body, after);
      return { own: locals, after };
    }
    case "assert": {
      const inner = namesOfStatement(names, body.statement, locals);
      // the names that an ASSUME declares are in scope in its proof or, with SUFFICES, in the later steps
      return body.suffices ? { own: locals, after: inner } : { own: inner, after: locals };
    }
  }
}
