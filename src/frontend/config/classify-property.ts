import type { Span } from "../../base/span.ts";
import type { Diagnostic } from "../../core/diagnostic/diagnostic.ts";
import type { Check, Definition, Expr, NamedExpr, Program } from "../../core/ir/ir.ts";
import { call, junction, literal, reference } from "../../core/ir/build.ts";
import { levelOf } from "../lower/levels.ts";
import { aliasesOf } from "./aliases.ts";
import { configDiagnostic } from "./catalogue.ts";
import { close, type Part, unfold, unfoldFully } from "./part.ts";

/** The conjuncts of a property by how they are checked: as `Problem` has them. */
export interface ClassifiedProperty {
  readonly checks: readonly Check[];
  readonly liveness: readonly NamedExpr[];
  /** Whether a premise `Spec =>` was dropped, so that these are right only for the behaviours of that specification. */
  readonly needsSpecification: boolean;
}

/** Splits the property `property`, that the user calls `name`, into conjuncts, through definitions, LETs, instances,
 *  operators with arguments and `\A` over constant sets, and classifies each. All parts have the name of the property,
 *  and their own span. A part of action level is reported (E325): it says nothing about behaviours.
 *
 *  `Spec => P` is P if Spec is the `specification` whose behaviours are checked. A theorem must have that form (E345),
 *  since it is about all behaviours. */
export function classifyProperty(
  program: Program,
  name: string,
  property: Expr,
  specification: Definition | null = null,
): { readonly classified: ClassifiedProperty; readonly diagnostics: readonly Diagnostic[] } {
  const classifier = new Classifier(program, name, specification);
  classifier.split({ expr: property, frames: [] });
  return { classified: classifier, diagnostics: classifier.diagnostics };
}

/** Like `classifyProperty`, and also splits the branches that constants choose, as in `IF N > 1 THEN [][A]_x ELSE []P`.
 *  TLC does not, so the searches check such a property as a temporal one. */
export function classifyBranches(program: Program, { name, expr }: NamedExpr): ReturnType<typeof classifyProperty> {
  const classifier = new Classifier(program, name, null, true);
  classifier.split({ expr, frames: [] });
  return { classified: classifier, diagnostics: classifier.diagnostics };
}

/** Returns parts whose conjunction is an IF, a CASE, an implication or a disjunction, if constants choose its branch. */
function branchesOf(program: Program, { expr, frames }: Part): readonly Part[] | null {
  const isConstant = (e: Expr): boolean => levelOf(program, close({ expr: e, frames })) === 0;
  const unless = (conditions: readonly Expr[], branch: Expr): Part => ({
    expr: branch,
    frames: [...frames, { kind: "unless", condition: junction("or", conditions) }],
  });
  const firstOf = (arms: readonly { guard: Expr; value: Expr }[], other: Expr): readonly Part[] | null => {
    const guards = arms.map(({ guard }) => guard);
    if (!guards.every(isConstant)) return null;
    const chosen = arms.map(({ guard, value }, i) => unless([...guards.slice(0, i), call("~", guard)], value));
    return [...chosen, unless(guards, other)];
  };
  if (expr.kind === "if") return firstOf([{ guard: expr.condition, value: expr.then }], expr.else);
  if (expr.kind === "case") return firstOf(expr.arms, expr.other ?? { ...literal(false), span: expr.span });
  if (expr.kind === "or") {
    const others = expr.items.filter((item) => !isConstant(item));
    return others.length === 1 ? [unless(expr.items.filter(isConstant), others[0])] : null;
  }
  if (expr.kind !== "builtin" || expr.operator !== "=>") return null;
  const [premise, conclusion] = expr.arguments;
  if (premise.kind === "lambda" || conclusion.kind === "lambda" || !isConstant(premise)) return null;
  return [unless([call("~", premise)], conclusion)];
}

class Classifier implements ClassifiedProperty {
  readonly checks: Check[] = [];
  readonly liveness: NamedExpr[] = [];
  readonly diagnostics: Diagnostic[] = [];
  needsSpecification = false;
  /** The specification, under each of its names. */
  readonly #specification: readonly Definition[];
  readonly #program: Program;
  readonly #name: string;
  readonly #splitsBranches: boolean;

  constructor(program: Program, name: string, specification: Definition | null, splitsBranches = false) {
    this.#splitsBranches = splitsBranches;
    this.#specification =
      specification === null ? [] : aliasesOf(program, { expr: reference(specification), frames: [] });
    this.#program = program;
    this.#name = name;
  }

  split(part: Part): void {
    const conclusion = this.#conclusionOf(part);
    if (conclusion !== null) {
      this.needsSpecification = true;
      this.split(conclusion);
      return;
    }
    const aliases = aliasesOf(this.#program, part);
    const theorem = aliases.find(({ isTheorem }) => isTheorem);
    // as in TLC, a constant definition stands for its value, which no behaviour changes
    if (theorem !== undefined && (aliases[0].isTheorem || aliases[0].level > 0)) {
      this.diagnostics.push(configDiagnostic("E345", { name: theorem.name }, theorem.span));
      return;
    }
    const closed = close(part);
    const level = levelOf(this.#program, closed);
    if (level <= 1) {
      this.#require(closed, "initial state");
      return;
    }
    if (this.#splitFurther(part, (inner) => this.split(inner))) return;
    const { expr, frames } = part;
    if (level === 2) {
      const form =
        expr.kind === "box-action"
          ? "an action [A]_v"
          : expr.kind === "angle-action"
            ? "an action <<A>>_v"
            : "an action";
      this.diagnostics.push(configDiagnostic("E325", { name: this.#name, form }, expr.span));
    } else if (expr.kind === "temporal" && expr.operator === "always")
      this.#always({ expr: expr.arguments[0] ?? expr, frames }, expr.span);
    else this.liveness.push(this.#named(closed));
  }

  /** Returns P if the part is `Spec => P` for the specification. */
  #conclusionOf(part: Part): Part | null {
    const { expr, frames } = unfoldFully(this.#program, part);
    if (expr.kind !== "builtin" || expr.operator !== "=>") return null;
    const [premise, conclusion] = expr.arguments;
    if (premise.kind === "lambda" || conclusion.kind === "lambda") return null;
    const isSpecification = aliasesOf(this.#program, { expr: premise, frames }).some((one) =>
      this.#specification.includes(one),
    );
    return isSpecification ? { expr: conclusion, frames } : null;
  }

  /** `[]body`, which is written at `span`: box distributes over conjunction and over \A with a constant set. */
  #always(body: Part, span: Span): void {
    const closed = close(body);
    if (levelOf(this.#program, closed) <= 1) {
      this.#require(closed, "state");
      return;
    }
    const { expr, frames } = body;
    if (expr.kind === "box-action") {
      this.#require(closed, "step");
      return;
    }
    if (expr.kind === "temporal" && expr.operator === "always") {
      this.#always({ expr: expr.arguments[0] ?? expr, frames }, span);
      return;
    }
    if (this.#splitFurther(body, (inner) => this.#always(inner, inner.expr.span))) return;
    this.liveness.push(
      this.#named(close({ expr: { kind: "temporal", operator: "always", arguments: [expr], span }, frames })),
    );
  }

  /** Hands the conjuncts, or the formula under one layer of naming or \A, to `visit`; false where there is nothing of
   *  the kind. */
  #splitFurther(part: Part, visit: (inner: Part) => void): boolean {
    const { expr, frames } = part;
    if (expr.kind === "and") {
      for (const item of expr.items) visit({ expr: item, frames });
      return true;
    }
    if (expr.kind === "forall") {
      const constant = expr.bindings.every(
        (binding) => levelOf(this.#program, close({ expr: binding.set, frames })) === 0,
      );
      if (constant) visit({ expr: expr.body, frames: [...frames, { kind: "forall", bindings: expr.bindings }] });
      return constant;
    }
    const branches = this.#splitsBranches ? branchesOf(this.#program, part) : null;
    for (const branch of branches ?? []) visit(branch);
    if (branches !== null) return true;
    const inner = unfold(this.#program, part);
    if (inner !== null) visit(inner);
    return inner !== null;
  }

  #require(expr: Expr, about: Check["about"]): void {
    this.checks.push({ ...this.#named(expr), role: "required", about });
  }

  #named(expr: Expr): NamedExpr {
    return { name: this.#name, expr, span: expr.span };
  }
}
