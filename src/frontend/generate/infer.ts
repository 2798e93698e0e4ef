import type {
  Argument,
  Binding,
  BoundVariable,
  DefId,
  Expr,
  Lambda,
  LocalDefinition,
  LocalId,
  Parameter,
  Program,
  VariableId,
} from "../../core/ir/ir.ts";
import type { Types } from "../../core/trace/type.ts";
import { isTuple } from "../types/state-type.ts";
import { shapeOfBuiltin } from "./builtin-shapes.ts";
import { type Generator, keyOf } from "./generator.ts";
import { shapeOfType } from "./shape-of-type.ts";
import { shapeOfValue } from "./shape-of-value.ts";
import { shapeOfVariantOperator } from "./shape-of-variant-operator.ts";
import type { Value } from "../../core/value/value.ts";
import { elementOf, functionOf, hasConflict, recordOf, setOf, truth, tupleOf, Unknown } from "./shape.ts";

/** What a local stands for: a value, or an operator with the scope that it was written in. */
type Entry =
  | { readonly kind: "value"; readonly value: Unknown }
  | {
      readonly kind: "operator";
      readonly parameters: readonly Parameter[];
      readonly body: Expr;
      readonly scope: Scope;
    };
type Scope = ReadonlyMap<LocalId, Entry>;

/** Nested applications, and expressions that are looked at, in one inference: what is beyond that stays unknown. */
const mostDepth = 60;
const mostWork = 300_000;

/** Infers shapes of values by unification over formulas: both sides of an equation have one shape, an element of S is
 *  what S has elements of, and so on (compare Hindley and Milner, with operators inferred anew for each application).
 *  It guesses what `Gen` should generate; `generatorTypes` decides whether a success may rely on the guess. */
export class Inference {
  readonly #program: Program;
  readonly #generator: (id: DefId) => boolean;
  readonly #variables = new Map<VariableId, Unknown>();
  readonly #definitions = new Map<DefId, Unknown>();
  readonly #generated = new Map<string, Unknown>();
  readonly #inferred: Unknown[] = [];
  /** The types of the direct parts of the expression that is being looked at. */
  #operands: Unknown[] = [];
  #hasSkipped = false;
  #depth = 0;
  #work = 0;

  /** `open`: definitions of constants without a value, of which nothing is known but their uses. */
  constructor(program: Program, generator: (id: DefId) => boolean, open: ReadonlySet<DefId> = new Set()) {
    this.#program = program;
    this.#generator = generator;
    for (const id of open) this.#definitions.set(id, new Unknown());
  }

  /** Whether it may have missed uses: it has skipped a recursive operator, reached a limit, or met a conflict, which
   *  disconnects the parts of two types. */
  hasGaps(): boolean {
    return this.#hasSkipped || hasConflict(this.#inferred);
  }

  /** What is known of a definition without parameters. */
  constant(id: DefId): Unknown {
    return memo(this.#definitions, id);
  }

  /** Records the annotated types of the variables; see `shapeOfType`. */
  declare(types: Types, inventsValues: boolean): void {
    for (const { id, name, span } of this.#program.variables) {
      const type = types.get(name);
      if (type !== undefined) Unknown.unify(memo(this.#variables, id), shapeOfType(type, inventsValues));
      this.#variables.get(id)?.locate(span);
    }
  }

  /** Looks at an expression, and returns its type. Nothing is known of its free locals. */
  look(e: Expr): Unknown {
    return this.#infer(e, new Map());
  }

  /** What is known of the value of an application of `Gen`, wherever it is evaluated. */
  generated(e: Generator): Unknown {
    return memo(this.#generated, keyOf(e));
  }

  #infer(e: Argument, scope: Scope): Unknown {
    const siblings = this.#operands;
    this.#operands = [];
    const type = this.#typeOf(e, scope);
    if (!e.span.file.startsWith("<")) for (const one of [type, ...this.#operands]) one.locate(e.span);
    this.#operands = siblings;
    siblings.push(type);
    this.#inferred.push(type);
    return type;
  }

  #typeOf(e: Argument, scope: Scope): Unknown {
    if (e.kind === "lambda") return new Unknown();
    if (++this.#work > mostWork) return this.#gap();
    switch (e.kind) {
      case "literal":
        return shapeOfValue(e.value);
      case "variable":
        return memo(this.#variables, e.variable);
      case "replaced":
        return this.#infer(e.current, scope);
      case "local":
        return this.#applied(scope.get(e.id), [], scope);
      case "apply-local":
        return this.#applied(scope.get(e.id), e.arguments, scope);
      case "apply":
        return this.#application(e, scope);
      case "builtin":
        return shapeOfBuiltin(
          e.operator,
          e.arguments,
          (a) => this.#infer(a, scope),
          (a, given) => this.#call(a, given, scope),
        );
      case "and":
      case "or":
        e.items.forEach((item) => this.#truth(item, scope));
        return truth();
      case "forall":
      case "exists":
        this.#truth(e.body, this.#bound(e.bindings, scope));
        return truth();
      case "choose": {
        const value = e.set === null ? new Unknown() : this.#elementOf(e.set, scope);
        this.#truth(e.body, this.#with(e.variable, value, scope));
        return value;
      }
      case "unbounded":
        this.#truth(
          e.body,
          e.variables.reduce((s, v) => this.#with(v, new Unknown(), s), scope),
        );
        return truth();
      case "set":
        return setOf(this.#common(e.elements, scope));
      case "filter": {
        const set = this.#infer(e.binding.set, scope);
        this.#truth(e.body, this.#with(e.binding.variable, elementOf(set), scope));
        return set;
      }
      case "map":
        return setOf(this.#infer(e.body, this.#bound(e.bindings, scope)));
      case "function":
        return this.#function(e, scope);
      case "record":
        return recordOf(e.fields.map((f) => [f.name, this.#infer(f.value, scope)]));
      case "record-set":
        return setOf(recordOf(e.fields.map((f) => [f.name, this.#elementOf(f.value, scope)])));
      case "tuple":
        return tupleOf(e.elements.map((x) => this.#infer(x, scope)));
      case "product":
        return setOf(tupleOf(e.factors.map((x) => this.#elementOf(x, scope))).stated());
      case "select":
        return this.#selected(this.#infer(e.function, scope), e.argument, scope);
      case "except":
        return this.#except(e, scope);
      case "if":
        this.#truth(e.condition, scope);
        return this.#common([e.then, e.else], scope);
      case "case": {
        for (const arm of e.arms) this.#truth(arm.guard, scope);
        return this.#common([...e.arms.map((arm) => arm.value), ...(e.other === null ? [] : [e.other])], scope);
      }
      case "let":
        return this.#infer(e.body, this.#defined(e.definitions, scope));
      case "prime":
        return this.#infer(e.body, scope);
      case "unchanged":
      case "enabled":
        this.#infer(e.body, scope);
        return truth();
      case "box-action":
      case "angle-action":
        this.#truth(e.action, scope);
        return truth();
      case "temporal":
        e.arguments.forEach((a) => this.#infer(a, scope));
        return truth();
    }
  }

  #gap(): Unknown {
    this.#hasSkipped = true;
    return new Unknown();
  }

  #truth(e: Expr, scope: Scope): void {
    Unknown.unify(this.#infer(e, scope), truth());
  }

  #common(list: readonly Expr[], scope: Scope): Unknown {
    const all = new Unknown();
    for (const e of list) Unknown.unify(this.#infer(e, scope), all);
    return all;
  }

  #elementOf(set: Expr, scope: Scope): Unknown {
    return elementOf(this.#infer(set, scope));
  }

  #bound(bindings: readonly Binding[], scope: Scope): Scope {
    return bindings.reduce((s, b) => this.#with(b.variable, this.#elementOf(b.set, scope), s), scope);
  }

  #with(variable: BoundVariable, value: Unknown, scope: Scope): Scope {
    const inner: Scope = new Map([...scope, [variable.id, { kind: "value", value }]]);
    if (variable.tuple === null) return inner;
    const elements = variable.tuple.map(() => new Unknown());
    Unknown.unify(value, tupleOf(elements).stated());
    return new Map([
      ...inner,
      ...variable.tuple.map((part, i): [LocalId, Entry] => [part.id, { kind: "value", value: elements[i] }]),
    ]);
  }

  #defined(definitions: readonly LocalDefinition[], scope: Scope): Scope {
    let inner = scope;
    for (const d of definitions) {
      const entry: Entry =
        d.parameters.length === 0 && !d.recursive
          ? { kind: "value", value: this.#infer(d.body, inner) }
          : { kind: "operator", parameters: d.parameters, body: d.body, scope: inner };
      inner = new Map([...inner, [d.id, entry]]);
    }
    return inner;
  }

  #application(e: Extract<Expr, { kind: "apply" }>, scope: Scope): Unknown {
    if (this.#generator(e.definition)) return this.generated(e);
    const definition = this.#program.definitions[e.definition];
    const ofVariant = shapeOfVariantOperator(definition, e.arguments, (a) => this.#infer(a, scope));
    if (ofVariant !== null) return ofVariant;
    const { parameters, body, recursive } = definition;
    if (recursive) {
      e.arguments.forEach((a) => this.#infer(a, scope));
      return this.#gap();
    }
    if (parameters.length > 0) return this.#body(parameters, body, new Map(), e.arguments, scope);
    const known = this.#definitions.get(e.definition);
    if (known !== undefined) return known;
    const made = this.#body([], body, new Map(), [], scope);
    this.#definitions.set(e.definition, made);
    return made;
  }

  #applied(entry: Entry | undefined, given: readonly Argument[], scope: Scope): Unknown {
    if (entry === undefined) return this.#gap();
    return entry.kind === "value" ? entry.value : this.#body(entry.parameters, entry.body, entry.scope, given, scope);
  }

  /** The body of an operator, applied to arguments that are written in `scope`. */
  #body(parameters: readonly Parameter[], body: Expr, own: Scope, given: readonly Argument[], scope: Scope): Unknown {
    if (this.#depth >= mostDepth) return this.#gap();
    this.#depth++;
    const entries = parameters.flatMap((p, i): [LocalId, Entry][] => {
      const a = given[i];
      if (a === undefined) return [];
      return [
        [
          p.id,
          a.kind === "lambda"
            ? { kind: "operator", parameters: a.parameters, body: a.body, scope }
            : { kind: "value", value: this.#infer(a, scope) },
        ],
      ];
    });
    const made = this.#infer(body, new Map([...own, ...entries]));
    this.#depth--;
    return made;
  }

  /** An operator given to a built-in one, applied to values. */
  #call(operator: Lambda, given: readonly Unknown[], scope: Scope): Unknown {
    return this.#infer(
      operator.body,
      new Map([
        ...scope,
        ...operator.parameters.map((p, i): [LocalId, Entry] => [
          p.id,
          { kind: "value", value: given[i] ?? new Unknown() },
        ]),
      ]),
    );
  }

  #function(e: Extract<Expr, { kind: "function" }>, scope: Scope): Unknown {
    const keys = e.bindings.map((b) => this.#elementOf(b.set, scope));
    const value = new Unknown();
    const whole = functionOf(keys.length === 1 ? keys[0] : tupleOf(keys).stated(), value);
    const inner = e.bindings.reduce((s, b, i) => this.#with(b.variable, keys[i], s), scope);
    Unknown.unify(
      this.#infer(e.body, e.self === null ? inner : new Map([...inner, [e.self, { kind: "value", value: whole }]])),
      value,
    );
    return whole;
  }

  #selected(f: Unknown, argument: Expr, scope: Scope): Unknown {
    const value = new Unknown();
    const shape = f.shape;
    if (argument.kind === "literal" && typeof argument.value === "string" && shape?.kind !== "function") {
      Unknown.unify(f, recordOf([[argument.value, value]], true));
      return value;
    }
    const mayBeTuple = shape === null || (shape.kind === "record" && isTuple(shape));
    if (argument.kind === "literal" && isPlace(argument.value) && mayBeTuple) {
      const elements = Array.from({ length: argument.value }, () => new Unknown());
      Unknown.unify(f, tupleOf(elements, true));
      return elements[argument.value - 1];
    }
    const key = this.#infer(argument, scope);
    Unknown.unify(f, functionOf(key, value));
    return value;
  }

  #except(e: Extract<Expr, { kind: "except" }>, scope: Scope): Unknown {
    const base = this.#infer(e.base, scope);
    for (const { path, at, value } of e.updates) {
      const place = path.reduce((f, argument) => this.#selected(f, argument, scope), base);
      Unknown.unify(this.#infer(value, new Map([...scope, [at, { kind: "value", value: place }]])), place);
    }
    return base;
  }
}

/** Could it be the number of an element of a tuple? */
const isPlace = (value: Value): value is number => typeof value === "number" && value >= 1 && value <= 16;

function memo<K>(map: Map<K, Unknown>, key: K): Unknown {
  const known = map.get(key);
  if (known !== undefined) return known;
  const made = new Unknown();
  map.set(key, made);
  return made;
}
