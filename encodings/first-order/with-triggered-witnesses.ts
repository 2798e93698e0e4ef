import type { Formula } from "./formula.ts";

/** Matches a quoted symbol; the start of a quantifier, with its variable and sort; a connective; or a parenthesis. */
const tokens = /\|[^|]*\||\(exists \(\((x\d+) (\w+)\)\) |\((not|and|or) |[()]/g;

/**
 * Returns the asserted formula in which the triggers that it uses also hold of the witnesses of its outermost
 * existential quantifiers. Otherwise Z3 could not instantiate a lemma with these Skolem constants.
 *
 * A trigger holds of every real value (see `Vocabulary.trigger`), so the polarities do not affect soundness.
 */
export function withTriggeredWitnesses(formula: Formula): Formula {
  const triggered = new Set([...formula.matchAll(/\(is(\w+) x\d+\)/g)].map(([, sort]) => sort));
  // for each open parenthesis: the polarity of its operands, which is 0 if they have no Skolem constants, and its end
  const open = [{ polarity: 1, end: ")" }];
  return formula.replaceAll(tokens, (token, name?: string, sort = "", connective?: string) => {
    if (token.startsWith("|")) return token;
    if (token === ")") return open.pop()?.end ?? token;
    const { polarity } = open[open.length - 1];
    const isWitness = name !== undefined && polarity === 1;
    const getsTrigger = isWitness && triggered.has(sort);
    const inner = connective === "not" ? -polarity : connective !== undefined || isWitness ? polarity : 0;
    open.push({ polarity: inner, end: getsTrigger ? "))" : ")" });
    return getsTrigger ? `${token}(and (is${sort} ${name}) ` : token;
  });
}
