import { remember } from "../../base/remember.ts";
import { call, literal, variable } from "../../core/ir/build.ts";
import type { Expr, Problem, Program } from "../../core/ir/ir.ts";
import type { ActionLabel } from "../../core/trace/trace.ts";
import { equalValues, type Value } from "../../core/value/index.ts";
import { witnessesIn } from "../evaluator/index.ts";
import type { ActionNode } from "./action-node.ts";
import { type ActionTree, actionTree, type Call, definitionKey, keyOf } from "./action-tree.ts";
import { unqualified } from "./name-calls.ts";
import { type End, type Expected, expectedValues, type Route, routesOfLabel, routeToCalls } from "./routes.ts";
import { type SlottedStep, StepTester } from "./step-tester.ts";

/** A step of Next. */
export interface Step {
  readonly before: readonly Value[];
  readonly after: readonly Value[];
  readonly label: ActionLabel;
  /** `TLCGet("level")` in the first state. */
  readonly level: number;
  /** The values that it has chosen from large sets. */
  readonly witnesses?: readonly Value[] | undefined;
}

/** One way in which Next takes a step. */
export interface Path {
  /** The definitions from Next to `action`. */
  readonly names: readonly string[];
  /** The innermost action. It is the step's own label, as the same object, if there is none inside that. */
  readonly action: ActionLabel;
  /** The call of `action`; null if it is not known. */
  readonly call: Expr | null;
}

/** Whether a label only names the next-state relation, and so says nothing about its step. */
export function isBareNext(
  { program, next }: Pick<Problem, "program" | "next">,
  label: Pick<ActionLabel, "name" | "span">,
): boolean {
  const isRoot = next?.kind === "apply" && definitionKey(program.definitions[next.definition]) === keyOf(label);
  return isRoot || unqualified(label.name) === "Next";
}

interface Search {
  readonly route: Route;
  readonly step: SlottedStep;
  readonly label: ActionLabel;
  /** If present, the search is exhaustive: it also enumerates large sets, unless these arguments fix the choice. */
  readonly expected: Expected | undefined;
}

/** Finds the paths that steps take through the tree of one Next, by evaluating its nodes over the two states. */
export class StepPaths {
  readonly #tree: ActionTree;
  /** By the key of a label and the names of its arguments. */
  readonly #routes = new Map<string, readonly Route[]>();
  #lazyTester: StepTester | undefined;

  constructor(program: Program, next: Expr) {
    this.#tree = actionTree(program, next);
  }

  /** The number of tests so far that could not be evaluated, each of which may have hidden a path. */
  get failures(): number {
    return this.#lazyTester?.failures ?? 0;
  }

  /** Whether a step with this label may take an inner action. */
  hasInner(label: ActionLabel): boolean {
    return this.#routesOf(label).some(({ ends, labelled }) => ends.size > (labelled === null ? 0 : 1));
  }

  /** Returns the first path of a step, which gives it its name. */
  first(step: Step): Path {
    const [path] = this.of(step);
    return path;
  }

  /** Yields the paths of a step that go through its label, in source order. There is at least one. */
  *of(step: Step): Generator<Path, void> {
    const { label } = step;
    const routes = this.#routesOf(label);
    let isFound = false;
    for (const route of routes.length > 1 || this.hasInner(label) ? routes : [])
      for (const path of this.#search(route, step)) {
        isFound = true;
        yield path;
      }
    const [{ labelled, ends }] = routes;
    const end = labelled === null ? undefined : ends.get(labelled);
    if (!isFound) yield { names: end?.names ?? [label.name], action: label, call: labelled?.expr ?? null };
  }

  /** Returns a function that yields the labels of those of the calls that a step takes, whatever its own label is. It
   *  may omit those that lack the expected arguments. */
  labelsAmong(calls: readonly Call[]): (step: Step, expected?: Expected) => Iterable<ActionLabel> {
    // two definitions may end at one node, as in `Some == \E n \in S : One(n)`
    const groups = Map.groupBy(calls, ({ definition }) => definition).values();
    const routes = [...groups].map((group) => routeToCalls(this.#tree, group));
    const search = this.#search.bind(this);
    return function* (step, expected) {
      for (const route of routes) for (const { action } of search(route, step, expected)) yield action;
    };
  }

  #routesOf(label: ActionLabel): readonly Route[] {
    const key = `${keyOf(label)}(${label.arguments.map(({ name }) => name)})`;
    const routes = this.#routes.get(key) ?? routesOfLabel(this.#tree, label);
    this.#routes.set(key, routes);
    return routes;
  }

  get #tester(): StepTester {
    const { root, nodes } = this.#tree;
    this.#lazyTester ??= new StepTester(
      root.program,
      nodes.reduce((count, { usedSlots, bindings }) => Math.max(count, usedSlots + bindings.length), 0),
    );
    return this.#lazyTester;
  }

  #search(route: Route, { before, after, label, level, witnesses = [] }: Step, expected?: Expected): Iterable<Path> {
    const candidates = (): readonly Value[] => [
      ...witnesses,
      ...witnessesIn([...label.arguments.map(({ value }) => value), ...before, ...after]),
    ];
    const step = { before: [...before], after: [...after], level, witnesses: candidates };
    return this.#from(this.#tree.root, true, { route, step, label, expected });
  }

  /** Yields the paths through a node. `isTrue`: it is known to hold over the step, with the values in the slots. */
  *#from(node: ActionNode, isTrue: boolean, search: Search): Generator<Path, void> {
    const { nodes, ends, hasAllEnds, labelled } = search.route;
    if (!nodes.has(node)) return;
    const end = ends.get(node);
    let holds = isTrue;
    if (node === labelled && end !== undefined) {
      if (!this.#fitsLabel(end, search)) return;
      // a label omits the arguments that have no value, such as actions
      holds ||= search.label.arguments.length >= node.parameters.length;
    }
    let isFound = false;
    for (const path of this.#below(node, holds, search)) {
      isFound = true;
      yield path;
    }
    if (end === undefined || (isFound && hasAllEnds !== true)) return;
    if (isFound || holds || this.#test(closed(node), search)) yield this.#pathTo(end, search);
  }

  *#below(node: ActionNode, isTrue: boolean, search: Search): Generator<Path, void> {
    const { expr, children } = node;
    const holds = (part: ActionNode): boolean => this.#test(closed(part), search);
    for (const [i, child] of children.entries()) {
      if (!search.route.nodes.has(child)) continue;
      switch (expr.kind) {
        case "or":
        case "box-action":
          yield* this.#from(child, false, search);
          break;
        case "and":
          // the conjuncts are tested in their order, since each may guard the next
          if (!isTrue && !children.slice(0, i).every(holds)) return;
          for (const path of this.#from(child, isTrue, search))
            if (isTrue || children.slice(i + 1).every(holds)) yield path;
          break;
        case "exists":
          yield* this.#choices(node, 0, false, search);
          break;
        case "forall":
          if (isTrue || holds(node)) yield* this.#choices(node, 0, true, search);
          break;
        case "angle-action":
          if (isTrue || holds(node)) yield* this.#from(child, true, search);
          break;
        case "if":
        case "case":
        case "builtin":
          if (this.#test(conditionOf(child), search)) yield* this.#from(child, isTrue, search);
          break;
        default:
          yield* this.#from(child, isTrue, search);
      }
    }
  }

  /** Yields the paths through the body of a quantifier, for all values of its variables from the `index`th on. */
  *#choices(node: ActionNode, index: number, isTrue: boolean, search: Search): Generator<Path, void> {
    if (index === node.bindings.length) return yield* this.#from(node.children[0], isTrue, search);
    const { route, step, label } = search;
    const { set, member } = rangesOf(node)[index];
    const given = route.givenFor(node, index);
    const elements = given < 0 ? this.#tester.elements(set, step) : null;
    for (const value of elements ??
      (given < 0 ? this.#candidates(node, index, search) : [label.arguments[given].value])) {
      step.before[node.slotOf(index)] = value;
      step.after[node.slotOf(index)] = value;
      if (elements !== null || this.#test(member, search)) yield* this.#choices(node, index + 1, isTrue, search);
    }
  }

  /** Yields the values to try for a variable of a large set, which need not be members. Those of the step come first. */
  *#candidates(node: ActionNode, index: number, { route, step, expected }: Search): Generator<Value, void> {
    const fixed = expected === undefined ? null : expectedValues(route, node, index, expected);
    if (fixed !== null) return yield* fixed;
    yield* new Set(step.witnesses());
    const all = expected === undefined ? null : this.#tester.allElements(rangesOf(node)[index].set, step);
    if (all === null) this.#tester.failures++;
    else yield* all;
  }

  #fitsLabel(end: End, { step, label }: Search): boolean {
    return end.arguments.every(({ name, expr }) => {
      const given = label.arguments.find((argument) => argument.name === name);
      const value = given === undefined ? null : this.#tester.value(expr, step);
      return given === undefined || value === null || equalValues(value, given.value);
    });
  }

  #pathTo({ call: node, name, names, arguments: args }: End, { route, step, label }: Search): Path {
    if (node === route.labelled) return { names, action: label, call: node.expr };
    const values = args.flatMap((argument) => {
      const value = this.#tester.value(argument.expr, step);
      return value === null ? [] : [{ name: argument.name, value }];
    });
    return { names, action: { name, span: node.definition.body.span, arguments: values }, call: node.expr };
  }

  #test(formula: Expr, { step }: Search): boolean {
    return this.#tester.value(formula, step) === true;
  }
}

// The evaluator caches its code by the identity of a formula, so each is built once.
const closed = remember((node: ActionNode) => node.close(), new WeakMap<ActionNode, Expr>());

/** Returns the set of each variable of a quantifier, and the test of its slot for membership. */
const rangesOf = remember(
  (node: ActionNode) =>
    node.bindings.map(({ set }, i) => ({
      set: node.close(set),
      member: node.close(call("\\in", variable({ id: node.slotOf(i) }), set)),
    })),
  new WeakMap<ActionNode, readonly { readonly set: Expr; readonly member: Expr }[]>(),
);

/** Returns the condition under which a step of an IF, a CASE or `=>` goes through a branch. The state between the halves
 *  of `\cdot` is not known, so no path enters them. */
const conditionOf = remember((branch: ActionNode): Expr => {
  const { expr, children } = branch.parent ?? branch;
  const truths = children.map((child) => literal(child === branch));
  if (expr.kind === "if") return branch.close({ ...expr, then: truths[0], else: truths[1] });
  if (expr.kind === "case") {
    const arms = expr.arms.map((arm, i) => ({ ...arm, value: truths[i] }));
    return branch.close({ ...expr, arms, other: truths.at(arms.length) ?? literal(false) });
  }
  const premise = expr.kind === "builtin" && expr.operator === "=>" ? expr.arguments[0] : literal(false);
  return premise.kind === "lambda" ? literal(false) : branch.close(premise);
}, new WeakMap<ActionNode, Expr>());
