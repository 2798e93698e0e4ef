import { freeLocals } from "../../core/ir/free-locals.ts";
import type { Expr, LocalId, Parameter } from "../../core/ir/ir.ts";
import type { FunctionDefinition, OperatorDeclaration } from "../syntax/tree.ts";
import type { InstanceContext, LoweringFrame } from "./context.ts";
import { declare } from "./declare-local.ts";
import { bind } from "./environment.ts";
import { lowerBounds } from "./lower-bounds.ts";
import { lowerExpr } from "./lower-expr.ts";
import type { Entry, Lowering } from "./lowering.ts";
import { canonicalName } from "./operator-names.ts";
import type { DefinedSymbol } from "./symbol.ts";

/** The definition of `symbol` in `context`; its body is lowered when `Lowering.finish` comes to it. */
export function lowerDefinition(lowering: Lowering, symbol: DefinedSymbol, context: InstanceContext): Entry {
  const { node, name } = symbol;
  const parameters = node.kind === "operator" ? node.parameters : [];
  return lowering.define(symbol, context, {
    name: name.text,
    span: name.span,
    announced: symbol.recursive === true,
    local: "local" in node && node.local,
    isTheorem:
      node.kind === "formula" && symbol.home.theorems.some(({ unit }) => unit.kind === "theorem" && unit.name === name),
    instance: { module: symbol.home.name, isVariable: false },
    parameters: parameters.map((parameter) => ({ name: parameter.name.text, arity: parameter.arity })),
    lower: (renaming, own) => {
      const frame: LoweringFrame = {
        context,
        scope: symbol.home,
        position: symbol.position,
        environment: null,
        renaming,
      };
      if (node.kind === "statement") return { kind: "literal", value: true, span: node.span };
      const body =
        node.kind === "function"
          ? lowerFunction(lowering, frame, node)
          : lowerExpr(lowering, declareParameters(lowering, frame, parameters, own), node.body);
      return lowering.placeholders.has(node) ? unsupported(name.text, body) : body;
    },
  });
}

/** An expression with the level of `body` that no engine can evaluate, so that every result that needs it is `unknown`. */
function unsupported(name: string, body: Expr): Expr {
  const { span } = body;
  const value = `${name}, which stands for a Java override,`;
  const fail = (): Expr => ({
    kind: "builtin",
    operator: "NotSupported",
    arguments: [{ kind: "literal", value, span }],
    span,
  });
  return { kind: "if", condition: fail(), then: body, else: fail(), span };
}

/** `frame` with the parameters of an operator bound. */
export function declareParameters(
  lowering: Lowering,
  frame: LoweringFrame,
  declarations: readonly OperatorDeclaration[],
  own: readonly Parameter[],
): LoweringFrame {
  let inner = frame;
  declarations.forEach(({ name, arity, span }, i) => {
    const parameter = own[i];
    if (parameter === undefined) return;
    inner = declare(lowering, inner, name, {
      kind: "local",
      id: parameter.id,
      name: name.text,
      signature: new Array<number>(arity).fill(0),
      span,
    });
  });
  return inner;
}

/** `f[x \in S] == e`; `self` is set where `f` occurs in `e`. */
export function lowerFunction(lowering: Lowering, frame: LoweringFrame, node: FunctionDefinition): Expr {
  const { bindings, inner } = lowerBounds(lowering, frame, node.bounds);
  const self: LocalId = lowering.freshLocal();
  const environment = bind(inner.environment, canonicalName(node.name.text), {
    kind: "local",
    id: self,
    name: node.name.text,
    signature: [],
    span: node.name.span,
  });
  const body = lowerExpr(lowering, { ...inner, environment }, node.body);
  return { kind: "function", bindings, body, self: freeLocals(body).has(self) ? self : null, span: node.span };
}
