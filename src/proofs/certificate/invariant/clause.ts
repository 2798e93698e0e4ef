import { call, junction, literal } from "../../../core/ir/build.ts";
import type { Expr } from "../../../core/ir/ir.ts";
import type { StateBit, TransitionSystem } from "../../../../encodings/finite-domains/transition-system.ts";
import type { Ground } from "../../../../encodings/tla/values/sym.ts";
import { type Cube, bitOf, isPositive } from "../../../../encodings/finite-domains/cube.ts";
import {
  type Guard,
  type Place,
  compositeGuards,
  guard,
  hasKey,
  hasValue,
  keyOf,
  noneOf,
  placeKey,
  placeOf,
} from "../../../../encodings/finite-domains/place.ts";
import { enumeration, hasOperators, valueExpr, type Vocabulary } from "../../../frontend/print/vocabulary.ts";

/** A clause: if all premises hold, one of the conclusions does. Clauses that say the same of different values
 *  differ in these values only, and in the order. */
export interface Clause {
  readonly premises: readonly Saying[];
  readonly conclusions: readonly Conclusion[];
}

/** A thing that a cube says, with its negation. `weight`: how well the negation reads as a conclusion; below 0: others
 *  can only be read where it holds. */
export interface Saying extends Guard {
  readonly negated: Expr;
  readonly weight: number;
}

/** A thing that may be the case, together with the guards under which it can be read. */
export interface Conclusion extends Guard {
  readonly guards: readonly Guard[];
}

/** What the literals of a cube say about one place. */
interface Group {
  readonly place: Place;
  readonly bits: { readonly bit: StateBit; readonly positive: boolean }[];
}

/** The clause that excludes `cube`. Literals about one place are said together: where a value is excluded from
 *  some alternatives, the clause names the others. */
export function clauseOf(system: TransitionSystem, cube: Cube, words: Vocabulary): Clause {
  if (cube.length === 0) return { premises: [], conclusions: [{ ...guard(literal(false)), guards: [] }] };
  const groups = new Map<string, Group>();
  for (const literal of cube) {
    const bit = system.bits[bitOf(literal)];
    const inside = bit.fact.kind === "contains" || bit.fact.kind === "defined";
    const key = `${placeKey(bit)} ${inside ? "inside" : "value"}`;
    const group = groups.get(key) ?? { place: placeOf(system, bit, words), bits: [] };
    group.bits.push({ bit, positive: isPositive(literal) });
    groups.set(key, group);
  }
  const said = new Said();
  // what is said for sure first: it says that parts are there which the others speak of
  for (const g of groups.values()) isInside(g) ? sayInside(said, g, words, true) : sayValue(said, g, words, true);
  for (const g of groups.values()) isInside(g) ? sayInside(said, g, words, false) : sayValue(said, g, words, false);
  return said;
}

const isInside = (g: Group): boolean => g.bits[0].bit.fact.kind === "contains" || g.bits[0].bit.fact.kind === "defined";

/** A predicate as a premise; by default one that guards others. */
export const saying = ({ expr, key, length }: Guard, weight = -1): Saying => ({
  expr,
  key,
  length,
  negated: expr.kind === "builtin" && expr.operator === "\\in" ? { ...expr, operator: "\\notin" } : call("~", expr),
  weight,
});

class Said implements Clause {
  readonly premises: Saying[] = [];
  readonly conclusions: Conclusion[] = [];

  premise(guards: readonly Guard[], premise: Saying): void {
    for (const g of guards) this.#add(saying(g));
    this.#add(premise);
  }

  #add(premise: Saying): void {
    const i = this.premises.findIndex((p) => p.key === premise.key);
    if (i < 0) this.premises.push(premise);
    else if (premise.weight < this.premises[i].weight)
      this.premises[i] = { ...this.premises[i], weight: premise.weight };
  }

  knows(guards: readonly Guard[]): boolean {
    return guards.every((g) => this.premises.some((p) => p.key === g.key));
  }

  /** The predicate is the case only if the guards hold too. */
  conclusion(guards: readonly Guard[], { expr, key, length }: Guard): void {
    const conclusion = { expr, key, length, guards: guards.filter((g) => !this.knows([g])) };
    if (!this.conclusions.some((c) => c.key === key && conclusionKey(c) === conclusionKey(conclusion)))
      this.conclusions.push(conclusion);
  }
}

/** Returns the conjunction of a conclusion's guards and its predicate. */
export const guarded = ({ guards, expr }: Conclusion): Expr => junction("and", [...guards.map((g) => g.expr), expr]);

const conclusionKey = (c: Conclusion): string => [...c.guards, c].map(({ key }) => key).join(" and ");

/** Identifies a clause up to the order of its parts. A premise may be written in either polarity. */
export const clauseKey = ({ premises, conclusions }: Clause): string =>
  [...premises.map((p) => `${p.key} or else ${keyOf(p.negated)}`), ...conclusions.map(conclusionKey)].sort().join("\n");

function sayInside(said: Said, { place, bits }: Group, words: Vocabulary, positive: boolean): void {
  const guards = compositeGuards(place, words);
  const facts = bits.filter((b) => b.positive === positive).map(({ bit }) => bit.fact);
  const elements = facts.flatMap((f) => (f.kind === "contains" ? [valueExpr(f.element.value, words, "element")] : []));
  const say = (g: Guard): void => (positive ? said.premise(guards, saying(g, 1)) : said.conclusion(guards, g));
  for (const fact of facts) if (fact.kind === "defined") say(hasKey(place, fact.key, words));
  if (!positive || elements.length < 3) elements.forEach((e) => say(guard(call("\\in", e, place.expr))));
  else said.premise(guards, saying(guard(call("\\subseteq", enumeration(elements), place.expr)), 0));
}

/** What a value may be: of the scalars these, and a set or a function if `composite`. */
interface Alternatives {
  readonly scalars: readonly Ground[];
  readonly composite: boolean;
}

function sayValue(said: Said, { place, bits }: Group, words: Vocabulary, positive: boolean): void {
  const { shape, guards } = place;
  const certain = bits.some((b) => b.positive) || guards.length === 0;
  if (certain !== positive) return;
  const has = (of: Alternatives, bit: StateBit): boolean =>
    bit.fact.kind === "equals" ? of.scalars.includes(bit.fact.value) : of.composite;
  const all: Alternatives = { scalars: shape.scalars, composite: shape.set !== null || shape.function !== null };
  const fits = (one: Alternatives): boolean => bits.every((b) => has(one, b.bit) === b.positive);
  const rest: Alternatives = {
    scalars: all.scalars.filter((s) => fits({ scalars: [s], composite: false })),
    composite: all.composite && fits({ scalars: [], composite: true }),
  };
  const excluded: Alternatives = {
    scalars: all.scalars.filter((s) => !rest.scalars.includes(s)),
    composite: all.composite && !rest.composite,
  };
  const size = (a: Alternatives): number => a.scalars.length + (a.composite ? 1 : 0);
  const negated = oneOf(place, excluded, rest, words);
  // of the two ways to say it, the shorter one decides the side
  if (bits.some((b) => b.positive) || (size(rest) <= size(excluded) && said.knows(guards))) {
    const weight = isBoolean(rest) ? booleanWeight(rest) : 2;
    const expr = oneOf(place, rest, excluded, words);
    said.premise(guards, { expr, key: keyOf(expr), length: null, negated, weight });
  } else said.conclusion(guards, guard(negated));
}

/** Of two booleans, the one that is false in the premise reads better as the conclusion. */
const booleanWeight = ({ scalars }: Alternatives): number => (scalars[0]?.value === false ? 1.5 : 0);

const isBoolean = (a: Alternatives): boolean => a.scalars.every((s) => typeof s.value === "boolean");

/** That the value is one of `some`, and so none of `others`; together they are all that it may be. */
function oneOf(place: Place, some: Alternatives, others: Alternatives, words: Vocabulary): Expr {
  if (some.composite) return noneOf(place, others.scalars, words);
  if (some.scalars.length === 0) return literal(false);
  if (some.scalars.length === 1) return hasValue(place, some.scalars[0], words);
  if (!others.composite && others.scalars.length === 1) return noneOf(place, others.scalars, words);
  const compared = hasOperators(words.program, "<", ">") ? segment(place.expr, some, others) : null;
  return compared ?? call("\\in", place.expr, enumeration(some.scalars.map((s) => valueExpr(s.value, words))));
}

/** An upper or a lower part of the numbers that there are, by comparison. */
function segment(e: Expr, some: Alternatives, others: Alternatives): Expr | null {
  const numbers = (a: Alternatives): readonly number[] =>
    a.scalars.map((s) => s.value).filter((v): v is number => typeof v === "number");
  const [mine, theirs] = [numbers(some), numbers(others)];
  if (
    mine.length < some.scalars.length ||
    theirs.length < others.scalars.length ||
    others.composite ||
    theirs.length === 0
  )
    return null;
  if (Math.min(...mine, ...theirs) < 0) return null;
  if (Math.min(...mine) > Math.max(...theirs)) return call(">", e, literal(Math.max(...theirs)));
  if (Math.max(...mine) < Math.min(...theirs)) return call("<", e, literal(Math.min(...theirs)));
  return null;
}
