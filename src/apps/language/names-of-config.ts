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
  const steps = text.split("!");
  let symbol: ModuleSymbol | null = null;
  let current: ModuleScope | null = scope;
  for (const [i, step] of steps.entries()) {
    if (current === null) return null;
    const key = canonicalName(step);
    const found: ModuleSymbol | null =
      i === 0 ? (lookup(current, key, Number.MAX_SAFE_INTEGER)?.symbol ?? null) : exported(current, key);
    symbol = found && innermost(found);
    current = symbol?.kind === "instance" ? symbol.site.target : null;
  }
  const last = steps.at(-1) ?? "";
  return symbol === null
    ? null
    : {
        name: last,
        span: { ...span, start: span.end - last.length },
        meaning: { kind: "symbol", symbol },
        declares: false,
      };
}
