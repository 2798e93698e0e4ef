import { call, junction } from "../../src/core/ir/build.ts";
import type { Expr, Program } from "../../src/core/ir/ir.ts";
import type { StateBit, TransitionSystem } from "./transition-system.ts";
import { type Guard, compositeGuards, hasKey, hasValue, noneOf, placeOf } from "./place.ts";
import { lineOf, valueExpr, type Vocabulary } from "../../src/frontend/print/vocabulary.ts";

/** What a bit says when it is true, on one line: `nodeState[n1] = Active`. */
export function bitText(program: Program, system: TransitionSystem, bit: StateBit): string {
  const words: Vocabulary = { program, names: (v) => (typeof v === "object" && v.kind === "model" ? v.name : null) };
  const place = placeOf(system, bit, words);
  const { fact } = bit;
  const within = (guards: readonly Guard[], e: Expr): string =>
    lineOf(junction("and", [...guards.map((g) => g.expr), e]), words);
  switch (fact.kind) {
    case "composite":
      return within(place.guards, noneOf(place, place.shape.scalars, words));
    case "contains":
      return within(compositeGuards(place, words), call("\\in", valueExpr(fact.element.value, words), place.expr));
    case "defined":
      return within(compositeGuards(place, words), hasKey(place, fact.key, words).expr);
    case "equals":
      return within(place.guards, hasValue(place, fact.value, words));
  }
}
