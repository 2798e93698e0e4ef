import { freeLocals } from "../../../core/ir/free-locals.ts";
import type { Argument, Expr, LocalId, Parameter } from "../../../core/ir/ir.ts";
import { type ActionContext, allMaybe, type Continuation } from "./action-context.ts";
import { compileAction } from "./action.ts";
import { argumentCode, changesMeanwhile, computedAnew, passedOn } from "./arguments.ts";
import { targetOf, variableOf } from "./assign.ts";
import type { Block } from "./block.ts";
import { bind, type CompileContext, emptyEnvironment, type Entry } from "./context.ts";
import { fail } from "./expr.ts";
import { mayAssign } from "./may-assign.ts";

/** A recursive definition, or one of a LET. */
interface Operator {
  readonly name: string;
  readonly parameters: readonly Parameter[];
  readonly body: Expr;
}

/** Where the JavaScript functions of a recursive operator are kept. */
export interface Home {
  /** The name of the function with this key; `generate` puts a new one into a block. */
  readonly functionFor: (key: string, generate: (name: string, block: Block) => void) => string;
  /** What the body of a function that is generated in the block sees. */
  readonly inside: (block: Block) => Pick<CompileContext, "block" | "frame" | "environment">;
}

/** A recursive action is a JavaScript function that is told how to go on. An argument that names a variable, an action
 *  or an operator has to be known when that function is generated: each text of such arguments has its own one. */
export function recursiveAction(
  operator: Operator,
  e: Extract<Expr, { kind: "apply" | "apply-local" }>,
  home: Home,
  context: ActionContext,
  next: Continuation,
): void {
  const { base, analysis } = context.unit;
  const primed = analysis.usedUnderPrime(operator.body);
  const passed = operator.parameters.flatMap((p, i) => passArgument(e.arguments[i], primed.has(p.id), context) ?? []);
  if (passed.length < operator.parameters.length) {
    fail(
      context,
      "failConstruct",
      [
        '"E532"',
        JSON.stringify(`the recursive action ${operator.name} with an action argument that varies between calls`),
      ],
      e,
    );
    return;
  }
  const k = base.fresh("k");
  const name = home.functionFor(`${context.target}_${passed.map((p) => p.key).join("_")}`, (made, block) => {
    const body = block.braced(`const ${made} = (${[k, ...passed.flatMap((p) => p.names)].join(", ")}) =>`, "};");
    const { block: start, frame, environment } = home.inside(body);
    const entries = operator.parameters.map((p, i): readonly [LocalId, Entry] => [p.id, passed[i].entry]);
    const inner: ActionContext = {
      ...allMaybe({ ...context, known: new Map() }),
      block: start,
      frame,
      environment: bind(environment, entries),
      label: null,
    };
    compileAction(operator.body, inner, { tail: true, generate: (at) => at.block.line(`${k}();`) });
  });
  const after = base.fresh("k");
  const rest = context.block.braced(`const ${after} = () =>`, "};");
  next.generate({ ...allMaybe(context), block: rest });
  context.block.line(`${name}(${[after, ...passed.flatMap((p) => p.codes())].join(", ")});`);
}

/** How an argument gets into the function: as a part of its text, or as JavaScript arguments. */
interface Passed {
  /** Tells functions apart. */
  readonly key: string;
  readonly entry: Entry;
  readonly names: readonly string[];
  readonly codes: () => readonly string[];
}

/** Null where the argument would have to be text, and depends on where it is written. */
function passArgument(argument: Argument, isPrimed: boolean, context: ActionContext): Passed | null {
  const isAction = argument.kind === "lambda" || targetOf(argument, context) !== null || mayAssign(argument, context);
  const text = isAction || isPrimed || mayAssign(argument, context, true) ? textOf(argument, context) : null;
  if (text !== null)
    return {
      key: text.key,
      entry: { kind: "inlined", argument: text.argument, environment: emptyEnvironment },
      names: [],
      codes: () => [],
    };
  if (isAction) return null;
  const { mode } = context;
  const { base } = context.unit;
  const [current, next] = [base.fresh("p"), base.fresh("p")];
  const changes = changesMeanwhile(argument, context);
  return {
    key: changes ? "c" : "v",
    entry: {
      kind: "parameter",
      mode,
      current: { name: current, form: changes ? "call" : "value-or-thunk", type: "any" },
      next: isPrimed ? { name: next, form: "call", type: "any" } : null,
    },
    names: isPrimed ? [current, next] : [current],
    codes: () => [
      changes ? computedAnew(argument, context) : argumentCode(argument, context, false),
      ...(isPrimed ? [computedAnew(argument, { ...context, mode: 1 })] : []),
    ],
  };
}

/** What the argument stands for through names, if that means the same everywhere. */
function textOf(
  argument: Argument,
  context: ActionContext,
): { readonly argument: Argument; readonly key: string } | null {
  const { analysis, base } = context.unit;
  if (argument.kind === "prime") {
    const body = textOf(argument.body, context);
    return body === null || body.argument.kind !== "variable"
      ? null
      : { argument: { ...argument, body: body.argument }, key: `${body.key}p` };
  }
  const variable = argument.kind === "lambda" ? null : variableOf(argument, context.environment, context);
  if (variable !== null && variable < analysis.program.variables.length)
    return { argument: { kind: "variable", variable, span: argument.span }, key: `x${variable}` };
  const id = argument.kind === "local" ? argument.id : argument.kind === "lambda" ? passedOn(argument) : null;
  const entry = id === null ? undefined : context.environment.get(id);
  if (entry?.kind === "inlined") return textOf(entry.argument, { ...context, environment: entry.environment });
  return freeLocals(argument).size === 0 ? { argument, key: `t${base.shared(argument)}` } : null;
}
