import type { Config } from "../config/config.ts";
import { follow } from "./config-overrides.ts";
import type { Overridden } from "./lowered.ts";
import type { Entry, Lowering } from "./lowering.ts";
import { innermost } from "./symbol.ts";

/**
 * Lists the entries of the configuration, `Op = value` and `Op <- New`, that override a definition rather than a
 * CONSTANT. Each comes with the copies of that definition in instances, so that `ineffectiveOverrides` can warn if they
 * are still used. `named` has the root module's definitions by name.
 */
export function overriddenDefinitions(
  lowering: Lowering,
  config: Pick<Config, "constants" | "replacements"> | null,
  named: ReadonlyMap<string, Entry>,
): readonly Overridden[] {
  return [...(config?.constants ?? []), ...(config?.replacements ?? [])].flatMap((entry) => {
    const scope = entry.module === null ? lowering.root.scope : lowering.scopes.scopeOf(entry.module.text);
    const found = scope === null ? null : follow(scope, entry.name).symbol;
    const symbol = found === null ? null : innermost(found); // the declaration behind any INSTANCE
    if (symbol?.kind !== "definition") return [];
    // `I!Op <- X` is not meant for the Op of other instances
    const isMeant = ({ name }: Entry): boolean => !entry.name.text.includes("!") || name === entry.name.text;
    const originals = lowering.entriesOf(symbol).filter((copy) => copy.instance !== undefined && isMeant(copy));
    const replacement = "target" in entry ? (named.get(entry.target.text)?.id ?? null) : null;
    return [{ entry, module: symbol.home.name, replacement, originals: originals.map(({ id }) => id) }];
  });
}
