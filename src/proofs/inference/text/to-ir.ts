import { invariant } from "../../../base/invariant.ts";
import { noSpan as span } from "../../../base/span.ts";
import { bind, call, conditional, field, junction, literal, local, select } from "../../../core/ir/build.ts";
import type { Binding, BoundVariable, Expr, LocalId, Problem } from "../../../core/ir/ir.ts";
import { localLimit } from "../../../core/ir/shift-locals.ts";
import { substitute } from "../../../core/ir/substitute.ts";
import { makeSet } from "../../../core/value/index.ts";
import { plainBuiltins } from "../logic/builtins.ts";
import { type Head, literalOf, type Node, type Opaque, type Variable, variableOf } from "../logic/node.ts";

type Scope = ReadonlyMap<Variable, BoundVariable>;

/** Whether the IR can express the node. It cannot if an update has reached a variable that an opaque term reads through
 *  a definition. */
export const isWritable = ({ head, parts }: Node): boolean =>
  parts.every(isWritable) &&
  (head.op !== "opaque" ||
    head.opaque.variables.every((id, i) => {
      const part = parts[head.opaque.parameters.length + i].head;
      return part.op === "state" && part.index === id;
    }));

/** Translates closed formulas into the IR. It adds no guards. */
export class Writer {
  #nextId: number;

  constructor({ program, init, next, checks }: Problem) {
    this.#nextId = localLimit(
      program,
      [init, next, ...checks.map(({ expr }) => expr)].filter((e) => e !== null),
    );
  }

  /** Precondition: the node `isWritable`. */
  write(n: Node, scope: Scope = new Map()): Expr {
    const { head } = n;
    const part = (index: number): Expr => this.write(n.parts[index], scope);
    const parts = (): readonly Expr[] => n.parts.map((_, i) => part(i));
    switch (head.op) {
      case "constant":
        return literal(head.value);
      case "named":
        return head.expr;
      case "variable": {
        const bound = scope.get(head.variable);
        invariant(bound !== undefined, "a lemma is closed");
        return local(bound);
      }
      case "state":
        return { kind: "variable", variable: head.index, span };
      case "next":
        return { kind: "prime", body: { kind: "variable", variable: head.index, span }, span };
      case "all":
      case "some":
      case "filter":
      case "map":
      case "function":
        return this.#binder(head, n.parts, scope);
      case "offset":
        return call(head.by > 0 ? "+" : "-", part(0), literal(Math.abs(head.by)));
      case "record":
        return { kind: "record", fields: head.fields.map((name, i) => ({ name, value: part(i) })), span };
      case "call": {
        const applied: Expr = { kind: "apply", definition: head.predicate.definition, arguments: parts(), span };
        return head.isNegated ? call("~", applied) : applied;
      }
      case "opaque":
        return instanceOf(head.opaque, part);
      default:
        return this.#plain(n, parts());
    }
  }

  #plain({ head, parts: nodes }: Node, parts: readonly Expr[]): Expr {
    const [a, b, c] = parts;
    switch (head.op) {
      case "and":
      case "or":
        return junction(head.op, parts);
      case "true":
        return a;
      case "false":
        return call("~", a);
      case "if":
        return conditional(a, b, c);
      case "set":
      case "tuple":
        return { kind: head.op, elements: parts, span };
      case "apply": {
        const key = literalOf(nodes[1]);
        return key === undefined ? select(a, b) : field(a, key);
      }
      case "except":
        return { kind: "except", base: a, updates: [{ path: [b], at: this.#freshId(), value: c, span }], span };
      default: {
        const [name] = plainBuiltins.find(([, op]) => op === head.op) ?? [];
        invariant(name !== undefined, "each other node is a built-in operator");
        // `x >= 1` reads better than `1 <= x`
        if (a.kind === "literal" && (name === "<" || name === "\\leq")) return call(name === "<" ? ">" : "\\geq", b, a);
        return call(name, ...parts);
      }
    }
  }

  /** Binds the variables in turn, each under a name that the others do not have. */
  bind(
    prefix: readonly (readonly [Variable, Node])[],
    outer: Scope = new Map(),
  ): { readonly bindings: readonly Binding[]; readonly scope: Scope } {
    const scope = new Map(outer);
    const bindings = prefix.map(([x, set]) => {
      const taken = [...scope.values()].map(({ name }) => name);
      let { name } = x;
      for (let i = 2; taken.includes(name); i++) name = `${x.name.replace(/\d+$/, "")}${i}`;
      const binding = { variable: { id: this.#freshId(), name, tuple: null }, set: this.write(set, scope) };
      scope.set(x, binding.variable);
      return binding;
    });
    return { bindings, scope };
  }

  #binder(
    { op, variable: x }: Extract<Head, { variable: Variable }>,
    [set, body]: readonly Node[],
    outer: Scope,
  ): Expr {
    const { bindings, scope } = this.bind([[x, set]], outer);
    const [binding] = bindings;
    if (literalOf(body) === (op === "some") && (op === "some" || op === "all"))
      return call(op === "some" ? "#" : "=", binding.set, literal(makeSet([])));
    if (op === "all" && body.op === "in" && variableOf(body.parts[0]) === x && !body.parts[1].free.includes(x))
      return call("\\subseteq", binding.set, this.write(body.parts[1], outer));
    const inner = this.write(body, scope);
    if (op === "filter") return { kind: "filter", binding, body: inner, span };
    return bind(op === "all" ? "forall" : op === "some" ? "exists" : op === "map" ? op : "function", bindings, inner);
  }

  #freshId(): LocalId {
    return this.#nextId++ as LocalId; // the brand's constructor
  }
}

const instanceOf = ({ expr, parameters }: Opaque, argument: (index: number) => Expr): Expr =>
  substitute(expr, new Map(parameters.map((id, i) => [id, argument(i)])));
