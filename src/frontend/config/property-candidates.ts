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

const invariantName =
  /^(?:\w*TypeOk|\w*Inv(?:ariant)?s?|Inv(?!alid|entor|ert|erse|it|oic|o[ck]|olv)\w*|\w*(?<!un)Safe(?:ty)?|\w*Mutex|\w*MutualExclusion|\w*(?<!in)Consisten(?:t|cy)|\w*(?<!dis)Agreement)$/i;

const hasFairness = reaches((e) => e.kind === "temporal" && e.operator.endsWith("fairness"));

/** Lists the formulas without parameters that depend on the state and are not a part of `behaviour` (the specification, or
 *  Init and Next), in the order of the text. A declared invariant is listed even if the behaviour uses it. */
export function propertyCandidates(lowered: Lowered, behaviour: readonly Expr[]): readonly Candidate[] {
  const { program, names, find, theorems } = lowered;
  const inBehaviour = reachableDefinitions(program.definitions, behaviour);
  const isFair = behaviour.some((e) => hasFairness(program, e));
  const users = new Map(
    program.definitions.flatMap(({ name, body }) => referredDefinitions(body).map((id) => [id, name] as const)),
  );
  return names.flatMap((name): Candidate[] => {
    const definition = /^\w+$/.test(name) ? find(name) : null;
    if (definition === null || !isFormula(definition, program)) return [];
    const { id, level } = definition;
    const isDeclared = level === 1 && (theorems.includes(name) || invariantName.test(name));
    if (isDeclared) return [{ name, kind: "invariant", isDeclared, doubt: null }];
    if (inBehaviour.has(id)) return [];
    const doubt = users.has(id) ? `is used by ${users.get(id)}` : doubtAbout(definition, program, behaviour, isFair);
    return [{ name, kind: level === 1 ? "invariant" : "property", isDeclared, doubt }];
  });
}

function isFormula({ parameters, level, span, body }: Definition, program: Program): boolean {
  return parameters.length === 0 && level > 0 && !span.file.startsWith("<") && nonBooleanKind(program, body) === null;
}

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
