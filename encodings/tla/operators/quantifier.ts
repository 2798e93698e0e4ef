import type { Expr } from "../../../src/core/ir/ir.ts";
import { FALSE, TRUE, type Term, not } from "../../../src/solver/term/term-table.ts";
import { type Domains, areOrdered, domainsOf, forEachCombination, ordered } from "./combinations.ts";
import { type Context, type Failure, NeedsWitness, Unsupported, derive, mayFail, possible } from "../context.ts";
import { pickable } from "../actions/pick-element.ts";
import { bindVariable } from "../bindings.ts";
import { evaluate, evaluateBool } from "../evaluate.ts";
import { type Exchange, doubt, reorders } from "../actions/first-choice.ts";
import { hasOpenOrder, inspectStrings } from "../actions/fresh-strings.ts";
import { Inputs } from "../actions/outcome.ts";
import { quantifyByFields } from "./quantify-by-fields.ts";
import { someChoice } from "./some-choice.ts";
import { subsetsInOrder } from "./subsets.ts";
import type { Sym } from "../values/sym.ts";
import { isHuge } from "./intervals.ts";
import { isEnumerable } from "../values/enumerate-interval.ts";
import { isInfinite } from "../values/infinite.ts";
import { mostElements } from "../values/most-elements.ts";
import { unwindingLimit } from "../unwinding.ts";
import { excuse, isUndefined, onlyIf, undefinedSince } from "../undefined-values.ts";

type Quantifier = Extract<Expr, { kind: "forall" | "exists" }>;

/** What one combination of elements contributes: when there is that combination, when it alone decides the quantifier,
 *  and what fails in asking. */
interface Answer {
  readonly guard: Term;
  readonly decides: Term;
  readonly failures: readonly Failure[];
}

/** \A or \E over finite sets. TLC takes the elements in ascending order and stops at the first that decides: what would
 *  fail on later ones is not met. Elements whose order depends on the state are put in order where something may
 *  fail. */
export function evaluateQuantifier(cx: Context, e: Quantifier): Term {
  const inputs = new Inputs(cx.m, "subsets");
  const decided = e.bindings.some(({ set }) => pickable(cx, set, inputs)) ? someChoice(cx, e) : null;
  if (decided !== null) return e.kind === "forall" ? not(decided) : decided;
  const sets = e.bindings.map((b) => evaluate(cx, b.set));
  return eliminated(cx, e, sets) ?? quantifyByFields(cx, e, sets) ?? evaluateListed(cx, e, sets);
}

/** Quantifier elimination over huge or infinite sets. It fails if the body may fail, or is not linear in the variable.
 *  Returns null if the sets are to be enumerated, and throws `Unsupported` if they cannot be. */
function eliminated(cx: Context, e: Quantifier, sets: readonly Sym[], test?: (inside: Context) => Term): Term | null {
  if (!sets.some((set) => isHuge(cx.m, set) || (cx.machine.limits.unwinding > 0 && isInfinite(set))))
    return sets.some((set) => hasTooManySubsets(cx, set)) ? overSubsets(cx, e, test) : null;
  const reason = "a quantifier ranges over an interval that is too large to enumerate";
  if (e.kind === "exists" && cx.prefersWitness?.has(e.bindings[0].variable.id)) throw new NeedsWitness(reason, e.span);
  const decided = someChoice(cx, e, test);
  if (decided !== null) return e.kind === "forall" ? not(decided) : decided;
  if (sets.every((set) => isEnumerable(cx, set, e.span))) return null;
  unwindingLimit(cx); // it also lets the body multiply the variable by a constant
  throw new Unsupported(reason, e.span);
}

/** Whether `set` is SUBSET S of a set that depends on the state, such as some of the messages, and is too large. */
const hasTooManySubsets = ({ m, machine }: Context, set: Sym): boolean =>
  set.kind === "lazy" &&
  set.set.kind === "powerset" &&
  set.set.base.kind === "set" &&
  mostElements(m, set) > machine.limits.enumeration;

/** An action chooses the subset by inputs. Elsewhere they are eliminated, and the largest subset is tried first: it
 *  decides a monotone body, such as that of a quorum. */
function overSubsets(cx: Context, e: Quantifier, test?: (inside: Context) => Term): Term | null {
  if (e.kind === "exists" && cx.prefersWitness?.has(e.bindings[0].variable.id))
    throw new NeedsWitness("a set of subsets is too large to enumerate", e.span);
  const decided = someChoice(cx, e, test, true);
  return decided !== null && e.kind === "forall" ? not(decided) : decided;
}

function evaluateListed(cx: Context, e: Quantifier, sets: readonly Sym[]): Term {
  if (cx.machine.program.skipsUndefined === true) return evaluateDefined(cx, e, sets);
  const { answers, moving } = answersInOrder(cx, e, sets, true, (inside) => evaluateBool(inside, e.body));
  let settled: Term = FALSE;
  if (answers.some((a) => a.failures.length > 0)) {
    for (const { decides, failures } of answers) {
      take(cx, failures, not(settled), moving);
      settled = cx.m.terms.or(settled, decides);
    }
  }
  const decided = cx.m.terms.any(answers.map((a) => a.decides));
  return e.kind === "forall" ? not(decided) : decided;
}

/** `evaluateListed` in Kleene's logic: an element decides only where the body is defined, and then excuses the others. */
function evaluateDefined(cx: Context, e: Quantifier, sets: readonly Sym[]): Term {
  const { terms } = cx.m;
  const { answers } = answersInOrder(cx, e, sets, true, (inside) => {
    const [body, isOpen] = [evaluateBool(inside, e.body), undefinedSince(inside, 0)];
    return e.kind === "forall" ? terms.or(body, isOpen) : terms.and(body, not(isOpen));
  });
  let decided: Term = FALSE;
  const met = answers.flatMap(({ decides, failures }) => {
    const own = failures.flatMap((f) => (isUndefined(f) ? f : onlyIf(terms, [f], not(decided))));
    decided = terms.or(decided, decides);
    return own;
  });
  excuse(cx, met, decided);
  return e.kind === "forall" ? not(decided) : decided;
}

/** \A or \E as a conjunct of an action that assigns nothing. As in TLC, \E is true in each of its ways, so that what
 *  fails on one is met whatever the others are; and \A asks the first element first, then the others from the last one
 *  down. */
export function testOfQuantifier(cx: Context, e: Quantifier, test: (inside: Context) => Term): Term {
  const { terms } = cx.m;
  const sets = e.bindings.map((b) => evaluate(cx, b.set));
  const whole = eliminated(cx, e, sets, test);
  if (whole !== null) return whole;
  if (e.kind === "exists") {
    const found: Term[] = [];
    forEachCombination(cx, e.bindings, domainsOf(cx, e.bindings, sets), (inside, guard) => {
      found.push(terms.and(guard, test(inside)));
      take(cx, inside.failures, TRUE, []);
    });
    return terms.any(found);
  }
  const { answers, moving } = answersInOrder(cx, e, sets, false, test);
  const decided = terms.any(answers.map((a) => a.decides));
  if (answers.every((a) => a.failures.length === 0)) return not(decided);
  let before: Term = FALSE;
  const firsts = answers.map(({ guard }) => {
    const first = terms.and(guard, not(before));
    before = terms.or(before, guard);
    return first;
  });
  let refuted = terms.any(answers.map((a, i) => terms.and(firsts[i], a.decides)));
  for (let i = answers.length - 1; i >= 0; i--) {
    take(cx, answers[i].failures, terms.or(firsts[i], not(refuted)), moving);
    refuted = terms.or(refuted, answers[i].decides);
  }
  return not(decided);
}

/** Notes failures where `t` holds; after an exchange they may be met elsewhere, too. */
function take(cx: Context, failures: readonly Failure[], t: Term, exchanges: readonly Exchange[]): void {
  for (const f of failures) {
    doubt(cx, exchanges, cx.m.terms.and(f.guard, not(t)));
    const guard = cx.m.terms.and(f.guard, t);
    if (guard !== FALSE) cx.failures.push({ ...f, guard });
  }
}

/** The answers in ascending order of the elements, where that order matters, and the exchanges that change it. `stops`:
 *  no more than those up to the first that decides in every state. */
function answersInOrder(
  cx: Context,
  e: Quantifier,
  sets: readonly Sym[],
  stops: boolean,
  test: (inside: Context) => Term,
): { readonly answers: readonly Answer[]; readonly moving: readonly Exchange[] } {
  const many = sets.length === 1 ? subsetsInOrder(cx, sets[0], e.bindings[0].set.span) : null;
  if (many !== null) {
    if (hasOpenOrder(cx, [{ value: sets[0] }])) inspectStrings(cx, e.span);
    const moving = cx.machine.exchanges;
    return { answers: answersOfSubsets(cx, e, many, stops && moving.length === 0, test), moving };
  }
  const domains = domainsOf(cx, e.bindings, sets);
  const moving = domains.flatMap((elements) => reorders(cx, elements));
  const isShort = stops && moving.length === 0;
  const isOpen = domains.some((elements) => hasOpenOrder(cx, elements));
  if (areOrdered(domains) && !isOpen) return { answers: answersOf(cx, e, domains, isShort, test), moving };
  const answers = answersOf(cx, e, domains, false, test);
  if (!orderMatters(cx, answers)) return { answers, moving };
  if (isOpen) inspectStrings(cx, e.span);
  return { answers: answersOf(cx, e, ordered(cx, e.bindings, domains), isShort, test), moving };
}

function answersOf(
  cx: Context,
  e: Quantifier,
  domains: Domains,
  stops: boolean,
  test: (inside: Context) => Term,
): readonly Answer[] {
  const { terms } = cx.m;
  const answers: Answer[] = [];
  let settled: Term = FALSE;
  forEachCombination(cx, e.bindings, domains, (inside, guard) => {
    if (settled === TRUE && stops) return;
    const body = test(inside);
    const decides = terms.and(guard, e.kind === "forall" ? not(body) : body);
    settled = terms.or(settled, decides);
    answers.push({ guard, decides, failures: inside.failures });
  });
  return answers;
}

/** The answers that may decide or fail, of many subsets. Throws `Unsupported` where these are many, too. */
function answersOfSubsets(
  cx: Context,
  e: Quantifier,
  subsets: Iterable<Sym>,
  stops: boolean,
  test: (inside: Context) => Term,
): readonly Answer[] {
  const [{ variable, set }] = e.bindings;
  const answers: Answer[] = [];
  for (const subset of subsets) {
    const inside = bindVariable(derive(cx, { failures: [] }), variable, subset, set.span);
    const body = test(inside);
    const decides = e.kind === "forall" ? not(body) : body;
    if (decides !== FALSE || inside.failures.length > 0)
      answers.push({ guard: TRUE, decides, failures: inside.failures });
    if (decides === TRUE && stops) break;
    if (answers.length > cx.machine.limits.enumeration)
      throw new Unsupported(`more than ${cx.machine.limits.enumeration} subsets would have to be enumerated`, set.span);
  }
  return answers;
}

/** May something fail at one combination where another decides? */
function orderMatters(cx: Context, answers: readonly Answer[]): boolean {
  const isExcused = cx.machine.program.skipsUndefined === true ? isUndefined : (): boolean => false;
  const all = answers.flatMap(({ failures }) => failures.filter((f) => !isExcused(f)));
  if (!mayFail(cx, all)) return false;
  return answers.some(({ failures }, i) => {
    if (failures.length === 0) return false;
    const others = cx.m.terms.any(answers.filter((_, j) => j !== i).map((a) => a.decides));
    return (
      others !== FALSE &&
      failures.some((f) => cx.m.terms.and(f.guard, others) !== FALSE && possible(cx, f.guard, others))
    );
  });
}
