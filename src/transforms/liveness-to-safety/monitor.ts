import type { Evaluator } from "../../eval/explicit/index.ts";
import { freeLocals } from "../../core/ir/free-locals.ts";
import type { Binding, Expr, NamedExpr, Problem } from "../../core/ir/ir.ts";
import { alternativesOf, conditionsOf } from "../../eval/temporal/conditions.ts";
import type { Formula } from "../../eval/temporal/formula.ts";
import { Translator } from "../../eval/temporal/translate.ts";
import { NameSupply } from "../text/name-supply.ts";
import { conjunctsOf, type Quantified } from "./conjuncts.ts";
import { type Course, courseOf } from "./course.ts";
import { expressionText, type Scope } from "./expression-text.ts";
import { type Condition, forAll, type MonitorContent, type MonitorNames, monitorLines } from "./monitor-lines.ts";

/** A definition that the monitor uses, and what its body has to mean. */
export interface Piece {
  readonly name: string;
  /** The bound variables that its parameters stand for. */
  readonly parameters: readonly Binding["variable"][];
  readonly expr: Expr;
}

/** The spec with more variables that watch for a behaviour which is fair and violates a property: they remember one of
 *  its states and what has happened since. Such a behaviour exists where a step leads back to that state and everything
 *  that fairness and the violation ask for has happened on the way (Biere, Artho, Schuppan, FMICS'02). So the property
 *  holds where `names.goal` is an invariant. */
export interface Monitor {
  readonly names: MonitorNames;
  /** What the lines are made from. */
  readonly content: MonitorContent;
  /** Lines for a module that extends the spec. */
  readonly lines: readonly string[];
  readonly pieces: readonly Piece[];
  /** False: `names.goal` may be violated where the property holds. */
  readonly isExact: boolean;
}

/** A property whose monitor cannot be written: the reason, as the end of a sentence. */
export class NoMonitor extends Error {}

/** The monitors for one property; all of them have to be proved. Throws NoMonitor, NotCheckable and EvaluationError.
 *
 *  Precondition: every fair behaviour that violates the property leads some monitor to a state that violates its goal. So
 *  fairness and the negated property may be weakened (`isExact`), but never strengthened. The caller ensures that there is
 *  no ACTION_CONSTRAINT, and that the certificate confines each variable to a finite set: otherwise a violation need not
 *  be a lasso. */
export function monitorsOf(
  problem: Problem,
  property: NamedExpr,
  scope: Scope,
  evaluator: Evaluator,
): readonly Monitor[] {
  const { program } = problem;
  const fairness = problem.fairness.flatMap((f) => conjunctsOf(program, f, evaluator));
  return conjunctsOf(program, property.expr, evaluator).flatMap(({ bindings, expr }) => {
    const translator = new Translator(program, evaluator);
    const alternatives = alternativesOf(translator.translate(expr, false), translator.table);
    if (alternatives === null) throw new NoMonitor("it expands to too many disjuncts");
    return alternatives.map((conditions) =>
      new MonitorWriter(problem, scope, translator).write(courseOf(conditions), bindings, fairness),
    );
  });
}

/** What fairness asks for: something that happens again and again, or that holds from some state on. */
interface Fair {
  readonly condition: Condition | null;
  readonly persistent: string | null;
}

class MonitorWriter {
  readonly #problem: Problem;
  readonly #scope: Scope;
  readonly #supply: NameSupply;
  readonly #translator: Translator;
  readonly #pieces: Piece[] = [];
  readonly #definitions: string[] = [];
  #isExact = true;

  constructor(problem: Problem, scope: Scope, translator: Translator) {
    this.#problem = problem;
    this.#scope = scope;
    this.#supply = new NameSupply(scope.taken);
    this.#translator = translator;
  }

  write(course: Course, chosen: readonly Binding[], fairness: readonly Quantified[]): Monitor {
    const { init, next } = this.#problem;
    if (init === null || next === null) throw new NoMonitor("there is no next-state relation");
    if (!course.isExact) this.#isExact = false;
    const { table } = this.#translator;
    const all = (wish: string, formulas: readonly Formula[]): string | null =>
      formulas.length === 0 ? null : this.#call(wish, table.and(formulas), chosen);
    const fair = fairness.flatMap((f) => this.#fairness(f));
    const conditions: readonly Condition[] = [
      ...fair.flatMap((f) => (f.condition === null ? [] : [f.condition])),
      ...course.recurring.map((f) => this.#recurring([], f, chosen)),
      ...course.strong.map((f) => this.#strong([], f, chosen)),
    ];
    const persistent = [
      ...course.persistent.map((f) => this.#call("Lasting", f, chosen)),
      ...fair.flatMap((f) => (f.persistent === null ? [] : [f.persistent])),
    ];
    const names: MonitorNames = {
      init: this.#supply.global("WatchedInit"),
      next: this.#supply.global("WatchedNext"),
      goal: this.#supply.global("NoReturn"),
      marked: this.#supply.global("marked"),
      mark: this.#supply.global("mark"),
      relevant: course.first.length === 0 ? null : this.#supply.global("relevant"),
      begun: course.moment === null ? null : this.#supply.global("begun"),
      ready: (course.moment?.before.length ?? 0) === 0 ? null : this.#supply.global("ready"),
    };
    const content: MonitorContent = {
      names,
      variables: this.#scope.variables,
      init: this.#named("InitOfSpec", init),
      next: this.#named("NextOfSpec", next),
      chosen: chosen.map((b) => ({ name: this.#chosenName(b), set: this.#set(b) })),
      first: all("First", course.first),
      throughout: all("Throughout", course.throughout),
      before: course.moment === null ? null : all("Before", course.moment.before),
      start: course.moment === null ? null : all("Start", course.moment.start),
      since: course.moment === null ? null : all("Since", course.moment.since),
      persistent,
      conditions,
      definitions: () => this.#definitions,
    };
    const lines = monitorLines(content);
    return { names, content, lines, pieces: this.#pieces, isExact: this.#isExact };
  }

  /** What a conjunct of the fairness asks for in the end. A part that has no place here is left out. */
  #fairness({ bindings, expr }: Quantified): readonly Fair[] {
    // the monitor binds these names in text that `monitorDifference` does not compare with the spec
    if (new Set(bindings.map((b) => b.variable.name)).size < bindings.length)
      throw new NoMonitor("nested quantifiers of a fairness condition bind the same name");
    const found = this.#translator.translate(expr, true);
    const items = found.kind === "and" ? found.items : [found];
    const { recurring, persistent, strong, rest } = conditionsOf(items, this.#translator.table);
    if (rest.kind !== "true") this.#isExact = false;
    const keys = (): Condition["keys"] => bindings.map((b) => ({ name: b.variable.name, set: this.#set(b) }));
    return [
      ...strong.map((f) => ({ condition: this.#strong(bindings, f, bindings), persistent: null })),
      ...recurring.map((f) => ({ condition: this.#recurring(bindings, f, bindings), persistent: null })),
      ...persistent.map((f) => ({
        condition: null,
        persistent: forAll(keys(), this.#call("Lasting", f, bindings, bindings)),
      })),
    ];
  }

  #recurring(keys: readonly Binding[], f: Formula, scope: readonly Binding[]): Condition {
    return { kind: "once", met: this.#supply.global("met"), ...this.#keyed(keys, scope, { taken: ["Met", f] }) };
  }

  #strong(keys: readonly Binding[], f: Extract<Formula, { kind: "strong" }>, scope: readonly Binding[]): Condition {
    return {
      kind: "if enabled",
      met: this.#supply.global("taken"),
      enabled: this.#supply.global("enabled"),
      ...this.#keyed(keys, scope, { taken: ["Taken", f.taken], able: ["Able", f.enabled] }),
    };
  }

  #keyed<T extends string>(
    keys: readonly Binding[],
    scope: readonly Binding[],
    parts: Readonly<Record<T, readonly [string, Formula]>>,
  ): { readonly keys: Condition["keys"]; readonly calls: Readonly<Record<T, string>> } {
    const calls = Object.fromEntries(
      Object.entries<readonly [string, Formula]>(parts).map(([part, [wish, f]]) => [
        part,
        this.#call(wish, f, scope, keys),
      ]),
    ) as Record<T, string>;
    return { keys: keys.map((b) => ({ name: b.variable.name, set: this.#set(b) })), calls };
  }

  /** Defines the predicate; comes back with its application. Bound variables in `own` stay bound where it is applied, the
   *  others of `scope` are variables of the monitor. */
  #call(wish: string, f: Formula, scope: readonly Binding[], own: readonly Binding[] = []): string {
    const expr = this.#expression(f);
    const free = freeLocals(expr);
    const parameters = scope.filter((b) => free.has(b.variable.id));
    const args = parameters.map((b) => (own.includes(b) ? b.variable.name : this.#chosenName(b)));
    const name = this.#define(wish, parameters, expr, this.#text(f));
    return args.length === 0 ? name : `${name}(${args.join(", ")})`;
  }

  #define(wish: string, parameters: readonly Binding[], expr: Expr, text: string): string {
    const name = this.#supply.global(wish);
    const names = parameters.map((b) => b.variable.name);
    this.#pieces.push({ name, parameters: parameters.map((b) => b.variable), expr });
    this.#definitions.push(`${name}${names.length === 0 ? "" : `(${names.join(", ")})`} ==`, `  ${text}`);
    return name;
  }

  /** Returns the expression's own name, or that of a new definition for it. */
  #named(wish: string, expr: Expr): string {
    const text = this.#written(expr);
    if (expr.kind !== "apply" || !/^\w+$/.test(text)) return this.#define(wish, [], expr, text);
    this.#pieces.push({ name: text, parameters: [], expr });
    return text;
  }

  readonly #variables = new Map<Binding, string>();

  #chosenName(binding: Binding): string {
    const known = this.#variables.get(binding);
    const name = known ?? this.#supply.global(`some_${binding.variable.name}`);
    this.#variables.set(binding, name);
    return name;
  }

  #set({ set }: Binding): string {
    return this.#named("Domain", set);
  }

  #expression(f: Formula): Expr {
    const { atoms } = this.#translator;
    switch (f.kind) {
      case "literal": {
        const { expr } = atoms[f.atom];
        return f.negated ? { kind: "builtin", operator: "~", arguments: [expr], span: expr.span } : expr;
      }
      case "and":
      case "or": {
        const items = f.items.map((item) => this.#expression(item));
        return { kind: f.kind, items, span: items[0].span };
      }
      default:
        throw new NoMonitor("it is trivially true or false");
    }
  }

  #text(f: Formula): string {
    if (f.kind === "literal") {
      const text = this.#written(this.#translator.atoms[f.atom].expr);
      return f.negated ? `~${text}` : text;
    }
    if (f.kind !== "and" && f.kind !== "or") throw new NoMonitor("it is trivially true or false");
    const items = f.items.map((item) => (item.kind === "literal" ? this.#text(item) : `(${this.#text(item)})`));
    return items.join(f.kind === "and" ? " /\\ " : " \\/ ");
  }

  #written(expr: Expr): string {
    const text = expressionText(this.#scope, expr);
    if (text === null) throw new NoMonitor("a subformula cannot be expressed in a module that extends the spec");
    return text;
  }
}
