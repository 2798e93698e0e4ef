// The frame rule for quantifier-free obligations: a step preserves a conjunct if it leaves all its variables unchanged.
import { remember } from "../../base/remember.ts";
import { readsOnlyState } from "../../core/ir/effects.ts";
import type { Argument, Expr, Program, VariableId } from "../../core/ir/ir.ts";
import { mentionedVariables } from "../../core/ir/mentioned-variables.ts";
import { evaluatedParts, reachable } from "../../core/ir/reachable.ts";
import { throughNames } from "../../core/ir/through-names.ts";
import type { Step } from "../../../encodings/tla/index.ts";

type Variables = ReadonlySet<VariableId>;

const none: Variables = new Set();

const common = (sets: readonly Variables[]): Variables =>
  new Set([...(sets.at(0) ?? none)].filter((v) => sets.every((set) => set.has(v))));

/** Returns the variables that a conjunct reads; null if it reads anything else, such as a register. */
export const frameOf = (program: Program, conjunct: Expr): readonly VariableId[] | null =>
  readsOnlyState(program, conjunct) ? [...mentionedVariables(program, conjunct)] : null;

/**
 * Returns a function that gives the variables that each step with one of these labels leaves unchanged, by the text of
 * the actions. `inner` has the calls that name inner actions.
 *
 * Precondition: a step with a label satisfies the body of an operator of that name. That fails under `\cdot`, and a LET
 * may reuse a name, so neither gets any variables.
 */
export function unchangedByLabels(
  program: Program,
  next: Expr,
  inner: ReadonlyMap<Expr, string> = new Map(),
): (labels: Step["labels"]) => Variables {
  const parts = [...reachable(next, (e) => evaluatedParts(e, program))];
  if (parts.some((e) => e.kind === "builtin" && e.operator === "\\cdot")) return () => none;
  const unchanged: (e: Expr) => Variables = remember((e: Expr) => unchangedBy(program, e, unchanged));
  // for each name, the variables of each call that may have it
  const calls = new Map<string, Variables[]>([["Next", [unchanged(next)]]]);
  const add = (name: string, variables: Variables): void =>
    void calls.set(name, [...(calls.get(name) ?? []), variables]);
  for (const e of parts) {
    if (e.kind === "let") for (const { name } of e.definitions) add(name, none);
    if (e.kind === "apply-local" || e.kind === "local") calls.set(e.name, [none]);
    if (e.kind === "apply" && program.definitions[e.definition].level > 1)
      add(program.definitions[e.definition].name, unchanged(e));
    else if (e.kind === "apply") calls.set(program.definitions[e.definition].name, [none]);
  }
  for (const [call, name] of inner) add(name, unchanged(call));
  const ofName = remember((name: string | undefined) => common(calls.get(name ?? "") ?? []));
  return (labels) => common(labels.map(({ value }) => new Set([...ofName(value?.name), ...ofName(value?.inner)])));
}

/** Returns the variables that `UNCHANGED v` or `v' = v` keeps on every branch of the action. */
function unchangedBy(program: Program, e: Expr, ofPart: (part: Expr) => Variables): Variables {
  switch (e.kind) {
    case "and":
      return new Set(e.items.flatMap((item) => [...ofPart(item)]));
    case "or":
      return common(e.items.map(ofPart));
    case "if":
      return common([e.then, e.else].map(ofPart));
    case "case":
      return common([...e.arms.map(({ value }) => value), ...(e.other === null ? [] : [e.other])].map(ofPart));
    case "exists":
    case "let":
      return ofPart(e.body);
    case "apply": {
      const { body, recursive } = program.definitions[e.definition];
      return recursive ? none : ofPart(body);
    }
    case "unchanged":
      return new Set(variablesIn(program, e.body));
    case "builtin": {
      const [left, right] = e.arguments;
      if (e.operator !== "=" || left.kind !== "prime") return none;
      const [a, b] = [left.body, right].map((side) => (side.kind === "lambda" ? side : throughNames(program, side)));
      return a.kind === "variable" && b.kind === "variable" && a.variable === b.variable ? new Set([a.variable]) : none;
    }
    default:
      return none;
  }
}

/** Returns the variables of a variable or of nested tuples. */
function variablesIn(program: Program, written: Argument): readonly VariableId[] {
  const e = written.kind === "lambda" ? written : throughNames(program, written);
  if (e.kind === "tuple") return e.elements.flatMap((element) => variablesIn(program, element));
  return e.kind === "variable" ? [e.variable] : [];
}
