// Random expressions survive printing and parsing.
import * as fc from "fast-check";
import { expect, test } from "vitest";
import type { Expr, Program } from "../../../src/core/ir/ir.ts";
import { printValue } from "../../../src/core/value/index.ts";
import { createEvaluator, EvaluationError } from "../../../src/semantics/evaluator/index.ts";
import { expressionModels } from "../../fuzz/wide/spec.ts";
import { closedBody, modelOf, roundTrip, writtenDefinitions } from "./round-trip.ts";
import { isLong } from "../../long-checks.ts";

const scale = isLong ? 40 : 1;
const widths = fc.constantFrom(0, 20, 40, 100);

const infix = String.raw`=> <=> /\ \/ = # \in \notin \subseteq \union \intersect \ + - * ^ % \div < <= .. \o :> @@ \X ++ \prec`;

/**
 * A grammar without types, with productions separated by ";" or a line break. `$` is a hole for a constant expression,
 * `§` a hole for an action, and `¤` a new bound name, which `¤b` and `¤c` extend to further names.
 */
const constantForms = [
  ...infix.split(" ").map((operator) => `$ ${operator} $`),
  ...String.raw`$ /\ $ /\ $; $ \/ $ \/ $; $ \X $ \X $; ~$; -$; SUBSET $; UNION $; DOMAIN $; $^+; $[$]; $[$, $]; $.f; {$}
{$, $}; <<$, $>>; <<$>>; [$ -> $]; [f |-> $, g |-> $]; [f : $]; [$ EXCEPT ![$].f = $, ![$, $] = @ + $]; IF $ THEN $ ELSE $
CASE $ -> $ [] $ -> $; CASE $ -> $ [] OTHER -> $; \A ¤ \in $ : ¤ /\ $; \E ¤, ¤b \in $, <<¤c, ¤d>> \in $ : $; \E ¤ : $
CHOOSE ¤ \in $ : $; CHOOSE <<¤, ¤b>> : $; {¤ \in $ : $}; {$ : ¤ \in $}; {(¤ \in $) : ¤ \in $}; [¤ \in $, ¤b \in $ |-> $]
LET ¤ == $ IN $; LET ¤(¤b, ¤c(_)) == ¤c($) ¤d == $ IN ¤($, LAMBDA ¤e : $); LET ¤[¤b \in $] == ¤[$] IN $; N \in $
LET RECURSIVE ¤(_) ¤b == ¤($) ¤(¤c) == ¤b + $ IN $; SelectSeq($, LAMBDA ¤ : $); I($)!Op($); Hidden($); I($)!%%($, $)`.split(
    /; |\n/,
  ),
];
const actionForms = String.raw`$'; UNCHANGED $; [§]_$; <<§>>_$; ENABLED §; § /\ §; § \/ §; § => §; ~§; § \cdot §; $'[$]; $'.f`;
const temporalForms = String.raw`[]$; <>[]$; [][§]_$; []<><<§>>_$; WF_$(§) /\ SF_x(§); $ ~> ~[]$; $ -+-> $; \EE ¤ : []$`;

/** Generates fully parenthesized expressions from the forms. Each `¤` is numbered by its depth, to avoid shadowing. */
function texts(forms: readonly string[], depth: number): fc.Arbitrary<string> {
  if (depth === 0) return fc.constantFrom("1", "N", '"s"', "TRUE", "{}", "<<>>", "x", "Int", "I(N)!Zero");
  return fc.constantFrom(...forms).chain((form) => {
    const holes = [...form.matchAll(/[$§]/g)].map(([hole]) =>
      fc.oneof(texts([], 0), texts(hole === "$" ? constantForms : actionForms.split("; "), depth - 1)),
    );
    return fc.tuple(...holes).map((parts) => {
      const rest = [...parts];
      return form.replaceAll("¤", `v${depth}`).replace(/[$§]/g, () => `(${rest.shift()})`);
    });
  });
}

test("printing and parsing changes no expression, at any width", async () => {
  const all = [constantForms, constantForms, actionForms.split("; "), temporalForms.split("; ")];
  const bodies = fc.array(fc.oneof(...all.map((forms) => texts(forms, 4))), { minLength: 20, maxLength: 20 });
  const Inner = "EXTENDS Integers\nCONSTANT C\nOp(v1) == v1 + C\nZero == 0\na %% b == a";
  const head = String.raw`EXTENDS Integers, Sequences, TLC
CONSTANT N
VARIABLE x
a ++ b == a
a \prec b == b
a^+ == a
I(c) == INSTANCE Inner WITH C <- c
LOCAL Hidden(v1) == \E v2 \in v1 : v2`;
  await fc.assert(
    fc.property(bodies, widths, (sources, width) => {
      const model = modelOf({ Spec: [head, ...sources.map((text, i) => `D${i} == ${text}`)].join("\n"), Inner });
      const exprs = sources.flatMap((_, i) => model.lowered?.find(`D${i}`)?.body ?? []);
      expect(roundTrip(model, exprs, { width })).toMatchObject({ faults: [], unprintable: [] });
    }),
    { numRuns: 15 * scale, endOnFailure: true },
  );
});

/** Returns the value of `e`, or "error", in each of the first ten initial states. */
function valuesOf(program: Program, init: Expr, e: Expr): readonly string[] {
  const evaluator = createEvaluator(program);
  return evaluator
    .initialStates(init)
    .slice(0, 10)
    .map(({ values }) => {
      try {
        return printValue(evaluator.state(e, values));
      } catch (error) {
        if (error instanceof EvaluationError) return "error";
        throw error;
      }
    });
}

test("an expression keeps its value when the operators and instances that it uses are inlined", async () => {
  await fc.assert(
    fc.property(expressionModels(), widths, ({ spec, config }, width) => {
      // make the generated spec's helper operators and instances LOCAL, so that the printer must inline them
      const hidden = spec.replace(
        /^(?=(?:p0|Sum|Fact|Down|Twice|Double|Apply|Map|Reverse|In|Outer)\b.* ==)/gm,
        "LOCAL ",
      );
      const model = modelOf({ Spec: hidden }, config);
      const definitions = model.lowered === null ? [] : writtenDefinitions(model.lowered.program);
      const exprs = definitions.map(closedBody);
      const { faults, unprintable, program, parsed } = roundTrip(model, exprs, { width });
      expect([...faults, ...unprintable]).toEqual([]);
      const init = definitions.findIndex(({ name }) => name === "Init");
      const out = definitions.findIndex(({ name }) => name === "Out"); // the random expression
      const initAgain = parsed[init];
      const outAgain = parsed[out];
      if (model.lowered === null || program === null || initAgain === null || outAgain === null) throw new Error(spec);
      expect(valuesOf(program, initAgain, outAgain)).toEqual(valuesOf(model.lowered.program, exprs[init], exprs[out]));
    }),
    { numRuns: 15 * scale },
  );
});
