import type { Scopes } from "../../frontend/lower/build-scope.ts";
import { exported, lookup, lookupModule, type ModuleScope } from "../../frontend/lower/module-scope.ts";
import { canonicalName, languageConstants, languageOperators } from "../../frontend/lower/operator-names.ts";
import { innermost } from "../../frontend/lower/symbol.ts";
import type { ModuleNode, Name, OperatorDeclaration, PathStep } from "../../frontend/syntax/tree.ts";
import { declarationOf, type Local, type Meaning, type Occurrence } from "./occurrence.ts";

/** The locals in scope, innermost first. */
export type Locals = { readonly local: Local; readonly outer: Locals } | null;

/** A lookup position that also finds later definitions, so an editor can navigate to a name that is defined too
 *  late. */
const anywhere = Number.MAX_SAFE_INTEGER;

/** Resolves the names of one module and collects them in `found`. The functions in `names-of-*.ts` walk the syntax
 *  tree, and call the method that fits the position of each name. */
export class Names {
  readonly found: Occurrence[];
  readonly scope: ModuleScope;
  readonly #scopes: Scopes;
  readonly #modules: ReadonlyMap<string, ModuleNode>;

  constructor(scopes: Scopes, modules: ReadonlyMap<string, ModuleNode>, scope: ModuleScope, found: Occurrence[] = []) {
    this.found = found;
    this.#scopes = scopes;
    this.#modules = modules;
    this.scope = scope;
  }

  /** Returns a collector for a nested module, which adds to the same `found`. */
  nested(scope: ModuleScope): Names {
    return new Names(this.#scopes, this.#modules, scope, this.found);
  }

  /** Records an occurrence, unless the name is unresolved. */
  add({ text: name, span }: Name, meaning: Meaning | null): void {
    if (meaning === null) return;
    const declaration = declarationOf(meaning);
    const declares = declaration?.file === span.file && declaration.start === span.start;
    this.found.push({ name, span, meaning, declares });
  }

  /** Records a name that the module itself declares or defines. */
  declared(name: Name): void {
    this.add(name, this.#symbol(this.scope, name.text));
  }

  /** Records a name that is bound without a definition, and returns `locals` extended with it. */
  local(name: Name, role: Local["role"], locals: Locals): Locals {
    return this.bind({ kind: "local", role, name, span: name.span, target: null }, locals);
  }

  /** Records the declaration of a local, and returns `locals` extended with it. */
  bind(local: Local, locals: Locals): Locals {
    this.add(local.name, local);
    return { local, outer: locals };
  }

  /** Records the parameters of a definition, and returns `locals` extended with them. */
  parameters(declarations: readonly OperatorDeclaration[], locals: Locals): Locals {
    return declarations.reduce((inner, { name }) => this.local(name, "parameter", inner), locals);
  }

  /** Records a module name after EXTENDS or INSTANCE, and returns the scope of that module. */
  module(name: Name): ModuleScope | null {
    const nested = lookupModule(this.scope, name.text, anywhere);
    const scope = nested?.module.scope ?? this.#scopes.scopeOf(name.text);
    const node = nested?.module.node ?? this.#modules.get(name.text) ?? null;
    if (scope !== null) this.add(name, { kind: "module", name: name.text, node });
    return scope;
  }

  /** Records the left side of `x <- e` in an INSTANCE of `target`. */
  substituted(name: Name, target: ModuleScope | null): void {
    if (target !== null) this.add(name, this.#symbol(target, name.text));
  }

  /** Records the components of `I!J!Op`, stopping before any subexpression selector. */
  path(steps: readonly PathStep[], locals: Locals): void {
    let target: ModuleScope | null = null;
    for (const [i, { name }] of steps.entries()) {
      const meaning: Meaning | null = i === 0 ? this.#meaning(name.text, locals) : this.#exported(target, name.text);
      this.add(name, meaning);
      target = targetOf(meaning);
      if (target === null) return;
    }
  }

  /** Records a prefix, infix or postfix operator. */
  operator(name: Name, locals: Locals): void {
    this.add(name, this.#meaning(name.text, locals));
  }

  /** Resolves a name among the locals, then among the operators of the language, and then in the module. */
  #meaning(text: string, locals: Locals): Meaning | null {
    const key = canonicalName(text);
    for (let here = locals; here !== null; here = here.outer)
      if (canonicalName(here.local.name.text) === key) return here.local;
    if (languageOperators.has(key) || languageConstants.has(key)) return { kind: "language", name: key };
    return this.#symbol(this.scope, text);
  }

  #symbol(scope: ModuleScope, text: string): Meaning | null {
    const found = lookup(scope, canonicalName(text), anywhere);
    return found === null ? null : { kind: "symbol", symbol: innermost(found.symbol) };
  }

  #exported(scope: ModuleScope | null, text: string): Meaning | null {
    const symbol = scope === null ? null : exported(scope, canonicalName(text));
    return symbol === null ? null : { kind: "symbol", symbol: innermost(symbol) };
  }
}

/** The module whose names follow `I!`. */
function targetOf(meaning: Meaning | null): ModuleScope | null {
  if (meaning?.kind === "local") return meaning.target;
  return meaning?.kind === "symbol" && meaning.symbol.kind === "instance" ? meaning.symbol.site.target : null;
}
