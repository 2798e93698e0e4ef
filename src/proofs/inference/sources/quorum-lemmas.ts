// The forward source of lemmas. A step that a quorum enables leaves a trace in the state: a leader, a commit, a message.
// The lemma says that each such trace still has a quorum behind it, with as much of the guard as stays true in the sample:
// `\A n \in Node : role[n] = "leader" => \E Q \in Quorum : \A q \in Q : term[q] >= term[n]`.
import { domainList, isFunction, type Value } from "../../../core/value/index.ts";
import { uses } from "../../../runtime/index.ts";
import { canonicalKey } from "../logic/canonical-key.ts";
import { and, not } from "../logic/connectives.ts";
import { holds, isIn, isScalar, isSet, valueOf } from "../logic/evaluate.ts";
import { atMost, equal, less, member } from "../logic/formulas.ts";
import {
  binder,
  boundBy,
  constant,
  constantOf,
  contains,
  type Frame,
  type Node,
  node,
  plain,
  same,
  use,
  Variable,
  variableOf,
  walk,
} from "../logic/node.ts";
import { replace, rewrite } from "../logic/rewrite.ts";
import { apply, domain, length } from "../logic/terms.ts";
import { newCells } from "../sample/changes.ts";
import { type Sample, type State, successorsOf } from "../sample/sample.ts";
import type { Survey } from "../sample/survey.ts";
import { tagsOf } from "./preconditions/closure.ts";
import { Cube } from "./preconditions/cube.ts";
import { followStep } from "./preconditions/follow-step.ts";
import type { Rule } from "./preconditions/instantiate.ts";

/** The sampled states whose steps are looked at, and the steps of each kind that are followed. */
const maxStates = 400;
const stepsPerKind = 3;

/** A value that a step has stored: `subject` reads it in the new state, and `value` computes it from the old one. */
interface Effect {
  readonly subject: Node;
  readonly value: Node;
}

/** Returns the states in which a rule is broken. */
export const violationOf = ({ variables, trigger, conclusion }: Rule): Node =>
  variables.reduceRight((body, [x, set]) => binder("some", x, set, body), and(trigger, not(conclusion)));

export function quorumRules(next: Node, sample: Sample, survey: Survey): readonly Rule[] {
  if (!uses("quorumLemmas") || !contains(next, choosesSet)) return [];
  const rules = new Map<string, Rule>();
  const counts = new Map<string, number>();
  const configured = sample.spread.filter(({ constants }) => constants === sample.configured);
  for (const after of configured.slice(0, maxStates).flatMap(successorsOf)) {
    const kind = [
      ...new Set(newCells(after, after.parent).map(({ field, value }) => `${field} ${shapeOf(value)}`)),
    ].join();
    const count = (counts.get(kind) ?? 0) + 1;
    counts.set(kind, count);
    if (count > stepsPerKind || after.parent === null) continue;
    const step = { values: after.parent.values, next: after.values, constants: after.constants };
    for (const rule of rulesOfStep(new Cube(step, survey), next, after, sample))
      rules.set(canonicalKey(violationOf(rule)), rule);
  }
  return [...rules.values()];
}

/** Whether the node is an \E whose body quantifies over the members of its variable. */
const choosesSet = (n: Node): boolean =>
  n.op === "some" &&
  contains(n.parts[1], ({ op, parts }) => op !== "apply" && parts.some((part) => variableOf(part) === boundBy(n)));

const shapeOf = (value: Value): string =>
  typeof value === "string"
    ? value
    : typeof value === "object" && value.kind === "record"
      ? value.values.map(shapeOf).join("")
      : "";

function rulesOfStep(cube: Cube, next: Node, after: State, sample: Sample): readonly Rule[] {
  const { guards, updates } = followStep(cube, next);
  for (const guard of guards) cube.assume(guard);
  const quorums = [...cube.variables.keys()].filter(({ value }) => isSet(value) && value.elements.every(isScalar));
  if (quorums.length === 0) return [];
  const written = [...updates].map(([index, value]) => ({ subject: node({ op: "state", index }), value }));
  const effects = written.flatMap((effect) => effectsIn(cube, effect, after));
  return quorums.flatMap((quorum) => {
    const facts = [...guardsAbout(cube, quorum), ...writesTo(cube, quorum, written)];
    return effects.flatMap((effect) => ruleFor({ cube, quorum, facts, effects, after, sample }, effect) ?? []);
  });
}

/** Splits an update into the scalars and records that it stores. An added element gets a variable. */
function effectsIn(cube: Cube, { subject, value: written }: Effect, after: Frame): readonly Effect[] {
  const value = cube.resolved(written);
  const [old, second, third] = value.parts;
  const within = (inner: Node, term: Node): readonly Effect[] =>
    effectsIn(cube, { subject: inner, value: term }, after);
  const stored = cube.valueOf(value);
  if (same(subject, value) || stored === undefined) return [];
  switch (value.op) {
    case "except":
      return [...within(subject, old), ...within(apply(subject, second), third)];
    case "function":
      return [...cube.variables.keys()]
        .filter((x) => isIn(x.value, cube.valueOf(old)) && same(cube.ranges(x) ?? value, old))
        .flatMap((x) => within(apply(subject, use(x)), apply(value, use(x))));
    case "append": {
      const index = cube.declare("k", domain(subject), valueOf(length(subject), after) ?? 0, true);
      return [{ subject: apply(subject, index), value: second }];
    }
    case "union":
      return value.parts
        .flatMap(({ op, parts }) => (op === "set" ? parts.map((part) => cube.resolved(part)) : []))
        .map((added) => ({
          subject: cube.declare(added.op === "record" ? "m" : "x", subject, cube.valueOf(added) ?? 0),
          value: added,
        }));
    default:
      return isScalar(stored) || value.op === "record" ? [{ subject, value }] : [];
  }
}

const guardsAbout = (cube: Cube, quorum: Variable): readonly Node[] =>
  cube.literals.flatMap(({ formula }) =>
    formula.op === "all" && variableOf(formula.parts[0]) === quorum ? [formula] : [],
  );

/** Returns what an update such as `[n \in Node |-> IF n \in Q THEN t ELSE term[n]]` makes true of the members. */
function writesTo(cube: Cube, quorum: Variable, written: readonly Effect[]): readonly Node[] {
  return written.flatMap(({ subject, value }) => {
    if (value.op !== "function" || !value.free.includes(quorum)) return [];
    const q = new Variable("q");
    const isMember = member(use(q), use(quorum));
    const stored = replace(apply(value, use(q)), isMember, constant(true));
    const cell = apply(subject, use(q));
    if (stored.free.includes(q)) return [];
    const isNumber = typeof cube.valueOf(stored) === "number";
    // not simplified, so that the stored term can still be recognized
    return [binder("all", q, use(quorum), plain(isNumber ? "<=" : "=", stored, cell))];
  });
}

interface Context {
  readonly cube: Cube;
  readonly quorum: Variable;
  /** What holds of the quorum's members. Its other terms are those of the old state. */
  readonly facts: readonly Node[];
  readonly effects: readonly Effect[];
  readonly after: State;
  readonly sample: Sample;
}

/** Returns the strongest rule about the subject of an effect that the sample allows; null if there is none. */
function ruleFor({ cube, quorum, facts, effects, after, sample }: Context, effect: Effect): Rule | null {
  const { subject } = effect;
  const own = [...cube.variables].filter(([x]) =>
    [subject, ...subject.free.flatMap((y) => cube.ranges(y) ?? [])].some(({ free }) => free.includes(x)),
  );
  const variables = own.map(([x, { set }]) => [x, set] as const);
  const isOwn = (x: Variable): boolean => own.some(([y]) => x === y);
  const sets = cube.ranges(quorum);
  if (sets === undefined || isOwn(quorum) || !sets.free.every(isOwn)) return null;
  const readable = [effect, ...effects.filter((other) => other !== effect && other.subject.free.every(isOwn))];
  const stored = readable
    .flatMap((one) => componentsOf(one, after))
    .filter(({ value }) => constantOf(value) === undefined);
  const trigger = triggerOf(cube, effect, after);
  const ruleWith = (body: Node): Rule => ({
    variables,
    subject,
    trigger,
    conclusion: binder("some", quorum, sets, body),
  });
  const isPlausible = (rule: Rule): boolean => sample.findCommon(violationOf(rule), "all") === undefined;
  const isClosed = (fact: Node): boolean => fact.free.every((x) => x === quorum || isOwn(x));
  const restated = facts
    .map((fact) =>
      rewrite(fact, (n) => stored.find(({ value }) => same(value, n) && !isOwn(variableOf(n) ?? quorum))?.subject),
    )
    .filter((fact) => isClosed(fact) && holds(fact, after) && fact.free.length + Number(variables.length === 0) > 1);
  let body = constant(true);
  for (const fact of restated) if (isPlausible(ruleWith(and(body, fact)))) body = and(body, fact);
  if (body.op !== "constant") return ruleWith(body);
  return restated.flatMap((fact) => forSomeValue(cube, fact, ruleWith(fact), isPlausible) ?? [])[0] ?? null;
}

/** Returns the effect on each field of a record or tuple. */
function componentsOf({ subject, value }: Effect, after: Frame): readonly Effect[] {
  const stored = valueOf(subject, after);
  if (stored === undefined || !isFunction(stored) || (value.op !== "record" && value.op !== "tuple"))
    return [{ subject, value }];
  return domainList(stored).map((key) => ({
    subject: apply(subject, constant(key)),
    value: apply(value, constant(key)),
  }));
}

/** Returns the test that the subject has been written: its kind, the constant that was stored, or that it has changed. */
function triggerOf(cube: Cube, { subject, value }: Effect, after: State): Node {
  const x = variableOf(subject);
  if (x !== undefined) return tagsOf(cube).get(x) ?? constant(true);
  if (constantOf(value) !== undefined) return equal(subject, value);
  let initial = after;
  while (initial.parent !== null) initial = initial.parent;
  const first = valueOf(subject, initial);
  if (first === undefined) return constant(true);
  return typeof first === "number" ? less(constant(first), subject) : not(equal(subject, constant(first)));
}

/**
 * A fact may stay true only of the value that some term had, such as the epoch in which a node has committed. Returns
 * the rule that some value takes the place of that term, and is at most a related term if one bounds it.
 */
function forSomeValue(cube: Cube, fact: Node, rule: Rule, isPlausible: (rule: Rule) => boolean): Rule | null {
  const terms: Node[] = [];
  walk(fact, (n) => {
    const isNumber = n.op === "apply" && cube.isGround(n) && typeof cube.valueOf(n) === "number";
    if (isNumber && !same(n, rule.subject)) terms.push(n);
    return !isNumber;
  });
  for (const term of terms) {
    const [place, e] = [cube.placeOf(term), new Variable("e")];
    const home = cube.survey.homeOf(place, cube.valueOf(term) ?? 0);
    if (home === null) continue;
    const bounds = cube.survey.states
      .map((f) => apply(f, term.parts[1]))
      .filter((t) => cube.placeOf(t)?.sort === place?.sort && typeof cube.valueOf(t) === "number");
    const ruleWith = (limits: readonly Node[]): Rule => {
      const body = and(...limits.map((bound) => atMost(use(e), bound)), replace(rule.conclusion, term, use(e)));
      return { ...rule, conclusion: binder("some", e, home, body) };
    };
    if (!isPlausible(ruleWith([]))) continue;
    const limits = bounds.filter((bound) => isPlausible(ruleWith([bound])));
    const isLeast = (a: Node): boolean => limits.every((b) => isPlausible({ ...rule, conclusion: atMost(a, b) }));
    return ruleWith(limits.filter(isLeast).slice(0, 1));
  }
  return null;
}
