import type { Span } from "../../base/span.ts";
import type { Value } from "../../core/value/value.ts";
import type { InstanceContext } from "./context.ts";
import { isClosed } from "./module-scope.ts";
import type { InstanceSite, ModuleSymbol } from "./symbol.ts";

/** What the config puts in place of a constant or definition: one value (`arguments` null), a table of values, or
 *  another operator of the root module. `everywhere` says that it was given for a module, `[M]`, and wins over what an
 *  INSTANCE substitutes; `path` has the instances I and J where it was given for `I!J!Op`. */
export type Override =
  | {
      readonly kind: "value";
      readonly cases: readonly { readonly arguments: readonly Value[] | null; readonly value: Value }[];
      /** Written with `<-`, as in `Action <- FALSE`. */
      readonly isReplacement?: true;
      readonly everywhere: boolean;
      readonly path: readonly InstanceSite[];
      readonly span: Span;
    }
  | {
      readonly kind: "redirect";
      readonly target: ModuleSymbol;
      readonly everywhere: boolean;
      readonly path: readonly InstanceSite[];
      readonly span: Span;
    };

/** The overrides of one config, by symbol. */
export class ConstantOverrides {
  readonly #bySymbol = new Map<ModuleSymbol, readonly Override[]>();

  /** Where several overrides apply, TLC's precedence holds: one without `[M]` first, then `<-` before `=`. */
  set(symbol: ModuleSymbol, override: Override): void {
    const rank = (one: Override): number =>
      (one.everywhere ? 2 : 0) + (one.kind === "value" && one.isReplacement !== true ? 1 : 0);
    const all = [...(this.#bySymbol.get(symbol) ?? []), override].sort((a, b) => rank(a) - rank(b));
    this.#bySymbol.set(symbol, all);
  }

  /** The override of a symbol as it is used in `context`, or null. As in TLC, `I!Op` is another definition than the
   *  `Op` whose text it shares, unless the module of I depends on nothing: what replaces one does not replace the other
   *  (`byPath`: it was reached as `I!Op`). What is given for a module replaces both. */
  get(symbol: ModuleSymbol, context: InstanceContext, byPath = false): Override | null {
    const applies = ({ everywhere, path }: Override): boolean => {
      if (everywhere) return true;
      if (symbol.kind === "constant" || symbol.kind === "variable")
        return context.instance?.site.substitutions.has(symbol) !== true;
      if (symbol.kind === "builtin" || isClosed("site" in symbol ? symbol.site.home : symbol.home)) return true;
      if (symbol.kind === "definition" && path.length > 0 !== byPath) return false;
      return path.every((site) => isWithin(context, site));
    };
    return this.#bySymbol.get(symbol)?.find(applies) ?? null;
  }
}

function isWithin({ instance }: InstanceContext, site: InstanceSite): boolean {
  return instance !== null && (instance.site === site || isWithin(instance.frame.context, site));
}
