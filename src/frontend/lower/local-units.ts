import type { Span } from "../../base/span.ts";
import type { ModuleNode } from "../syntax/tree.ts";
import type { ModuleScope } from "./module-scope.ts";
import { canonicalName } from "./operator-names.ts";

/** The part of the root module that a module which extends it does not see. */
export interface LocalUnits {
  /** The canonical names that are LOCAL or come from a LOCAL INSTANCE. */
  readonly names: ReadonlySet<string>;
  /** The LOCAL definitions and instances, with their RECURSIVE declarations, in the order of the text. */
  readonly spans: readonly Span[];
}

export function localUnits({ units }: ModuleNode, { entries }: ModuleScope): LocalUnits {
  const names = new Set([...entries].flatMap(([name, { local }]) => (local ? [name] : [])));
  const own = units.filter((unit) =>
    unit.kind === "recursive"
      ? unit.declarations.every(({ name }) => names.has(canonicalName(name.text)))
      : "local" in unit && unit.local,
  );
  return { names, spans: own.map(({ span }) => span) };
}
