import type { Span } from "../../base/span.ts";
import type { Config } from "../../frontend/config/config.ts";
import { claimed } from "../../frontend/lower/always-true.ts";
import { load } from "../../frontend/module/load.ts";
import { findModel } from "../../frontend/model/find-model.ts";
import { readConfigFile } from "../../frontend/model/read-config.ts";
import { lookup } from "../../frontend/lower/module-scope.ts";
import type { Environment, View } from "./view.ts";
import { symbolSpan } from "../../frontend/lower/symbol.ts";

/** An invariant, property or theorem that can be checked on a model. An editor shows a code lens above each. */
export interface Claim {
  readonly kind: "invariant" | "property" | "theorem";
  readonly name: string;
  /** The span of the name in its definition, or of the whole theorem. */
  readonly span: Span;
}

/** Returns the claims of this file in source order: the invariants and properties that it defines and that the
 *  configuration next to it names, and the invariants that its theorems state. Empty without a configuration. */
export function claimsOf(view: View, environment: Environment): readonly Claim[] {
  const config = configOf(view.path, environment);
  if (config === null) return [];
  const scope = view.scopes.rootScope();
  const definedClaims = (kind: Claim["kind"], names: readonly { readonly text: string }[]): readonly Claim[] =>
    names.flatMap(({ text: name }) => {
      const found = lookup(scope, name, Number.MAX_SAFE_INTEGER);
      const span = found === null ? null : symbolSpan(found.symbol);
      return span?.file === view.path ? [{ kind, name, span }] : [];
    });
  const theorems = view.loaded.root.units.flatMap((unit): readonly Claim[] =>
    unit.kind === "theorem"
      ? claimed(unit.statement.goal).map((name) => ({ kind: "theorem", name, span: unit.span }))
      : [],
  );
  return [
    ...definedClaims("invariant", config.invariants),
    ...definedClaims("property", config.properties),
    ...theorems.filter(({ span }) => span.file === view.path),
  ].sort((a, b) => a.span.start - b.span.start);
}

/** The configuration next to a spec; null if there is none. */
export function configOf(path: string, { host }: Environment): Config | null {
  return readConfigFile(findModel(path, null, host).config, host).config;
}

/** Returns the modules and the configuration of a file's model, by path. A result is stale once one of them changes. */
export function modelTexts(path: string, { host, libraries, parse }: Environment): ReadonlyMap<string, string> {
  const { spec, config } = findModel(path, null, host);
  const { sources } = load(spec, host, { libraryPaths: libraries, parse });
  const text = config === null ? null : host.read(config);
  return config === null || text === null ? sources : new Map([...sources, [config, text]]);
}
