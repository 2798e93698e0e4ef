import type { Span } from "../../base/span.ts";
import type { Expr, Parameter } from "../../core/ir/ir.ts";
import { modelValue } from "../../core/value/construct.ts";
import type { Value } from "../../core/value/value.ts";
import type { InstanceContext } from "./context.ts";
import type { Entry, Lowering } from "./lowering.ts";
import type { Override } from "./overrides.ts";
import { type DeclaredSymbol, type ModuleSymbol, signatureOf, symbolSpan } from "./symbol.ts";

/** The definition for what the config assigns to `symbol`: a literal, or a CASE over the arguments of a table. */
export function valueEntry(
  lowering: Lowering,
  symbol: ModuleSymbol,
  override: Extract<Override, { kind: "value" }>,
): Entry {
  const name = nameOf(symbol);
  return lowering.define(override, lowering.root, {
    name,
    span: symbolSpan(symbol) ?? override.span,
    parameters: (signatureOf(symbol) ?? []).map((arity, i) => ({ name: `p${i + 1}`, arity })),
    lower: (_, own) => table(override, own),
  });
}

/** The value that PlusCal gives to variables without one; the translator puts it into the config of each algorithm. */
const defaultInitValue = "defaultInitValue";

/** The definition for a CONSTANT that the config leaves without a value. Its body fails when it is evaluated, so that a
 *  caller who forgets to look at `Lowered.unassignedConstants` gets an error, never a verdict. */
export function constantEntry(lowering: Lowering, symbol: DeclaredSymbol, context: InstanceContext): Entry {
  const before = lowering.entries.length;
  const span = symbol.name.span;
  const ofPlusCal = symbol.name.text === defaultInitValue && symbol.signature.length === 0;
  const entry = lowering.define(symbol, context, {
    name: symbol.name.text,
    span,
    parameters: symbol.signature.map((arity, i) => ({ name: `p${i + 1}`, arity })),
    lower: () =>
      ofPlusCal
        ? literal(modelValue(defaultInitValue), span)
        : {
            kind: "builtin",
            operator: "Assert",
            arguments: [literal(false, span), literal(`the constant ${symbol.name.text} has no value`, span)],
            span,
          },
  });
  if (!ofPlusCal && lowering.entries.length > before) lowering.unassigned.push({ entry, symbol });
  return entry;
}

function table(override: Extract<Override, { kind: "value" }>, own: readonly Parameter[]): Expr {
  const { span } = override;
  const arms = [];
  for (const entry of override.cases) {
    if (entry.arguments === null) return literal(entry.value, span);
    const items = entry.arguments.flatMap((value, i): Expr[] => {
      const parameter = own[i];
      if (parameter === undefined) return [];
      return [
        {
          kind: "builtin",
          operator: "=",
          arguments: [{ kind: "local", id: parameter.id, name: parameter.name, span }, literal(value, span)],
          span,
        },
      ];
    });
    const [only] = items;
    const guard: Expr = items.length === 1 && only !== undefined ? only : { kind: "and", items, span };
    arms.push({ guard, value: literal(entry.value, span), span });
  }
  return { kind: "case", arms, other: null, span };
}

function literal(value: Value, span: Span): Expr {
  return { kind: "literal", value, span };
}

/** Returns the name of a symbol in the module that declares it. */
export function nameOf(symbol: ModuleSymbol): string {
  switch (symbol.kind) {
    case "builtin":
      return symbol.name;
    case "instanced":
      return nameOf(symbol.inner);
    default:
      return symbol.name.text;
  }
}
