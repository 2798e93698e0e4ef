// Builds one flat module from Quint's modules. Quint's own flattening is not used, because it merges declarations that
// have the same name and drops assumptions. Here a declaration is identified by its id and its instance. The copies keep
// the ids of their nodes, and so their types and locations.
import { noSpan } from "../../base/span.ts";
import type { Diagnostic } from "../../core/diagnostic/index.ts";
import { quintDiagnostic, Rejection } from "./catalogue.ts";
import { confusedInstances, type InstanceUse } from "./confused-instances.ts";
import { type Binding, type InstanceSite, type ModuleScope, moduleScopes, sourceOf } from "./module-scopes.ts";
import { bodyOf, type Declaration, declarationsOf, type Definition, importsOf, lastSegment, noId } from "./quint-ir.ts";
import type { Named, QuintExpr, QuintModule, QuintOutput } from "./quint-ir.ts";
import type { SourceLocations } from "./source-places.ts";

/** The main module, or an instance within another. It has its own copy of each module that it imports. */
interface Instance {
  /** Precedes the names of its declarations: `main::A::`. */
  readonly prefix: string;
  /** The value of each constant that it or an enclosing instance sets, by the id of the constant. */
  readonly constants: ReadonlyMap<number, Override>;
  readonly children: Map<number, Instance>;
  /** The flat name of each declaration that is copied, by its id. */
  readonly names: Map<number, string>;
}

/** The scope in which an expression is written. */
interface Site {
  readonly module: QuintModule;
  readonly instance: Instance;
}

/** `N = e` in an instance declaration, as a definition of the instance `owner`. */
interface Override {
  readonly definition: Definition;
  readonly site: Site;
  readonly owner: Instance;
}

/** Copies the declarations that the formulas of a run reach. The flat names are distinct, and no bound name hides one. */
export class Instantiation {
  readonly #output: QuintOutput;
  readonly #places: SourceLocations;
  readonly #scopeOf: (module: QuintModule) => ModuleScope;
  readonly #main: Site;
  readonly #copies: Declaration[] = [];
  readonly #taken = new Set<string>();
  readonly #uses: InstanceUse[] = [];

  constructor(output: QuintOutput, main: QuintModule, places: SourceLocations) {
    this.#output = output;
    this.#places = places;
    this.#scopeOf = moduleScopes(output.modules);
    this.#main = {
      module: main,
      instance: { prefix: "", constants: new Map(), children: new Map(), names: new Map() },
    };
  }

  /** Returns the declaration that a name has in the main module. */
  declarationOf(name: string): Declaration | undefined {
    return this.#scopeOf(this.#main.module).get(name)?.declaration;
  }

  /** Returns the names of the definitions of a kind that the main module sees without a prefix, which Quint selects by
   *  default. */
  declared(qualifier: "invariant" | "observation"): readonly string[] {
    return [...this.#scopeOf(this.#main.module)].flatMap(([name, { declaration }]) =>
      declaration.kind === "def" && declaration.qualifier === qualifier && !name.includes("::") ? name : [],
    );
  }

  /** Returns an expression of the main module with flat names. Rejects a name that it cannot resolve with E291. */
  formula(e: QuintExpr): QuintExpr {
    return this.#copy(e, this.#main, new Map());
  }

  /** Returns W289 for the formulas so far. Call it before `finish`, since the simulator evaluates no assumption. */
  differences(): readonly Diagnostic[] {
    const { spans } = this.#places;
    return confusedInstances(this.#uses, this.#copies).map(({ name: { id, name }, site }) =>
      quintDiagnostic("W289", { name: lastSegment(name) }, spans.get(id) ?? spans.get(site) ?? noSpan),
    );
  }

  /** Returns the flat module: the declarations that the formulas have reached, and the assumptions of the main module
   *  and of all modules that it imports, once for each instance, unless `assumptions` selects fewer. */
  finish(assumptions: "all" | "main" = "all"): QuintModule {
    const visited = new Map<Instance, Set<QuintModule>>();
    const visit = (site: Site): void => {
      const { module, instance } = site;
      const seen = visited.get(instance) ?? new Set();
      if (seen.has(module)) return;
      visited.set(instance, seen.add(module));
      for (const item of declarationsOf(module))
        if (item.kind === "assume" && (assumptions === "all" || site === this.#main))
          this.#copies.push({ ...item, assumption: this.#copy(item.assumption, site, new Map()) });
      for (const declaration of importsOf(module)) {
        const { proto, route } = sourceOf(declaration, module, this.#output.modules);
        if (proto !== undefined) visit({ module: proto, instance: this.#follow(route, instance) });
      }
    };
    visit(this.#main);
    // variables are shown in the order of their declarations, and the main module's come first
    const rank = new Map([...visited.keys()].map((instance, i) => [instance, i]));
    const instanceOf = new Map([...rank].flatMap(([{ names }, i]) => [...names.values()].map((name) => [name, i])));
    const order = (a: Declaration, b: Declaration): number =>
      (instanceOf.get(a.name) ?? 0) - (instanceOf.get(b.name) ?? 0) || a.id - b.id;
    const isAssumption = ({ kind }: Declaration): boolean => kind === "assume";
    const declarations = this.#copies.filter((item) => !isAssumption(item)).sort(order);
    return { ...this.#main.module, declarations: [...declarations, ...this.#copies.filter(isAssumption)] };
  }

  /** `locals` has the new name of each bound name. It ends with the id of its binder, so that it hides no flat name. */
  #copy(e: QuintExpr, site: Site, locals: ReadonlyMap<string, string>): QuintExpr {
    const renamed = <T extends Named>(binder: T): T => ({ ...binder, name: `${binder.name}#${binder.id}` });
    const within = (binders: readonly Named[]): ReadonlyMap<string, string> =>
      new Map([...locals, ...binders.map((binder) => [binder.name, renamed(binder).name] as const)]);
    switch (e.kind) {
      case "name":
        return { ...e, name: locals.get(e.name) ?? this.#resolve(e.name, e.id, site) };
      case "app": {
        const opcode = locals.get(e.opcode) ?? this.#resolve(e.opcode, e.id, site);
        return { ...e, opcode, args: e.args.map((item) => this.#copy(item, site, locals)) };
      }
      case "lambda":
        return { ...e, params: e.params.map(renamed), expr: this.#copy(e.expr, site, within(e.params)) };
      case "let": {
        const opdef = { ...renamed(e.opdef), expr: this.#copy(e.opdef.expr, site, locals) };
        return { ...e, opdef, expr: this.#copy(e.expr, site, within([e.opdef])) };
      }
      default:
        return e;
    }
  }

  /** Returns the flat name for a name that is not bound; a built-in name is unchanged. */
  #resolve(name: string, id: number, { module, instance }: Site): string {
    const binding = this.#scopeOf(module).get(name);
    if (id !== noId && binding?.declaration.id !== this.#output.table?.[id]?.id)
      throw new Rejection(quintDiagnostic("E291", { name }, this.#places.spans.get(id) ?? noSpan));
    if (binding === undefined) return name;
    const { route, via } = binding;
    const flat = { id, kind: "name", name: this.#flatName(binding, this.#follow(route, instance)) } as const;
    for (const [i, { declaration }] of route.entries()) {
      const { prefix } = this.#follow(route.slice(0, i + 1), instance);
      this.#uses.push({ name: flat, site: declaration.id, prefix, isDirect: declaration === via });
    }
    return flat.name;
  }

  #flatName({ declaration, module }: Binding, instance: Instance): string {
    if (declaration.kind !== "const") return this.#declare(declaration, { module, instance }, instance);
    const override = instance.constants.get(declaration.id);
    // a constant that no instance sets is one constant of the model
    return override === undefined
      ? this.#declare(declaration, { module, instance }, this.#main.instance)
      : this.#declare(override.definition, override.site, override.owner);
  }

  /** Copies a declaration into `owner` on its first use, and returns its flat name. */
  #declare(declaration: Declaration, site: Site, owner: Instance): string {
    const known = owner.names.get(declaration.id);
    if (known !== undefined) return known;
    // a plain name belongs to the declaration that it means in the main module
    const visible = owner.prefix === "" ? this.declarationOf(declaration.name) : undefined;
    const isFree = (name: string): boolean =>
      !this.#taken.has(name) && (name !== declaration.name || (visible ?? declaration) === declaration);
    let name = owner.prefix + declaration.name;
    for (let qualifier = ""; !isFree(name); name = owner.prefix + qualifier + declaration.name)
      qualifier += `${site.module.name}::`;
    this.#taken.add(name);
    owner.names.set(declaration.id, name);
    const { id } = declaration;
    const body = bodyOf(declaration);
    const qualifier = declaration.kind === "def" ? declaration.qualifier : "val";
    this.#copies.push(
      body === null
        ? { ...declaration, name }
        : { kind: "def", id, name, qualifier, expr: this.#copy(body, site, new Map()) },
    );
    return name;
  }

  #follow(route: readonly InstanceSite[], from: Instance): Instance {
    return route.reduce((parent, site) => parent.children.get(site.declaration.id) ?? this.#create(site, parent), from);
  }

  #create({ host, declaration }: InstanceSite, parent: Instance): Instance {
    const prefix = `${parent.prefix}${host.name}::${declaration.qualifiedName ?? declaration.protoName}::`;
    const constants = new Map(parent.constants);
    const owner: Instance = { prefix, constants, children: new Map(), names: new Map() };
    for (const [{ id, name }, expr] of declaration.overrides ?? []) {
      const constant = this.#output.table?.[id]?.id;
      if (constant === undefined)
        throw new Rejection(quintDiagnostic("E291", { name }, this.#places.spans.get(id) ?? noSpan));
      const definition = { kind: "def", id, name, qualifier: "override", expr } as const;
      constants.set(constant, { definition, site: { module: host, instance: parent }, owner });
    }
    parent.children.set(declaration.id, owner);
    return owner;
  }
}
