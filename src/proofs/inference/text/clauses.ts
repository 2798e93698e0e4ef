// Lemmas as people write them. The search keeps a lemma as the states that it excludes, such as
// `\E m \in msgs : m.type = "ack" /\ \E n \in Node : m.to = n /\ done[n] # TRUE`. A certificate says
// `\A m \in msgs, n \in Node : m.type = "ack" /\ m.to = n => done[n]`, and joins the lemmas with one premise.
import { freeLocals } from "../../../core/ir/free-locals.ts";
import { bind, implication } from "../../../core/ir/build.ts";
import type { Expr } from "../../../core/ir/ir.ts";
import { canonicalKey } from "../logic/canonical-key.ts";
import { and, conjunctsOf, not, or } from "../logic/connectives.ts";
import { binder, boundBy, type Node, same, use, type Variable } from "../logic/node.ts";
import { substituteAll } from "../logic/rewrite.ts";
import type { Survey } from "../sample/survey.ts";
import { guarded } from "./guards.ts";
import type { Writer } from "./to-ir.ts";

/** No values of the variables satisfy all the literals. The last one is the negated conclusion. */
interface Clause {
  readonly prefix: readonly (readonly [Variable, Node])[];
  readonly literals: readonly Node[];
}

/** The variables of a clause are permuted only up to this number. */
const maxPermuted = 4;

/** Returns lemmas that together exclude the same states as these guarded formulas, with as few premises as it can. */
export function asImplications(excluded: readonly Node[], survey: Survey, writer: Writer): readonly Expr[] {
  let rest = excluded.map((bad) => readingsOf(clauseOf(bad, survey), survey));
  const clauses: (readonly [index: number, Clause])[] = [];
  const all = rest;
  while (rest.length > 0) {
    const groups = new Map<string, (readonly [readonly Clause[], Clause])[]>();
    for (const readings of rest)
      for (const [key, clause] of new Map(readings.toReversed().map(withPremiseKey)))
        groups.getOrInsert(key, []).push([readings, clause]);
    const [largest] = [...groups.values()].sort((a, b) => b.length - a.length);
    const [[first]] = largest;
    const isJoined = largest.length > 1 && largest[0][1].literals.length > 1;
    const taken = isJoined ? largest.map(([readings]) => readings) : [first];
    clauses.push([all.indexOf(first), isJoined ? joined(largest.map(([, clause]) => clause)) : first[0]]);
    rest = rest.filter((readings) => !taken.includes(readings));
  }
  return clauses.sort(([a], [b]) => a - b).map(([, clause]) => written(clause, writer));
}

const closed = ({ prefix, literals }: Clause): Node =>
  prefix.reduceRight((body, [x, set]) => binder("some", x, set, body), and(...literals));

/** Whether the clause can be evaluated in this order. */
const isGuarded = (clause: Clause, survey: Survey): boolean => same(guarded(closed(clause), survey), closed(clause));

/** Moves each \E to the front, unless its set needs a guard. */
function clauseOf(bad: Node, survey: Survey): Clause {
  const prefix: (readonly [Variable, Node])[] = [];
  const literals: Node[] = [];
  const collect = (f: Node): void => {
    const x = f.op === "some" && !prefix.some(([y]) => y === boundBy(f)) ? boundBy(f) : undefined;
    const [set, body] = f.parts;
    if (
      x === undefined ||
      body.op === "constant" ||
      !isGuarded({ prefix: [...prefix, [x, set]], literals: [] }, survey)
    ) {
      literals.push(f);
      return;
    }
    prefix.push([x, set]);
    conjunctsOf(body).forEach(collect);
  };
  conjunctsOf(bad).forEach(collect);
  return { prefix, literals };
}

/** The negation of such a literal makes a positive conclusion. */
const isNegative = ({ op, head }: Node): boolean =>
  ["#", "notin", "false", "<", "all"].includes(op) || (head.op === "call" && head.isNegated);

/** Returns the clause with each possible conclusion, the most natural one first. */
function readingsOf(clause: Clause, survey: Survey): readonly Clause[] {
  const { literals } = clause;
  const isDisequality = ({ op, parts }: Node): boolean => op === "#" && parts.every((part) => part.op === "variable");
  const rank = (f: Node): number => (isDisequality(f) ? 1 : 2 * Number(isNegative(f)));
  const readings = literals
    .toReversed()
    .sort((a, b) => rank(b) - rank(a))
    .map((last) => ({ ...clause, literals: [...literals.filter((f) => f !== last), last] }))
    .filter((reading) => reading.literals.at(-1) === literals.at(-1) || isGuarded(reading, survey));
  return readings.length > 0 ? readings : [clause];
}

/** Returns a key for the premise, and the clause with its variables in the order that gives this key. */
function withPremiseKey(clause: Clause): readonly [string, Clause] {
  const premise = clause.literals.slice(0, -1);
  const isFree = clause.prefix.length <= maxPermuted && clause.prefix.every(([, set]) => set.free.length === 0);
  const keyed = (isFree ? permutations(clause.prefix) : [clause.prefix]).map(
    (prefix) => [canonicalKey(closed({ prefix, literals: premise })), { ...clause, prefix }] as const,
  );
  return keyed.reduce((least, other) => (other[0] < least[0] ? other : least));
}

const permutations = <T>(items: readonly T[]): readonly (readonly T[])[] =>
  items.length <= 1
    ? [items]
    : items.flatMap((item, i) => permutations(items.toSpliced(i, 1)).map((rest) => [item, ...rest]));

/** Precondition: the clauses have one premise, up to the names of their variables. */
function joined([first, ...others]: readonly Clause[]): Clause {
  const renamed = ({ prefix, literals }: Clause): readonly Node[] =>
    literals
      .slice(-1)
      .map((last) => substituteAll(last, new Map(prefix.map(([x], i) => [x, use(first.prefix[i][0])]))));
  return {
    ...first,
    literals: [...first.literals.slice(0, -1), or(...first.literals.slice(-1), ...others.flatMap(renamed))],
  };
}

function written({ prefix, literals }: Clause, writer: Writer): Expr {
  // the sets that mention no bound variable come first, so that they share one quantifier
  const isDependent = ([, set]: Clause["prefix"][number]): number => Number(set.free.length > 0);
  const { bindings, scope } = writer.bind(prefix.toSorted((a, b) => isDependent(a) - isDependent(b)));
  const premises = literals.slice(0, -1).map((premise) => writer.write(premise, scope));
  const body = implication(premises, writer.write(not(and(...literals.slice(-1))), scope));
  // the sets of one quantifier cannot mention its variables
  return bindings.reduceRight((inner, binding, i) => {
    const isIndependent =
      inner.kind === "forall" &&
      i < bindings.length - 1 &&
      inner.bindings.every(({ set }) => !freeLocals(set).has(binding.variable.id));
    return isIndependent ? bind("forall", [binding, ...inner.bindings], inner.body) : bind("forall", [binding], inner);
  }, body);
}
