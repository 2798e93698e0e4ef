import { noSpan, type Span } from "../../base/span.ts";
import { type Diagnostic, hasErrors } from "../../core/diagnostic/index.ts";
import { checksOf } from "../../core/ir/checks-of.ts";
import type { Check, Definition, Expr, NamedExpr, Problem } from "../../core/ir/ir.ts";
import { levelOf } from "../lower/levels.ts";
import { missingConstants } from "../lower/missing-constants.ts";
import type { Lowered } from "../lower/lowered.ts";
import type { Name } from "../syntax/tree.ts";
import { configDiagnostic } from "./catalogue.ts";
import { checkAssignments } from "./check-assignments.ts";
import { type ClassifiedProperty, classifyProperty } from "./classify-property.ts";
import type { Config, Overrides } from "./config.ts";
import { withoutPrimes } from "./free-constants.ts";
import { nearest } from "../../base/nearest.ts";
import { nonBooleanKind } from "./non-boolean.ts";
import { splitSpecification } from "./split-specification.ts";
import { isTraceInvariant, withTraceInvariants } from "./trace-invariants.ts";
import { unprimeInit } from "./unprime-init.ts";

/** Init and Next, and the fairness that came with them. */
interface Behaviour {
  readonly init: Expr | null;
  readonly next: Expr | null;
  readonly fairness: readonly Expr[];
}

/** What the behaviour is for: whether there is something to check, and whether some of it depends on fairness. */
interface Wanted {
  readonly check: boolean;
  readonly fairly: boolean;
}

export interface Assembled {
  readonly problem: Problem | null;
  /** The name of the specification that Init and Next come from, if any. */
  readonly specification: string | null;
  readonly diagnostics: readonly Diagnostic[];
}

/** Builds what a run has to check from the lowered spec, its configuration (null: there is none) and the command line,
 *  which wins. Invariants and properties keep the order in which they are named. Reports E319 to E336, E390, W301 to
 *  W304, W308, W309 and N302 and N303; `problem` is null when there is an error among them. */
export function assemble(lowered: Lowered, config: Config | null, overrides: Overrides): Assembled {
  const assembler = new Assembler(lowered, config, overrides);
  const problem = assembler.assemble();
  const { specification, diagnostics } = assembler;
  return { problem: hasErrors(diagnostics) ? null : problem, specification, diagnostics };
}

class Assembler {
  readonly diagnostics: Diagnostic[] = [];
  specification: string | null = null;
  readonly #lowered: Lowered;
  readonly #config: Config | null;
  readonly #overrides: Overrides;

  constructor(lowered: Lowered, config: Config | null, overrides: Overrides) {
    this.#lowered = lowered;
    this.#config = config;
    this.#overrides = overrides;
  }

  assemble(): Problem {
    const config = this.#config;
    const [actionInvariants, stateInvariants, traceInvariants] = this.#invariantNames();
    const invariants = stateInvariants.flatMap((found) => this.#invariant(found));
    const properties = this.#named(
      "property",
      this.#overrides.properties?.map(this.#given) ?? config?.properties ?? [],
    ).map((found) => this.#property(found));
    const count = invariants.length + actionInvariants.length + traceInvariants.length + properties.length;
    const behaviour = this.#behaviour({
      check: count > 0,
      fairly:
        this.#overrides.prefersSpec === true ||
        properties.some(({ liveness, needsSpecification }) => liveness.length > 0 || needsSpecification),
    });
    const plain: Problem = {
      program: this.#lowered.program,
      ...behaviour,
      checks: [
        ...byWhatTheyAreAbout([
          ...invariants.map((found): Check => ({ ...found, role: "required", about: "state" })),
          ...actionInvariants.map((found): Check => ({ ...asNamedExpr(found), role: "required", about: "step" })),
          ...properties.flatMap((property) => property.checks),
        ]),
        ...this.#restrictions("constraint", config?.constraints ?? [], "state"),
        ...this.#restrictions("action constraint", config?.actionConstraints ?? [], "step"),
        ...byWhatTheyAreAbout(this.#possible()),
      ],
      liveness: properties.flatMap((property) => property.liveness),
      view: this.#optional("view", config?.view ?? null, 1),
      alias: this.#optional("alias", config?.alias ?? null, 2),
      symmetry: this.#optional("symmetry", config?.symmetry ?? null, 0),
      postcondition: this.#postcondition(),
      periodic: this.#periodic(),
      checkDeadlock: this.#overrides.checkDeadlock ?? config?.checkDeadlock ?? true,
    };
    const problem = withTraceInvariants(plain, traceInvariants);
    this.#checkStart(problem);
    if (problem.next !== null) this.diagnostics.push(...checkAssignments(problem.program, problem.next));
    if (this.#overrides.constantInit === undefined)
      this.diagnostics.push(...missingConstants(this.#lowered, formulasOf(problem)));
    else this.#checkConstantInit(this.#overrides.constantInit); // the constants without a value are what it speaks of
    return problem;
  }

  /** Action invariants, which only the command line can name, invariants of states, and those of traces, which the
   *  command line can name too. */
  #invariantNames(): readonly [readonly Named[], readonly Named[], readonly Definition[]] {
    const ofTraces =
      this.#overrides.traceInvariants === true
        ? (this.#overrides.invariants ?? [])
            .map((name) => this.#lowered.find(name))
            .filter((d) => d !== null && isTraceInvariant(d))
        : [];
    const given = this.#overrides.invariants
      ?.filter((name) => !ofTraces.some((d) => d?.name === name))
      .map(this.#given);
    const found = this.#named("invariant", given ?? this.#config?.invariants ?? []);
    const isAction = ({ definition }: Named): boolean =>
      (given !== undefined || this.#overrides.actionInvariants === true) &&
      definition.level === 2 &&
      !definition.isTheorem;
    return [found.filter(isAction), found.filter((one) => !isAction(one)), ofTraces.filter((d) => d !== null)];
  }

  #invariant({ name, definition }: Named): NamedExpr[] {
    if (definition.isTheorem) {
      this.diagnostics.push(configDiagnostic("E345", { name: name.text }, name.span, defined(definition)));
      return [];
    }
    const [found] = this.#ofLevel("invariant", { name, definition }, 1);
    if (found === undefined) return [];
    const { body } = definition;
    const kind = nonBooleanKind(this.#lowered.program, body);
    if (body.kind === "literal" && body.value === false && this.#overrides.invariants === undefined)
      this.diagnostics.push(
        configDiagnostic("E334", { role: "invariant", name: name.text }, name.span, defined(definition)),
      );
    else if (kind !== null) {
      this.diagnostics.push(
        configDiagnostic("E322", { role: "invariant", name: name.text, kind }, name.span, defined(definition)),
      );
      return [];
    } else if (levelOf(this.#lowered.program, found.expr) === 0)
      this.diagnostics.push(configDiagnostic("W303", { name: name.text }, name.span, defined(definition)));
    return [found];
  }

  #property({ name, definition }: Named): ClassifiedProperty {
    const { classified, diagnostics } = classifyProperty(
      this.#lowered.program,
      name.text,
      applied(definition, definition.span),
      this.#wholeSpecification(),
    );
    this.diagnostics.push(...diagnostics);
    if (definition.level <= 1 && !hasErrors(diagnostics))
      this.diagnostics.push(configDiagnostic("W302", { name: name.text }, name.span, defined(definition)));
    return classified;
  }

  /** The specification that `#behaviour` takes, with its fairness, if a property asks for that. */
  #wholeSpecification(): Definition | null {
    const config = this.#config;
    if ((this.#overrides.init ?? this.#overrides.next) !== undefined) return null;
    if (config?.specification != null) return this.#plain(config.specification.text);
    return (config?.init ?? config?.next) == null ? this.#plain("Spec") : null;
  }

  /** INIT and NEXT of the command line come before those of the configuration, and these before the spec's own Init,
   *  Next and Spec, which are looked for where there is something to `check`, or a variable. */
  #behaviour(wanted: Wanted): Behaviour {
    const { init, next } = this.#overrides;
    const base =
      init !== undefined && next !== undefined ? { init: null, next: null, fairness: [] } : this.#configured(wanted);
    const spec = this.#config?.specification;
    if (wanted.fairly && spec != null && (init ?? next) !== undefined)
      this.diagnostics.push(configDiagnostic("W338", { name: spec.text }, spec.span));
    return {
      init: init === undefined ? base.init : this.#action("initial predicate", this.#given(init), 1),
      next: next === undefined ? base.next : this.#action("next-state relation", this.#given(next), 2),
      // Fairness is about the specification's own behaviours; another start or another relation makes another
      // specification.
      fairness: init === undefined && next === undefined ? base.fairness : [],
    };
  }

  #configured(wanted: Wanted): Behaviour {
    const config = this.#config;
    if (config?.specification != null) return this.#specification("specification", config.specification);
    if (config?.init == null && config?.next == null) return this.#conventional(wanted);
    return {
      init: config.init === null ? null : this.#action("initial predicate", config.init, 1),
      next: config.next === null ? null : this.#action("next-state relation", config.next, 2),
      fairness: [],
    };
  }

  /** A spec whose configuration is silent: Init and Next, or Spec, by their customary names; Spec first where fairness
   *  matters, since only Spec has it. */
  #conventional({ check, fairly }: Wanted): Behaviour {
    const none = { init: null, next: null, fairness: [] };
    if (this.#lowered.program.variables.length === 0 && !check) return none;
    const init = this.#plain("Init");
    const next = this.#plain("Next");
    const spec = this.#plain("Spec");
    const isOverridden = this.#overrides.init !== undefined || this.#overrides.next !== undefined;
    if (
      (!fairly || spec === null || isOverridden) &&
      (init !== null || this.#overrides.init !== undefined) &&
      (next !== null || this.#overrides.next !== undefined)
    ) {
      const names = { init: this.#overrides.init ?? "Init", next: this.#overrides.next ?? "Next" };
      this.diagnostics.push(configDiagnostic("N302", names, (init ?? next)?.span ?? noSpan));
      return {
        init: init === null ? null : this.#action("initial predicate", { text: "Init", span: init.span }, 1),
        next: next === null ? null : this.#action("next-state relation", { text: "Next", span: next.span }, 2),
        fairness: [],
      };
    }
    if (spec === null || isOverridden) return none;
    this.diagnostics.push(configDiagnostic("N303", { name: "Spec" }, spec.span));
    return this.#specification("specification", { text: "Spec", span: spec.span });
  }

  #plain(name: string): Definition | null {
    const definition = this.#lowered.find(name);
    return definition !== null && definition.parameters.length === 0 ? definition : null;
  }

  #specification(role: string, name: Name): Behaviour {
    const none = { init: null, next: null, fairness: [] };
    const [found] = this.#named(role, [name]);
    if (found === undefined) return none;
    this.specification = name.text;
    const { definition } = found;
    const { specification, diagnostics } = splitSpecification(
      this.#lowered.program,
      name.text,
      applied(definition, definition.span),
      name.span,
    );
    this.diagnostics.push(...diagnostics);
    return specification;
  }

  #action(role: string, name: Name, level: 1 | 2): Expr | null {
    const [named] = this.#named(role, [name]);
    if (named === undefined) return null;
    const { program } = this.#lowered;
    if (level === 1 && named.definition.level === 2 && this.#overrides.primedInit === true) {
      const unprimed = unprimeInit(program, named.definition.body);
      if (levelOf(program, unprimed) <= 1) return unprimed;
    }
    return this.#ofLevel(role, named, level)[0]?.expr ?? null;
  }

  #optional(role: string, name: Name | null, level: 0 | 1 | 2): NamedExpr | null {
    const [found] = name === null ? [] : this.#named(role, [name]).flatMap((one) => this.#ofLevel(role, one, level));
    return found ?? null;
  }

  /** Refuses a predicate of --cinit that is about a step. */
  #checkConstantInit(name: string): void {
    const definition = this.#lowered.find(name);
    if (definition === null || definition.parameters.length > 0) return; // which the command line reports
    const { expr, definitions } = withoutPrimes(this.#lowered.program, applied(definition, definition.span));
    const level = levelOf({ definitions }, expr);
    if (level <= 1) return;
    const words = { role: "predicate of --cinit", name, level: beyondState(level) };
    this.diagnostics.push(configDiagnostic("E323", words, noSpan, defined(definition)));
  }

  /** All POSTCONDITIONs as one. */
  #postcondition(): NamedExpr | null {
    const found = this.#named("postcondition", this.#config?.postconditions ?? []);
    this.#notChecked("POSTCONDITION", found);
    const [first] = found;
    if (first === undefined) return null;
    const { span } = first.definition;
    const items = found.map(({ definition }) => applied(definition, definition.span));
    const expr: Expr = items.length === 1 ? applied(first.definition, span) : { kind: "and", items, span };
    return { name: found.map(({ name }) => name.text).join(", "), expr, span };
  }

  #restrictions(role: string, names: readonly Name[], about: "state" | "step"): readonly Check[] {
    return this.#named(role, names)
      .flatMap((found) => this.#ofLevel(role, found, about === "state" ? 1 : 2))
      .map((found) => ({ ...found, role: "restriction", about }));
  }

  #possible(): readonly Check[] {
    const found = this.#named("predicate of _POSSIBLE", this.#config?.possible ?? []);
    this.#notChecked("_POSSIBLE", found);
    const predicates = found.flatMap((one) => this.#ofLevel("predicate of _POSSIBLE", one, 2));
    const isOfStep = ({ expr }: NamedExpr): boolean => levelOf(this.#lowered.program, expr) === 2;
    return predicates.map((p) => ({ ...p, role: "possible", about: isOfStep(p) ? "step" : "state" }));
  }

  #periodic(): string | null {
    const found = this.#named("predicate of _PERIODIC", this.#config?.periodic == null ? [] : [this.#config.periodic]);
    this.#notChecked("_PERIODIC", found);
    return found[0]?.name.text ?? null;
  }

  #notChecked(section: string, found: readonly Named[]): void {
    if (this.#overrides.checks?.includes(section) === true) return;
    for (const { name } of found)
      this.diagnostics.push(configDiagnostic("W304", { section, name: name.text }, name.span));
  }

  /** Says with a message when there is no start or no step although there is something to check. */
  #checkStart(problem: Problem): void {
    if (this.diagnostics.some((found) => found.severity === "error")) return;
    const count = checksOf(problem, "required").length + problem.liveness.length;
    const unread = (this.#config?.file ?? "") === ""; // of constants of the command line alone
    const place: Span =
      this.#config === null || unread
        ? (this.#lowered.program.variables[0]?.span ?? noSpan)
        : { file: this.#config.file, start: 0, end: 0 };
    if (problem.init === null) {
      if (count + this.#lowered.program.variables.length > 0)
        this.diagnostics.push(configDiagnostic("E332", {}, place));
    } else if (problem.next === null) this.diagnostics.push(configDiagnostic("E333", {}, place));
  }

  /** What the command line gives: a name, which has no place, or an expression. */
  readonly #given = (text: string): Name => {
    const definition = this.#lowered.find(text);
    return { text, span: definition !== null && isExpression(definition) ? definition.span : noSpan };
  };

  /** The definitions that the names stand for; unknown names (E320) and operators with parameters (E321) are reported
   *  and left out. */
  #named(role: string, names: readonly Name[]): readonly Named[] {
    return names.flatMap((name): Named[] => {
      const definition = this.#lowered.find(name.text);
      if (definition === null) {
        const variable = this.#lowered.program.variables.find((one) => one.name === name.text);
        if (variable !== undefined)
          this.diagnostics.push(
            configDiagnostic("E319", { role, name: name.text }, name.span, [
              { message: `'${name.text}' is declared here`, span: variable.span },
            ]),
          );
        else
          this.diagnostics.push(
            configDiagnostic(
              "E320",
              { role, name: name.text, near: nearest(name.text, this.#lowered.names).slice(0, 2) },
              name.span,
            ),
          );
        return [];
      }
      if (definition.parameters.length === 0) return [{ name, definition }];
      this.diagnostics.push(
        configDiagnostic(
          "E321",
          { role, name: name.text, count: definition.parameters.length },
          name.span,
          defined(definition),
        ),
      );
      return [];
    });
  }

  #ofLevel(role: string, { name, definition }: Named, most: 0 | 1 | 2): NamedExpr[] {
    const expr = applied(definition, name.span.file === "" ? definition.span : name.span);
    const level = levelOf(this.#lowered.program, expr);
    if (level <= most) return [asNamedExpr({ name, definition })];
    const words = { role, name: name.text };
    const diagnostic =
      most === 0
        ? configDiagnostic("E336", { name: `${role} '${name.text}'` }, name.span, defined(definition))
        : most === 2
          ? configDiagnostic("E324", words, name.span, defined(definition))
          : configDiagnostic("E323", { ...words, level: beyondState(level) }, name.span, defined(definition));
    this.diagnostics.push(diagnostic);
    return [];
  }
}

const beyondState = (level: number): string => (level === 2 ? "an action" : "a temporal formula");

/** States first, then steps, then initial states; otherwise in the order given. */
function byWhatTheyAreAbout(checks: readonly Check[]): readonly Check[] {
  return (["state", "step", "initial state"] as const).flatMap((about) => checks.filter((c) => c.about === about));
}

/** Every formula that a run may evaluate. */
export function formulasOf(problem: Problem): readonly Expr[] {
  const { program, init, next, checks, liveness, fairness, view, alias, symmetry, postcondition } = problem;
  const named = [...program.assumptions, ...checks, ...liveness, view, alias, symmetry, postcondition];
  return [init, next, ...fairness, ...named.map((formula) => formula?.expr ?? null)].filter((e) => e !== null);
}

interface Named {
  readonly name: Name;
  readonly definition: Definition;
}

function applied(definition: Definition, span: Span): Expr {
  return { kind: "apply", definition: definition.id, arguments: [], span };
}

function asNamedExpr({ name, definition }: Named): NamedExpr {
  return { name: name.text, expr: applied(definition, definition.span), span: definition.span };
}

function defined(definition: Definition): NonNullable<Diagnostic["related"]> {
  if (isExpression(definition)) return []; // the finding itself is there
  return [{ message: `'${definition.name}' is defined here`, span: definition.span }];
}

/** Whether it stands for an expression of the command line. */
function isExpression({ span }: Definition): boolean {
  return span.file.startsWith("--");
}
