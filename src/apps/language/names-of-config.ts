import { parseConfig } from "../../frontend/config/parse-config.ts";
import { exported, lookup, type ModuleScope } from "../../frontend/lower/module-scope.ts";
import { canonicalName } from "../../frontend/lower/operator-names.ts";
import { innermost, type ModuleSymbol } from "../../frontend/lower/symbol.ts";
import type { Name } from "../../frontend/syntax/tree.ts";
import type { Occurrence } from "./occurrence.ts";

/** Returns the names in a configuration that resolve to a symbol of its module. */
export function namesOfConfig(text: string, path: string, scope: ModuleScope): readonly Occurrence[] {
  const { config } = parseConfig(text, path);
  const { constants, replacements, init, next, specification, symmetry, view, alias, periodic } = config;
  const names = [
    ...constants.map(({ name }) => name),
    ...replacements.flatMap(({ name, target }) => [name, target]),
    ...[init, next, specification, symmetry, view, alias, periodic].filter((name) => name !== null),
    ...[config.invariants, config.properties, config.constraints, config.actionConstraints].flat(),
    ...[config.postconditions, config.possible].flat(),
  ];
  return names.flatMap((name) => {
    const occurrence = occurrenceOf(name, scope);
    return occurrence === null ? [] : [occurrence];
  });
}

/** Resolves a name. For a path such as `I!J!Op`, returns the occurrence of its last component. */
function occurrenceOf({ text, span }: Name, scope: ModuleScope): Occurrence | null {
  const components = text.split("!");
  const symbol = resolvePath(components, scope);
  if (symbol === null) return null;
  const name = components.at(-1) ?? "";
  const lastSpan = { ...span, start: span.end - name.length };
  return { name, span: lastSpan, meaning: { kind: "symbol", symbol }, declares: false };
}

/** Looks up the first component in `scope`, and each later one among the exports of the instance before it. */
function resolvePath([first, ...rest]: readonly string[], scope: ModuleScope): ModuleSymbol | null {
  const found = lookup(scope, canonicalName(first), Number.MAX_SAFE_INTEGER);
  let symbol: ModuleSymbol | null = found && innermost(found.symbol);
  for (const component of rest) {
    if (symbol?.kind !== "instance") return null;
    const member: ModuleSymbol | null = exported(symbol.site.target, canonicalName(component));
    symbol = member && innermost(member);
  }
  return symbol;
}
