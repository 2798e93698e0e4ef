import { bind, call, conditional, junction, literal, local, variable } from "../../../core/ir/build.ts";
import { checksOf } from "../../../core/ir/checks-of.ts";
import { freeLocals } from "../../../core/ir/free-locals.ts";
import type { Binding, Expr, LocalId, NamedExpr, Problem } from "../../../core/ir/ir.ts";
import { reaches } from "../../../core/ir/reaches.ts";
import type { Evaluator } from "../../../semantics/evaluator/index.ts";
import { alternativesOf, conditionsOf, type Strong } from "../../../semantics/temporal/conditions.ts";
import { atomsOf, type Formula } from "../../../semantics/temporal/formula.ts";
import { mayNeedStuttering } from "../../../semantics/temporal/needs-stuttering.ts";
import { Translator } from "../../../semantics/temporal/translate.ts";
import { formulasOf } from "../../../frontend/config/assemble.ts";
import { levelOf } from "../../../frontend/lower/levels.ts";
import { conjunctsOf, type Quantified } from "./conjuncts.ts";
import { type CycleConditions, predicatesOf, unevaluatedConditions, unevaluatedFairness } from "./unevaluated.ts";
import { type Violation, violationOf } from "./violation.ts";
import {
  type Condition,
  type Flag,
  monitorInit,
  monitorNext,
  type MonitorParts,
  noReturn,
} from "./monitor-formulas.ts";
import { ProgramExtension } from "./program-extension.ts";

/**
 * The liveness-to-safety reduction (Biere, Artho, Schuppan, FMICS'02): the spec with extra variables that save one
 * state and record what has happened since. A fair behaviour violates the property if it returns to that state, and
 * everything that fairness and the violation require has happened on the way. `lassoOf` converts a counterexample back.
 */
export interface Monitor {
  /** Its program extends that of the spec, and defines its Init, Next and invariants. If these hold, so does the
   *  property. */
  readonly problem: Problem;
  readonly parts: MonitorParts;
  /** False: the invariant may be violated although the property holds. */
  readonly isExact: boolean;
}

/** Thrown if no monitor can be built for a property. The message gives the reason, worded as the end of a sentence. */
export class NoMonitor extends Error {}

/**
 * Returns the monitors for one property: one for each way to violate one of its conjuncts, and then those that only
 * evaluate conditions (see `unevaluated.ts`). All of them have to be proved. Their new names avoid those in `taken`.
 * Throws NoMonitor, NotCheckable and EvaluationError.
 *
 * Soundness requires that every fair behaviour that violates the property leads some monitor to a state that violates
 * its invariant. So fairness and the negated property may be weakened (`isExact`), but never strengthened. The caller
 * ensures that the certificate confines each variable to a finite set: otherwise a violation need not be a lasso.
 */
export function monitorsOf(
  problem: Problem,
  property: NamedExpr,
  taken: readonly string[],
  evaluator: Evaluator,
): readonly Monitor[] {
  // a monitor takes stuttering steps, which are allowed whatever the constraint says
  if (checksOf(problem, "restriction", "step").length > 0) throw new NoMonitor("there is an ACTION_CONSTRAINT");
  const { program } = problem;
  const fairness = problem.fairness.flatMap((f) => conjunctsOf(program, f, evaluator));
  const builder = (translator: Translator): MonitorBuilder =>
    new MonitorBuilder(problem, new ProgramExtension(program, formulasOf(problem), taken, property.span), translator);
  const [monitors, evaluating]: Monitor[][] = [[], []];
  for (const { bindings, expr } of conjunctsOf(program, property.expr, evaluator)) {
    const translator = new Translator(program, evaluator);
    const negation = translator.translate(expr, false);
    const alternatives = alternativesOf(negation, translator.table);
    if (alternatives === null) throw new NoMonitor("it expands to too many disjuncts");
    const built = alternatives.map((one) => builder(translator).build(violationOf(one), bindings, fairness));
    // `lassoOf` drops the stuttering steps
    monitors.push(
      ...(mayNeedStuttering(negation, translator.atoms) ? built.map((one) => ({ ...one, isExact: false })) : built),
    );
    const skipped = alternatives.flatMap((one) => unevaluatedConditions(one, translator.table));
    if (skipped.length > 0) evaluating.push(builder(translator).buildEvaluating(skipped, bindings, []));
  }
  const skipped = unevaluatedFairness(problem, fairness, evaluator);
  if (skipped.length > 0) evaluating.push(builder(new Translator(program, evaluator)).buildEvaluating([], [], skipped));
  return [...monitors, ...evaluating];
}

/** The expressions that stand for the free variables of a formula. */
type Arguments = ReadonlyMap<LocalId, Expr>;

/** Whether an expression evaluates a part in a state outside the behaviour, as ENABLED and action composition do. */
const hasOtherState = reaches((e) => e.kind === "enabled" || (e.kind === "builtin" && e.operator === "\\cdot"));

/** Builds one monitor, by adding its variables and definitions to the program. */
class MonitorBuilder {
  readonly #problem: Problem;
  readonly #extension: ProgramExtension;
  readonly #translator: Translator;
  readonly #conditions: Condition[] = [];
  readonly #persistent: Expr[] = [];
  #isExact = true;
  #onlyEvaluates = false;

  constructor(problem: Problem, extension: ProgramExtension, translator: Translator) {
    this.#problem = problem;
    this.#extension = extension;
    this.#translator = translator;
  }

  build(violation: Violation, bindings: readonly Binding[], fairness: readonly Quantified[]): Monitor {
    const { init, next } = this.#problem;
    if (init === null || next === null) throw new NoMonitor("there is no next-state relation");
    const extension = this.#extension;
    const parts = this.#parts(violation, bindings, fairness);
    const specInit = this.#define("InitOfSpec", init);
    const specNext = this.#define("NextOfSpec", next);
    const monitored = {
      init: extension.define("WatchedInit", 1, monitorInit(parts, specInit)),
      next: extension.define("WatchedNext", 2, monitorNext(parts, specNext)),
    };
    const goal = extension.invariant("NoReturn", noReturn(parts));
    const problem: Problem = {
      ...monitored,
      program: extension.program(),
      checks: [goal, ...checksOf(this.#problem, "restriction")],
      liveness: [],
      fairness: [],
      view: null,
      alias: null,
      symmetry: null,
      postcondition: null,
      periodic: null,
      checkDeadlock: false,
    };
    return { problem, parts, isExact: this.#isExact && violation.omitted.length === 0 };
  }

  /** Builds a monitor that evaluates these conditions in each step, and never saves a state. Its proof shows only that
   *  they have a value. */
  buildEvaluating(
    recurring: readonly Formula[],
    bindings: readonly Binding[],
    fairness: readonly Quantified[],
  ): Monitor {
    this.#onlyEvaluates = true;
    const rest = this.#translator.table.true;
    return this.build(violationOf({ recurring, persistent: [], strong: [], rest }), bindings, fairness);
  }

  /** Declares the monitor's variables. Each `\A` around the property becomes one that guesses the violating value. */
  #parts(violation: Violation, bindings: readonly Binding[], fairness: readonly Quantified[]): MonitorParts {
    const extension = this.#extension;
    const { first, moment } = violation;
    if (first.flatMap(atomsOf).some((atom) => this.#translator.atoms[atom].ofStep))
      throw new NoMonitor("it has an action outside a temporal operator");
    const chosen = bindings.map((b) => ({
      variable: extension.variable(`some_${b.variable.name}`),
      set: this.#define("Domain", b.set),
    }));
    const substitution = new Map(bindings.map((b, i) => [b.variable.id, chosen[i].variable]));
    const { table } = this.#translator;
    const predicates = (preferredName: string, formulas: readonly Formula[]): readonly Expr[] =>
      formulas.length === 0 ? [] : [this.#predicate(preferredName, table.and(formulas), substitution)];
    const flag = (name: string, preferredName: string, formulas: readonly Formula[] = []): Flag | null =>
      formulas.length === 0 ? null : this.#flag(name, preferredName, table.and(formulas), substitution);
    const stateParts = {
      relevant: flag("relevant", "First", first),
      throughout: predicates("Throughout", violation.throughout),
      begun: moment && {
        variable: extension.variable("begun"),
        start: predicates("Start", moment.start),
        since: predicates("Since", moment.since),
      },
      ready: flag("ready", "Before", moment?.before),
      marked: extension.variable("marked"),
      mark: extension.variable("mark"),
    };
    for (const conjunct of fairness) this.#addFairness(conjunct);
    this.#addCycleConditions(violation, [], substitution);
    if (this.#onlyEvaluates) this.#persistent.push(literal(false));
    const state = this.#problem.program.variables.map((v) => ({ name: v.name, value: variable(v) }));
    return { ...stateParts, state, chosen, persistent: this.#persistent, conditions: this.#conditions };
  }

  /**
   * Adds the conditions of a fairness conjunct. Parts that constrain more than the cycle are omitted, which makes the
   * monitor inexact.
   */
  #addFairness({ bindings, expr }: Quantified): void {
    const found = this.#translator.translate(expr, true);
    const conditions = conditionsOf(found.kind === "and" ? found.items : [found], this.#translator.table);
    if (conditions.rest.kind !== "true" || mayNeedStuttering(found, this.#translator.atoms)) this.#isExact = false;
    const keys = bindings.map((b) => ({
      variable: this.#extension.bound(b.variable.name),
      set: this.#define("Domain", b.set),
    }));
    this.#addCycleConditions(
      { ...conditions, omitted: [conditions.rest] },
      keys,
      new Map(bindings.map((b, i) => [b.variable.id, local(keys[i].variable)])),
    );
  }

  /** Requires the conditions of the cycle, for all values of `keys`. */
  #addCycleConditions(conditions: CycleConditions, keys: readonly Binding[], substitution: Arguments): void {
    if (this.#onlyEvaluates) {
      const evaluate = (f: Formula): Expr =>
        conditional(this.#predicate("Condition", f, substitution), literal(true), literal(true));
      for (const f of predicatesOf(conditions, this.#translator.table))
        this.#persistent.push(bind("forall", keys, evaluate(f)));
      return;
    }
    const { strong, recurring, persistent } = conditions;
    const ifEnabled = ({ taken, enabled }: Strong): Condition => ({
      keys,
      met: this.#flag("taken", "Taken", taken, substitution),
      enabled: this.#flag("enabled", "Able", enabled, substitution),
    });
    this.#conditions.push(
      ...strong.map(ifEnabled),
      ...recurring.map((f) => ({ keys, met: this.#flag("met", "Met", f, substitution), enabled: null })),
    );
    this.#persistent.push(...persistent.map((f) => bind("forall", keys, this.#predicate("Lasting", f, substitution))));
  }

  #flag(name: string, preferredName: string, f: Formula, substitution: Arguments): Flag {
    return { variable: this.#extension.variable(name), event: this.#predicate(preferredName, f, substitution) };
  }

  /**
   * Defines a formula, and returns its use. A monitor variable that stands for a quantified constant is arbitrary in
   * the next state of an ENABLED. So such a formula is given the current value instead, as in `\E i \in {some_i} :
   * P(i)`.
   */
  #predicate(preferredName: string, f: Formula, substitution: Arguments): Expr {
    const body = this.#expression(f);
    if (!hasOtherState(this.#problem.program, body)) return this.#define(preferredName, body, substitution);
    const rigid = new Map(substitution);
    const bindings: Binding[] = [];
    for (const [id, { name }] of freeLocals(body)) {
      const argument = substitution.get(id);
      if (argument?.kind !== "variable") continue;
      const value = this.#extension.bound(name);
      bindings.push({ variable: value, set: { kind: "set", elements: [argument], span: argument.span } });
      rigid.set(id, local(value));
    }
    return bind("exists", bindings, this.#define(preferredName, body, rigid));
  }

  /** Returns the application of a new definition for the expression, or the expression if it is a name. */
  #define(preferredName: string, body: Expr, substitution: Arguments = new Map()): Expr {
    if (body.kind === "apply" && body.arguments.length === 0) return body;
    const used = [...substitution].flatMap(([id, argument]) => {
      const name = freeLocals(body).get(id)?.name;
      return name === undefined ? [] : [{ parameter: { id, name, arity: 0 }, argument }];
    });
    const parameters = used.map(({ parameter }) => parameter);
    const { id, span } = this.#extension.copy(preferredName, {
      level: levelOf(this.#problem.program, body),
      parameters,
      body,
    });
    return { kind: "apply", definition: id, arguments: used.map(({ argument }) => argument), span };
  }

  /** Converts a formula without temporal operators back to an expression. */
  #expression(f: Formula): Expr {
    if (f.kind === "literal") {
      const { expr } = this.#translator.atoms[f.atom];
      return f.negated ? call("~", expr) : expr;
    }
    if (f.kind !== "and" && f.kind !== "or") throw new NoMonitor("it is trivially true or false");
    const items = f.items.map((item) => this.#expression(item));
    return junction(f.kind, items);
  }
}
