import { noSpan } from "../../base/span.ts";
import { variable } from "../../core/ir/build.ts";
import { freeLocals } from "../../core/ir/free-locals.ts";
import type { Argument, Binding, Definition, Expr, LocalDefinition, Program, VariableId } from "../../core/ir/ir.ts";
import { isPrimed } from "../../core/ir/mentions-prime.ts";
import { evaluatedParts, reachable } from "../../core/ir/reachable.ts";
import { reaches } from "../../core/ir/reaches.ts";
import { localLimit, shiftLocals } from "../../core/ir/shift-locals.ts";
import { close, defining, type Frame, lookUp, type Part } from "../../frontend/config/part.ts";
import { subactions } from "./assigned-variables.ts";

type Operator = Pick<Definition, "parameters" | "body">;

/**
 * An occurrence of a formula in Next. Its children are the formulas through which it can hold: operands, branches, and
 * the bodies of quantifiers and operators. A definition has one subtree for each call, which is built on first use.
 *
 * `frames` bind the free locals of `expr`. A quantified variable stands for a *slot*: a state variable beyond those of
 * the program, so that a closed formula is compiled once for all values.
 */
export class ActionNode implements Part {
  readonly program: Program;
  readonly expr: Expr;
  readonly frames: readonly Frame[];
  readonly parent: ActionNode | null;
  /** The module-level definition that it applies. */
  readonly definition: Definition | null;
  /** The number of slots that the quantifiers around it occupy. */
  readonly usedSlots: number;
  /** The evaluators have not yet fixed the label of a step that arrives here, so a call here would label it. */
  readonly isOpen: boolean;
  /** The operator that it applies, of the module, a LET or a parameter; null if there is none, or it is recursive. */
  readonly #operator: Operator | null;
  #unfolded: Operator | undefined;
  #children: readonly ActionNode[] | undefined;

  constructor(program: Program, { expr, frames }: Part, parent: ActionNode | null) {
    this.program = program;
    this.expr = expr;
    this.frames = frames;
    this.parent = parent;
    this.definition = expr.kind === "apply" ? program.definitions[expr.definition] : null;
    this.usedSlots = parent === null ? 0 : parent.usedSlots + parent.bindings.length;
    this.isOpen = parent === null || (parent.isOpen && leavesLabelOpen(parent.expr));
    const isLocal = expr.kind === "local" || expr.kind === "apply-local";
    const operator = isLocal ? lookUp(frames, expr.id)?.definition : this.definition;
    this.#operator = operator == null || operator.recursive ? null : operator;
  }

  get children(): readonly ActionNode[] {
    this.#children ??= this.#parts().map((part) => new ActionNode(this.program, part, this));
    return this.#children;
  }

  /** The nodes from the root to this one. */
  get path(): readonly ActionNode[] {
    return [...(this.parent?.path ?? []), this];
  }

  /** The variables that it quantifies. */
  get bindings(): readonly Binding[] {
    return this.expr.kind === "exists" || this.expr.kind === "forall" ? this.expr.bindings : [];
  }

  /** Returns the slot of the quantified variable with this index. */
  slotOf(index: number): VariableId {
    return (this.program.variables.length + this.usedSlots + index) as VariableId; // ids are indices
  }

  /** The parameters of the operator that it applies, defined as the arguments. They are in scope in its child. */
  get parameters(): readonly LocalDefinition[] {
    const { expr } = this;
    if (this.#operator === null || (expr.kind !== "apply" && expr.kind !== "apply-local")) return [];
    return this.#withoutCapture(this.#operator).parameters.map(({ id, name }, i) => {
      const argument = expr.arguments[i];
      const { parameters, body } = argument.kind === "lambda" ? argument : { parameters: [], body: argument };
      return { id, name, parameters, body, recursive: false, span: argument.span };
    });
  }

  /** Returns an expression of this scope as one without free locals. */
  close(expr: Expr = this.expr): Expr {
    return close({ expr, frames: this.frames });
  }

  /** Whether an expression of this scope refers to the next state. */
  isAction(e: Argument = this.expr): boolean {
    return this.withLocals(e).some((part) => reachesPrime(this.program, part));
  }

  /** Returns an expression of this scope, and those that its free locals stand for. */
  withLocals(e: Argument = this.expr): readonly Argument[] {
    const found = new Set([e]); // a worklist: it grows during the loop
    for (const part of found)
      for (const id of freeLocals(part).keys()) found.add(lookUp(this.frames, id)?.definition.body ?? e);
    return [...found];
  }

  #parts(): readonly Part[] {
    const { expr, frames } = this;
    if (this.#operator !== null) {
      const { parameters: definitions } = this;
      const inner: readonly Frame[] =
        definitions.length === 0 ? frames : [...frames, { kind: "definitions", definitions, isLet: false }];
      return [{ expr: this.#withoutCapture(this.#operator).body, frames: inner }];
    }
    if (expr.kind === "let") return [{ expr: expr.body, frames: [...frames, letFrame(expr.definitions)] }];
    const slots = this.bindings.flatMap(({ variable: bound }, i) => [
      defining(bound, variable({ id: this.slotOf(i) })),
      ...(bound.tuple === null ? [] : [letFrame(bound.tuple)]),
    ]);
    const inner = slots.length === 0 ? frames : [...frames, ...slots];
    return operandsOf(expr).map((operand) => ({ expr: operand, frames: inner }));
  }

  /** Renames the locals of an operator that is unfolded within itself, as in `Guarded(Guarded(A))`. */
  #withoutCapture(operator: Operator): Operator {
    if (this.#unfolded !== undefined) return this.#unfolded;
    const { parameters, body } = operator;
    const around = parameters.length === 0 ? [] : (this.parent?.path ?? []);
    this.#unfolded = operator;
    if (around.some((node) => node.#operator?.body === body)) {
      // a copy may be copied again, and sums of distinct powers of two are distinct
      const renamed = around.filter((node) => node.#unfolded !== undefined && node.#unfolded !== node.#operator);
      const offset = 2 ** renamed.length * localLimit(this.program, [around[0].expr]);
      const free = freeLocals({ kind: "lambda", parameters, body, span: body.span });
      this.#unfolded = shiftLocals({ parameters, body }, offset, free);
    }
    return this.#unfolded;
  }
}

/** Returns the nodes on the paths from the root to any of these. */
export function nodesTo(nodes: Iterable<ActionNode>): ReadonlySet<ActionNode> {
  return new Set([...nodes].flatMap(({ path }) => path));
}

/** Returns all that `e` may evaluate on a step. That excludes the operand of ENABLED, which is about other steps. */
export function stepParts(program: Program, e: Argument): readonly Argument[] {
  return [...reachable(e, (part) => partsOnStep(part, program))];
}

const partsOnStep = (e: Argument, program: Program): readonly Argument[] =>
  e.kind === "enabled" ? [] : evaluatedParts(e, program);

/** Whether `e` refers to the next state outside ENABLED. */
export const reachesPrime = reaches(isPrimed, partsOnStep);

const letFrame = (definitions: readonly LocalDefinition[]): Frame => ({
  kind: "definitions",
  definitions,
  isLet: true,
});

/** Of the built-in operators, only `=>` and `\cdot` take actions. An operand of `~` or `=` is tested, not taken. */
function operandsOf(e: Expr): readonly Expr[] {
  if (e.kind !== "builtin") return subactions(e);
  const operands = e.arguments.filter((argument) => argument.kind !== "lambda");
  return e.operator === "=>" ? operands.slice(1) : e.operator === "\\cdot" ? operands : [];
}

/** Mirrors `compileAction`. An IF that was not written leaves the label open (test-generation/branches.ts). */
function leavesLabelOpen(e: Expr): boolean {
  return e.kind === "if" ? e.span === noSpan : openKinds.has(e.kind);
}

const openKinds: ReadonlySet<Expr["kind"]> = new Set([
  "or",
  "exists",
  "let",
  "apply",
  "local",
  "apply-local",
  "box-action",
]);
