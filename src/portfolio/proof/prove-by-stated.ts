import { proveStated, type StatedResult } from "./prove-stated.ts";
import { statedPredicates } from "../../transforms/predicates/stated-predicates.ts";
import { textInPlace } from "../../transforms/text/text-in-place.ts";
import { splitConjuncts } from "../../eval/problem/split-conjuncts.ts";
import type { Expr, Problem } from "../../core/ir/ir.ts";
import { sameExpression } from "../../core/ir/same-expression.ts";
import type { Lowered } from "../../frontend/lower/lowered.ts";
import type { Model } from "../../frontend/model/index.ts";
import { engineOptions, type OneWayOptions } from "./prove-one-way.ts";
import { withTexts } from "../../transforms/text/with-texts.ts";
import type { Options } from "../options.ts";

/** What the spec says of single states, as a proof, or as lemmas for one. */
export function proveByStated(
  model: Model,
  problem: Problem,
  options: Options,
  own: OneWayOptions,
): Promise<StatedResult> {
  const stated = model.lowered === null ? [] : statedPredicates(model.lowered);
  return proveStated(
    { ...problem, liveness: [] },
    stated,
    (conjuncts) => textsOf(model, conjuncts),
    engineOptions(model, problem, options, own),
    own.reporter,
  );
}

/** The texts of those conjuncts that say the same in the root module. One that comes from another module may speak of
 *  names that the root module does not have, or has for something else. */
async function textsOf(model: Model, conjuncts: readonly Expr[]): Promise<readonly string[]> {
  const texts = new Map(conjuncts.map((e) => [keyOf(e), textInPlace(e.span, model.sources)]));
  const { lowered } = await withTexts(
    model,
    [...texts.values()].filter((text) => text !== null),
  );
  if (lowered === null) return [];
  const said = conjunctsOf(lowered).flatMap((expr) => {
    const text = texts.get(keyOf(expr)) ?? null;
    const read = text === null ? null : lowered.find(text);
    return text !== null && read !== null && sameExpression(expr, read.body, new Map()) ? [text] : [];
  });
  return [...new Set(said)];
}

const conjunctsOf = (lowered: Lowered): readonly Expr[] =>
  statedPredicates(lowered).flatMap((one) => splitConjuncts(lowered.program, one).map(({ expr }) => expr));

const keyOf = ({ span: { file, start, end } }: Expr): string => `${file}:${start}:${end}`;
