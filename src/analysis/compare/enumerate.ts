import { every, LimitReached } from "../../runtime/index.ts";
import { invariant } from "../../base/invariant.ts";
import {
  createAfterAssumptions,
  EvaluationError,
  type Evaluator,
  Judge,
  type Tell,
} from "../../semantics/evaluator/index.ts";
import type { Expr, Problem } from "../../core/ir/ir.ts";
import type { ActionLabel, Trace, TraceState } from "../../core/trace/trace.ts";
import type { Value } from "../../core/value/value.ts";
import { kindOfProperty } from "../../semantics/verdict/verdict-words.ts";
import { type Fault, faultOfError, faultText } from "./fault.ts";
import { StateMap, sameState } from "../../core/value/state-map.ts";

/** Something bad that the enumeration met. */
export interface Finding {
  readonly wrong: Fault;
  /** Steps to the state where it is; -1: Init itself cannot be evaluated. */
  readonly depth: number;
  /** The depth whose expansion brings it up: TLC looks at states when it makes them, and for successors when it takes
   *  states from its queue. */
  readonly round: number;
  readonly trace: Trace;
}

export interface EnumerationLimits {
  /** States further away are not made; those at this depth are looked at, not expanded. */
  readonly depth: number;
  readonly states: number;
  /** Asked now and then; true ends the search. */
  readonly expired: () => boolean;
}

export interface Enumeration {
  /** One for each different thing that is wrong at the least depth, and those that TLC may come to first. */
  readonly findings: readonly Finding[];
  /** The constraints that cannot be evaluated on the way to a state at the bound. A breadth-first search evaluates them
   *  when it makes that state, and the bounded search only when it expands it. */
  readonly atBound: readonly Finding[];
  /** Steps that were searched completely. */
  readonly depth: number;
  /** No state is left to expand, and nothing is wrong: the search went through everything that is reachable. */
  readonly complete: boolean;
  /** A limit ended the search. */
  readonly limited: boolean;
  /** The distinct states within the constraints, those with fewer steps first. */
  readonly states: readonly Reached[];
  /** How many of them were to be expanded. */
  readonly expanded: number;
  readonly wayTo: (state: Reached) => Trace;
  /** Whether the state was looked at, within the constraints or not. */
  readonly knows: (values: readonly Value[]) => boolean;
}

/** A state, and the first way to it. */
export interface Reached {
  readonly values: readonly Value[];
  readonly parent: Reached | null;
  readonly depth: number;
}

/** Breadth-first search over concrete states, small on purpose: it is the witness that the other engines are measured
 *  by. Unlike them it goes on at the depth of the first finding, so that it knows everything that a checker may rightly
 *  report there. VIEW and SYMMETRY are not used. */
export function enumerate(problem: Problem, limits: EnumerationLimits): Enumeration {
  const { init, next } = problem;
  invariant(init !== null && next !== null, "there is something to enumerate");
  return new Enumerator(problem, init, next, limits).run();
}

/** Whether a state is expanded, some day: it has to satisfy the constraints and to be reached by a step that does. */
interface Known {
  expanded: boolean;
}

/** The nearest occurrence of each fault, by its text. */
type Faults = Map<string, Pick<Finding, "wrong" | "round"> & { readonly node: Reached | null }>;

class Enumerator {
  readonly #problem: Problem;
  readonly #evaluator: Evaluator;
  readonly #atLevel: (level: number) => void;
  readonly #judge: Judge;
  readonly #init: Expr;
  readonly #next: Expr;
  readonly #limits: EnumerationLimits;
  readonly #known = new StateMap<Known>();
  readonly #findings: Faults = new Map();
  readonly #atBound: Faults = new Map();
  readonly #isLookDue = every();
  #frontier: Reached[] = [];
  readonly #states: Reached[] = [];

  constructor(problem: Problem, init: Expr, next: Expr, limits: EnumerationLimits) {
    this.#problem = problem;
    const { evaluator, atLevel } = createAfterAssumptions(problem.program);
    this.#evaluator = evaluator;
    this.#atLevel = atLevel;
    this.#judge = new Judge(problem, this.#evaluator);
    this.#init = init;
    this.#next = next;
    this.#limits = limits;
  }

  /** A limit of the evaluator ends the search like one of `limits`. */
  run(): Enumeration {
    let searched = -1;
    try {
      return this.#search((depth) => (searched = depth));
    } catch (error) {
      if (error instanceof LimitReached || (error instanceof EvaluationError && error.diagnostic.limit === true))
        return this.#result(searched, false, true);
      throw error;
    }
  }

  #search(searched: (depth: number) => void): Enumeration {
    const { depth } = this.#limits;
    this.#start();
    for (let d = 0; ; d++) {
      searched(d - 1);
      if (this.#least() < d) return this.#result(d - 1, false, false);
      if (this.#frontier.length === 0) return this.#result(d, true, false);
      if (d === depth) return this.#result(d, false, false);
      const frontier = this.#frontier;
      this.#frontier = [];
      for (const [i, node] of frontier.entries()) {
        if (this.#known.size > this.#limits.states || (i % 64 === 0 && this.#limits.expired()))
          return this.#result(d - 1, false, true);
        this.#expand(node);
      }
      if (this.#least() === d) return this.#result(d, false, false);
    }
  }

  #least(): number {
    return Math.min(...[...this.#findings.values()].map((f) => depthOf(f.node)));
  }

  /** Where a limit cuts the search short, not everything is known that is wrong at the least depth: then nothing is
   *  reported. */
  #result(depth: number, complete: boolean, limited: boolean): Enumeration {
    const findingsOf = (faults: Faults): readonly Finding[] =>
      limited
        ? []
        : [...faults.values()].map(({ wrong, node, round }) => ({
            wrong,
            depth: node?.depth ?? -1,
            round,
            trace: this.#traceTo(node),
          }));
    return {
      findings: findingsOf(this.#findings),
      atBound: findingsOf(this.#atBound),
      depth,
      complete: complete && this.#findings.size === 0 && this.#atBound.size === 0,
      limited,
      states: this.#states,
      expanded: this.#states.filter((state) => state.depth < this.#limits.depth).length,
      wayTo: (state) => this.#traceTo(state),
      knows: (values) => this.#known.get(values) !== undefined,
    };
  }

  #start(): void {
    this.#list(null, -1, () =>
      this.#evaluator.visitInitial(this.#init, (values) =>
        this.#reach({ values: values.slice(), parent: null, depth: 0 }),
      ),
    );
  }

  #expand(node: Reached): void {
    const { depth } = node;
    let successors = 0;
    this.#atLevel(depth + 1);
    const listed = this.#list(node, depth, () =>
      this.#evaluator.visitSuccessors(this.#next, node.values, (values) => {
        successors++;
        this.#step(node, values.slice());
      }),
    );
    if (listed && successors === 0 && this.#problem.checkDeadlock) this.#found({ kind: "deadlock" }, node, depth);
  }

  #step(node: Reached, values: readonly Value[]): void {
    const next: Reached = { values, parent: node, depth: node.depth + 1 };
    this.#judge.step(node.values, values, this.#tell(next, node.depth));
    this.#reach(next);
    this.#atLevel(node.depth + 1);
  }

  /** A state was made, by Init or by a step of its parent. */
  #reach(node: Reached): void {
    // one expansion, or Init, may have any number of states
    if (this.#known.size > 2 * this.#limits.states) throw new LimitReached("memory");
    if (this.#isLookDue() && this.#limits.expired()) throw new LimitReached("timeout");
    const { values, parent, depth } = node;
    const expanded = this.#isWithinConstraints(node);
    const known = this.#known.get(values);
    if (known?.expanded === true) return;
    this.#atLevel(depth + 1);
    if (known === undefined) {
      const tell = this.#tell(node, depth - 1);
      this.#judge.state(values, tell);
      if (parent === null) this.#judge.initialState(values, tell);
    }
    this.#known.set(values, { expanded });
    if (!expanded) return;
    this.#states.push(node);
    this.#frontier.push(node);
  }

  /** As in TLC, the action constraints are evaluated only if the state satisfies the others. */
  #isWithinConstraints(node: Reached): boolean {
    const { values, parent, depth } = node;
    const tell = this.#tell(node, depth - 1, depth === this.#limits.depth ? this.#atBound : this.#findings);
    this.#atLevel(depth + 1);
    if (!this.#judge.allowsState(values, tell)) return false;
    this.#atLevel(depth);
    return parent === null || this.#judge.allowsStep(parent.values, values, tell);
  }

  /** Lists states; false where Init or Next cannot be evaluated. */
  #list(node: Reached | null, round: number, visit: () => void): boolean {
    try {
      visit();
      return true;
    } catch (error) {
      if (!(error instanceof EvaluationError)) throw error;
      this.#found(faultOfError(null, error), node, round);
      return false;
    }
  }

  #tell(node: Reached, round: number, faults: Faults = this.#findings): Tell {
    return (check, error) =>
      this.#found(
        error === null
          ? { kind: "violated", of: kindOfProperty(check), property: check.name }
          : faultOfError(check, error),
        node,
        round,
        faults,
      );
  }

  #found(wrong: Fault, node: Reached | null, round: number, faults: Faults = this.#findings): void {
    const key = faultText(wrong);
    const known = faults.get(key);
    if (known === undefined || depthOf(node) < depthOf(known.node))
      faults.set(key, { wrong, node, round: Math.min(round, known?.round ?? round) });
  }

  #traceTo(node: Reached | null): Trace {
    const path: Reached[] = [];
    for (let n = node; n !== null; n = n.parent) path.unshift(n);
    const states = path.map(
      (n, i): TraceState => ({ values: n.values, action: i === 0 ? null : this.#label(path[i - 1], n) }),
    );
    return { variables: this.#problem.program.variables.map((v) => v.name), states };
  }

  /** The action of a step; unknown where listing the successors fails before it comes to this one. */
  #label(from: Reached, to: Reached): ActionLabel | null {
    try {
      return (
        this.#evaluator.successors(this.#next, from.values).find((s) => sameState(s.values, to.values))?.action ?? null
      );
    } catch (error) {
      if (error instanceof EvaluationError) return null;
      throw error;
    }
  }
}

function depthOf(node: Reached | null): number {
  return node?.depth ?? -1;
}
