// Guesses which definitions of a spec are meant as invariants or properties, to suggest them in a warning or a
// generated configuration. No verdict depends on a guess. Levels are 0 constant, 1 state, 2 action and 3 temporal.
import type { Definition, Expr, Program } from "../../core/ir/ir.ts";
import { reaches } from "../../core/ir/reaches.ts";
import type { Lowered } from "../lower/lowered.ts";
import { reachableDefinitions } from "../lower/missing-constants.ts";
import { referredDefinitions } from "../lower/recursion.ts";
import { classifyProperty } from "./classify-property.ts";
import { isRefinement } from "./is-refinement.ts";
import { nonBooleanKind } from "./non-boolean.ts";
import { splitSpecification } from "./split-specification.ts";

/** A formula of the spec that may be meant to be checked. */
export interface Candidate {
  readonly name: string;
  readonly kind: "invariant" | "property";
  /** Whether a theorem or its name says that it is an invariant. */
  readonly isDeclared: boolean;
  /** Why it may be something else, as a phrase that follows its name; null if nothing suggests that. */
  readonly doubt: string | null;
}

/** Conventional names of invariants. The lookarounds exclude words such as "Invalid", "Invoke" and "Unsafe". */
const invariantNames: readonly RegExp[] = [
  /^\w*TypeOk$/i,
  /^\w*Inv(?:ariant)?s?$/i,
  /^Inv(?!alid|entor|ert|erse|it|oic|o[ck]|olv)\w*$/i,
  /^\w*(?<!un)Safe(?:ty)?$/i,
  /^\w*(?:Mutex|MutualExclusion)$/i,
  /^\w*(?<!in)Consisten(?:t|cy)$/i,
  /^\w*(?<!dis)Agreement$/i,
];

const hasFairness = reaches((e) => e.kind === "temporal" && e.operator.endsWith("fairness"));

/**
 * Lists the formulas without parameters that depend on the state and are not a part of `behaviour` (the specification,
 * or Init and Next), in the order of the text. A declared invariant is listed even if the behaviour uses it.
 */
export function propertyCandidates(lowered: Lowered, behaviour: readonly Expr[]): readonly Candidate[] {
  const { program, names, find, theorems } = lowered;
  const inBehaviour = reachableDefinitions(program.definitions, behaviour);
  const isFair = behaviour.some((e) => hasFairness(program, e));
  const lastUser = new Map(
    program.definitions.flatMap(({ name, body }) => referredDefinitions(body).map((id) => [id, name] as const)),
  );
  return names.flatMap((name): Candidate[] => {
    const definition = /^\w+$/.test(name) ? find(name) : null;
    if (definition === null || !isFormula(definition, program)) return [];
    const { id, level } = definition;
    const isDeclared = level === 1 && (theorems.includes(name) || invariantNames.some((pattern) => pattern.test(name)));
    if (isDeclared) return [{ name, kind: "invariant", isDeclared, doubt: null }];
    if (inBehaviour.has(id)) return [];
    const doubt = lastUser.has(id)
      ? `is used by ${lastUser.get(id)}`
      : doubtAbout(definition, program, behaviour, isFair);
    return [{ name, kind: level === 1 ? "invariant" : "property", isDeclared, doubt }];
  });
}

/**
 * Whether a definition could be checked: it is the user's own, is no theorem, has no parameters, reads the state and may be Boolean.
 */
function isFormula({ parameters, level, span, body, isTheorem }: Definition, program: Program): boolean {
  return (
    !isTheorem &&
    parameters.length === 0 &&
    level > 0 &&
    !span.file.startsWith("<") &&
    nonBooleanKind(program, body) === null
  );
}

/** Returns the `doubt` of a formula that no other definition uses. */
function doubtAbout(
  { name, level, body, span }: Definition,
  program: Program,
  behaviour: readonly Expr[],
  isFair: boolean,
): string | null {
  if (level === 2) return `is an action: a property would be [][${name}]_vars`;
  if (level === 1) {
    if (/constraint?s?$/i.test(name)) return "may be a CONSTRAINT";
    return /^Init(?![a-z])|Init$/.test(name) ? "may be an initial predicate" : null;
  }
  const { classified, diagnostics } = classifyProperty(program, name, body);
  const isCheckable = diagnostics.every(({ severity }) => severity !== "error");
  if (isCheckable && isRefinement(program, body, behaviour)) return null;
  const { init, next } = splitSpecification(program, name, body, span).specification;
  if (init !== null && next !== null) return "may be another specification";
  if (hasFairness(program, body)) return "may be a fairness condition";
  if (!isCheckable) return "cannot be checked in this form";
  return classified.liveness.length > 0 && !isFair ? "may need fairness, which the specification lacks" : null;
}
