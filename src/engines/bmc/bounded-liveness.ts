import type { Assignment } from "../../solver/term/assignment.ts";
import type { Diagnostic } from "../../core/diagnostic/diagnostic.ts";
import { createEvaluator, EvaluationError } from "../../semantics/evaluator/index.ts";
import { checksOf } from "../../core/ir/checks-of.ts";
import type { Expr, NamedExpr, Problem } from "../../core/ir/ir.ts";
import { tuning } from "../../runtime/index.ts";
import { isProgram } from "../../solver/names.ts";
import { type Answer, budgetSpent } from "../../solver/solver.ts";
import { exceededBy, type Machine, type StateSym, Unsupported, isUnsupported } from "../../../encodings/tla/index.ts";
import { FALSE, type Term, not } from "../../solver/term/term-table.ts";
import type { Trace, TraceState } from "../../core/trace/trace.ts";
import { confirmLasso, confirmPrefix } from "../../semantics/lasso/index.ts";
import { nothingFair } from "../../semantics/verdict/no-states.ts";
import { type Verdict, type Unknown, unknownVerdict } from "../../semantics/verdict/verdict.ts";
import {
  type Closing,
  closingOf,
  formulaTerm,
  prefixTerm,
  SymbolicAtoms,
  termWithStuttering,
} from "./bounded-formula.ts";
import { type Formula, isTail } from "../../semantics/temporal/formula.ts";
import { conclusionOf } from "../../semantics/temporal/conclusion-of.ts";
import { mayNeedStuttering, stutteringReason } from "../../semantics/temporal/needs-stuttering.ts";
import { stringsIn } from "../../semantics/problem/mentioned-strings.ts";
import { NotCheckable } from "../../semantics/temporal/quantifier-scopes.ts";
import { type Atom, Translator } from "../../semantics/temporal/translate.ts";
import { BoundedPrefixes } from "./bounded-prefixes.ts";
import { boundedReplay, unconfirmedWarning, unlessSpurious } from "./bounded-replay.ts";
import type { CheckOptions } from "../../semantics/verdict/report.ts";
import { confirmSteps } from "../../semantics/verdict/confirm.ts";
import { type Omission, undecidedChecks } from "../../semantics/verdict/omission.ts";
import type { Fact } from "../../semantics/verdict/fact.ts";

/** What a bounded search lends: the states so far, when the last one may be part of a behaviour that does not end, a
 *  solver, and a way back. */
export interface Unrolled {
  readonly states: readonly StateSym[];
  readonly allowed: Term;
  readonly check: (assumptions: readonly Term[], workSeconds?: number) => Promise<Answer>;
  readonly decode: (model: Assignment) => readonly TraceState[];
}

type Violation = Extract<Verdict, { kind: "violated" }>;

/** A property and the formula that a counterexample satisfies: fairness, and the negation. */
interface Open {
  readonly property: NamedExpr;
  readonly formula: Formula;
  /** The formula whose bad prefixes are wanted, with its negation: the property, or F if that is `Fairness => F`. */
  readonly safety: { readonly expr: Expr; readonly negation: Formula };
  /** It must have a value even if the property is a tautology, whose `formula` is FALSE. */
  readonly fairness: Formula;
  /** The disjuncts of the negation, such as one for each instance of a quantified property; empty if it is not split. */
  readonly instances: readonly Formula[];
  /** A counterexample may need stuttering steps before its end, which are not unrolled. */
  readonly readsStuttering: boolean;
}

/** Looks, at each depth of a bounded search, for the lassos that violate a temporal property, and for its bad
 *  prefixes, which need no state to repeat. */
export class BoundedLiveness {
  readonly #problem: Problem;
  readonly #machine: Machine;
  readonly #seed: number;
  readonly #stutters: boolean;
  /** Whether a query may have a budget of work, which an external solver does not count. */
  readonly #canPause: boolean;
  readonly #atoms: SymbolicAtoms;
  readonly #prefixes: BoundedPrefixes;
  readonly #violated: string[] = [];
  readonly #unconfirmed: Diagnostic[] = [];
  readonly #undecided = new Map<string, Unknown>();
  /** The fairness, until a behaviour within the constraints was found that has it; null where nobody needs to know. */
  #fairness: Formula | null = null;
  #open: readonly Open[] = [];

  constructor(
    problem: Problem,
    machine: Machine,
    { seed, solver, stutters = true, findsPrefixes = false }: CheckOptions,
  ) {
    this.#problem = problem;
    this.#machine = machine;
    this.#seed = seed;
    this.#stutters = stutters;
    this.#canPause = !isProgram(solver);
    this.#prefixes = new BoundedPrefixes(problem, findsPrefixes);
    const translator = new Translator(problem.program, createEvaluator(problem.program, { seed }));
    this.#atoms = new SymbolicAtoms(machine, translator.atoms);
    this.#open = problem.liveness.flatMap((property) => this.#opened(property, translator));
    if (this.#open.length > 0 && checksOf(problem, "restriction").length > 0)
      this.#fairness = fairnessOf(problem, translator);
    mentionStringsOf(machine, translator.atoms);
  }

  /** Names of the properties that were looked at at every depth, and of which no violation was found. */
  get names(): readonly string[] {
    const undecided = (name: string): boolean => this.#undecided.has(name);
    return [...new Set(this.#open.map((o) => o.property.name))].filter((name) => !undecided(name));
  }

  /** Returns an omission for each property that a search to `depth` has left undecided. */
  omissions(depth: number): readonly Omission[] {
    return [...this.#undecided].map(([name, verdict]) => ({ ...undecidedChecks([name], verdict), depth }));
  }

  /** Looks at the prefixes and lassos that end with the last state. Violations come one at a time: each property is
   *  given up after its first. Null: nothing (more) was found. */
  async look(unrolled: Unrolled): Promise<Verdict | Extract<Answer, { kind: "unknown" }> | null> {
    if (this.#open.length === 0 || unrolled.allowed === FALSE) return null;
    const closing = closingOf(this.#machine, unrolled.states, this.#stutters);
    const undecided = await this.#excludeLimits(closing.limits, unrolled);
    if (undecided !== null) return undecided;
    if (this.#fairness !== null && (await this.#isPossible(this.#fairness, closing, unrolled))) this.#fairness = null;
    for (const open of this.#open) {
      const answer = await this.#ask(open, closing, unrolled);
      if (answer === null || answer.kind === "unsat") continue;
      if (answer.kind === "unknown") return answer;
      this.#open = this.#open.filter((o) => o !== open);
      const verdict = answer.kind === "sat" ? this.#verdict(open.property, closing, unrolled, answer.model) : answer;
      if (verdict.kind === "violated") this.#violated.push(verdict.property);
      return verdict;
    }
    return null;
  }

  /** Returns the warnings for unconfirmed counterexamples. */
  warnings(): readonly Diagnostic[] {
    return this.#unconfirmed;
  }

  /** Returns the bad prefixes that no counterexample has followed. If the search `isComplete`, it also says whether no
   *  lasso within the constraints has been fair. */
  facts(isComplete: boolean): readonly Fact[] {
    const lacksFairLasso = isComplete && this.#fairness !== null && this.names.length > 0;
    const lack = lacksFairLasso ? [nothingFair(this.#problem, this.names)] : [];
    return [...this.#prefixes.facts(this.#violated), ...lack];
  }

  /** Throws `Unsupported` if a behaviour exceeds one of the limits, which the next search then raises. Returns the
   *  solver's answer if that is not known, else null. */
  async #excludeLimits(
    limits: Closing["limits"],
    { allowed, check }: Unrolled,
  ): Promise<Extract<Answer, { kind: "unknown" }> | null> {
    if (limits.length === 0) return null;
    const { terms } = this.#machine.m;
    const answer = await check([terms.and(allowed, terms.any(limits.map((f) => f.guard)))]);
    if (answer.kind !== "sat") return answer.kind === "unknown" ? answer : null;
    const beyond = limits.find((f) => answer.model.truth(f.guard)) ?? limits[0];
    const { limit, detail } = exceededBy(beyond, this.#machine.limits);
    this.#machine.exceeded.add(limit);
    throw new Unsupported(detail, beyond.span);
  }

  /** Whether a behaviour that repeats itself satisfies the formula; true where that is not known. */
  async #isPossible(formula: Formula, closing: Closing, { states, allowed, check }: Unrolled): Promise<boolean> {
    try {
      const satisfied = formulaTerm(formula, this.#machine, states, closing, this.#atoms);
      return (await check([this.#machine.m.terms.all([allowed, closing.valid, satisfied])])).kind !== "unsat";
    } catch (error) {
      if (isUnsupported(error)) return true;
      throw error;
    }
  }

  #opened(property: NamedExpr, translator: Translator): readonly Open[] {
    if (this.#machine.limits.totals) {
      this.#giveUp(property, "the spec has a function with an infinite or very large domain", property.span);
      return [];
    }
    try {
      const fairness = fairnessOf(this.#problem, translator);
      const negation = translator.translate(property.expr, false);
      // a disjunct that is a predicate may guard the evaluation of the others
      const instances = negation.kind === "or" && negation.items.every((f) => f.temporal) ? negation.items : [];
      const formula = translator.table.and([fairness, negation]);
      // here a step that violates `[]A` would count only if a loop follows it within the bound
      if (!this.#stutters && !isTail(negation) && mayNeedStuttering(negation, translator.atoms))
        this.#leaveUndecided(property, stutteringReason, property.span, "formula");
      const readsStuttering = this.#stutters && mayNeedStuttering(formula, translator.atoms);
      const conclusion = conclusionOf(this.#problem.program, property.expr);
      const safety =
        conclusion === null
          ? { expr: property.expr, negation }
          : { expr: conclusion.expr, negation: translator.translate(conclusion.expr, false) };
      return [{ property, formula, safety, fairness, instances, readsStuttering }];
    } catch (error) {
      if (error instanceof NotCheckable)
        this.#giveUp(property, `${error.message} cannot be checked`, error.span, "formula");
      else if (error instanceof EvaluationError)
        this.#giveUp(property, error.diagnostic.message, error.diagnostic.span);
      else throw error;
      return [];
    }
  }

  async #ask(open: Open, closing: Closing, unrolled: Unrolled): Promise<Answer | Violation | null> {
    const { property, formula, fairness } = open;
    const { states, allowed, check } = unrolled;
    const { terms } = this.#machine.m;
    try {
      if (formula.kind === "false") formulaTerm(fairness, this.#machine, states, closing, this.#atoms);
      const violated = formulaTerm(formula, this.#machine, states, closing, this.#atoms);
      const undecided = await this.#excludeLimits(this.#atoms.limits, unrolled);
      if (undecided !== null) return undecided;
      if (this.#atoms.failing !== FALSE) {
        const fails = await check([terms.and(allowed, this.#atoms.failing)]);
        if (fails.kind === "unknown") return fails;
        if (fails.kind === "sat") {
          this.#giveUp(
            property,
            "the property or a fairness condition cannot be evaluated in a reachable state",
            property.span,
          );
          return null;
        }
      }
      const prefix = await this.#askForPrefix(open, unrolled);
      if (prefix !== null) return prefix;
      const answer = await this.#solve(violated, open, closing, unrolled);
      return answer.kind === "unsat" && open.readsStuttering
        ? await this.#askWithStuttering(open, closing, unrolled)
        : answer;
    } catch (error) {
      if (!isUnsupported(error)) throw error;
      this.#giveUp(property, error.message, error instanceof Unsupported ? error.span : property.span);
      return null;
    }
  }

  /** Returns the violation by a bad prefix, or the solver's `unknown`. Null: the lassos must decide. */
  async #askForPrefix({ property, formula, safety }: Open, unrolled: Unrolled): Promise<Answer | Violation | null> {
    if (formula.kind === "false" || !this.#prefixes.isWanted(property)) return null;
    const isBad = prefixTerm(safety.negation, this.#machine, unrolled.states, this.#atoms);
    if (isBad === FALSE) return null;
    const answer = await unrolled.check([
      this.#machine.m.terms.all([unrolled.allowed, isBad, not(this.#atoms.failing)]),
    ]);
    if (answer.kind !== "sat") return answer.kind === "unknown" ? answer : null;
    const variables = this.#machine.program.variables.map((v) => v.name);
    const trace = { variables, states: unrolled.decode(answer.model) };
    const verdict = this.#replayed(property, trace, trace.states.length - 1, () =>
      confirmPrefix(this.#problem, { ...property, expr: safety.expr }, trace),
    );
    const isOfConclusion = safety.expr !== property.expr;
    return verdict.kind === "violated" && this.#prefixes.accept({ property, trace, isOfConclusion }) ? verdict : null;
  }

  /** Looks for a lasso with `violated`, the term of the property's formula. If the SAT solver takes long, it continues with
   *  one instance at a time, whose cost grows more slowly with the depth. */
  async #solve(violated: Term, { fairness, instances }: Open, closing: Closing, unrolled: Unrolled): Promise<Answer> {
    const { states, allowed, check } = unrolled;
    const { terms } = this.#machine.m;
    const lassoWith = (t: Term): Term => terms.all([allowed, closing.valid, t, not(this.#atoms.failing)]);
    const maySplit = instances.length > 0 && this.#canPause && terms.integers.variables === 0;
    const whole = await check([lassoWith(violated)], maySplit ? tuning.bounded.beforeInstances : undefined);
    if (!maySplit || whole.kind !== "unknown" || whole.detail !== budgetSpent.detail) return whole;
    const termOf = (f: Formula): Term => formulaTerm(f, this.#machine, states, closing, this.#atoms);
    const fairLasso = lassoWith(termOf(fairness));
    for (const instance of instances) {
      const answer = await check([fairLasso, termOf(instance)]);
      if (answer.kind !== "unsat") return answer;
    }
    return { kind: "unsat", core: [lassoWith(violated)] };
  }

  /** Leaves the property undecided if stuttering steps may turn a lasso into a counterexample. */
  async #askWithStuttering({ property, formula }: Open, closing: Closing, unrolled: Unrolled): Promise<Answer | null> {
    const { terms } = this.#machine.m;
    const violated = termWithStuttering(formula, this.#machine, unrolled.states, closing, this.#atoms);
    const answer = await unrolled.check([
      terms.all([unrolled.allowed, closing.valid, terms.or(violated, this.#atoms.failing)]),
    ]);
    if (answer.kind !== "sat") return answer;
    this.#leaveUndecided(property, stutteringReason, property.span, "formula");
    return null;
  }

  #giveUp(property: NamedExpr, reason: string, span: NamedExpr["span"], cause?: "formula"): void {
    this.#open = this.#open.filter((o) => o.property !== property);
    this.#leaveUndecided(property, reason, span, cause);
  }

  /** The property gets no coverage, but the search for its counterexamples may go on. */
  #leaveUndecided(property: NamedExpr, reason: string, span: NamedExpr["span"], cause?: "formula"): void {
    if (!this.#undecided.has(property.name))
      this.#undecided.set(property.name, {
        ...unknownVerdict(`${property.name} was not checked: ${reason}`, 0),
        ...(cause === undefined ? {} : { cause }),
        span,
      });
  }

  #verdict(property: NamedExpr, { loops }: Closing, { decode }: Unrolled, model: Assignment): Verdict {
    const states = [...decode(model)];
    const last = states.length - 1;
    const loop = loops.findIndex((t) => model.truth(t));
    const closing = states[last].witnesses;
    if (loop >= 0 && closing !== undefined)
      states[loop] = { ...states[loop], witnesses: [...(states[loop].witnesses ?? []), ...closing] };
    const variables = this.#machine.program.variables.map((v) => v.name);
    const trace =
      loop < 0
        ? { variables, states, loop: last }
        : { variables, states: states.slice(0, last), loop, back: loop === last - 1 ? null : states[last].action };
    // a lasso is replayed without its stuttering steps
    const confirm = (): Verdict =>
      (this.#stutters ? null : confirmSteps(this.#problem, { variables, states })) ??
      confirmLasso(this.#problem, property, trace, this.#seed);
    return this.#replayed(property, trace, last, confirm);
  }

  /** Runs the replay of a counterexample of so many steps. If that cannot tell, the property is undecided. */
  #replayed(property: NamedExpr, trace: Trace, steps: number, confirm: () => Verdict): Verdict {
    const replay = (): Verdict => unlessSpurious(this.#machine, steps - 1, confirm);
    const verdict =
      this.#machine.m.terms.integers.variables === 0 ? replay() : boundedReplay(property.name, steps - 1, replay);
    if (verdict.kind !== "unknown") return verdict;
    if (!this.#undecided.has(property.name)) this.#unconfirmed.push(unconfirmedWarning(property.name, trace, verdict));
    this.#undecided.set(property.name, verdict);
    return verdict;
  }
}

/** Adds the strings of the atoms to those that the spec mentions. The explicit evaluator has expanded the temporal
 *  quantifiers, so an atom may hold a computed string as a literal. Precondition: the machine has encoded nothing. */
function mentionStringsOf(machine: Machine, atoms: readonly Atom[]): void {
  const { strings, program } = machine;
  if (strings === null) return;
  const formulas = atoms.map(({ expr }) => expr);
  let all: ReadonlySet<string> | undefined;
  machine.strings = {
    ...strings,
    mentioned: () => (all ??= new Set([...strings.mentioned(), ...stringsIn(program, formulas)])),
  };
}

function fairnessOf(problem: Problem, translator: Translator): Formula {
  return translator.table.and(problem.fairness.map((f) => translator.translate(f, true)));
}
