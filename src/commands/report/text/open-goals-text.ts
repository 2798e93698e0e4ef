import { rewritingAdvice } from "../../../../encodings/first-order/rewriting-advice.ts";
import { describe } from "../../../proofs/induction/obligation.ts";
import type { SizeObstacle } from "../../../semantics/verdict/verdict.ts";
import type { Checked, Induction } from "../../answer/answer.ts";
import { shortName } from "./short-name.ts";

/** The facts that are shown of a model. */
const maxFacts = 30;

/** Shows what is known of the goals without a proof: a counterexample at another size, a model that no instance of a
 *  lemma excludes, or a way to avoid an unsupported expression. */
export function openGoalLines({ verdict }: Checked, { obligations, candidate, only }: Induction): readonly string[] {
  const obstacles = (verdict.kind === "proved" ? verdict.anySize : only?.anySize)?.obstacles ?? [];
  const sketches = obligations.flatMap((o) =>
    o.answer === "unknown" ? sketchLines(describe(o, shortName(candidate)), o.sketch) : [],
  );
  return [...obstacles.flatMap(obstacleLines), ...sketches];
}

function obstacleLines({ constants, kind, reason, counterexample = [], sketch }: SizeObstacle): readonly string[] {
  const subject = constants.join(" and ");
  const advice = kind === "unsupported" ? rewritingAdvice(reason) : undefined;
  if (advice !== undefined) return ["", `For a claim about ${subject}, ${advice}.`];
  if (counterexample.length === 0) return sketchLines(`The claim for other sizes of ${subject}`, sketch);
  const states = counterexample.flatMap((state, i) => [
    `  ${i === 0 ? "State 1" : `State ${i + 1}, changes only`}`,
    ...Object.entries(state)
      .filter(([name, value]) => counterexample[i - 1]?.[name] !== value)
      .map(([name, value]) => `    ${name} = ${value}`),
  ]);
  return [
    "",
    `The counterexample at that size of ${subject}, which was replayed but need not be reachable:`,
    ...states,
  ];
}

function sketchLines(subject: string, facts: readonly string[] = []): readonly string[] {
  if (facts.length === 0) return [];
  const more = facts.length > maxFacts ? [`and ${facts.length - maxFacts} more facts`] : [];
  return [
    "",
    `${subject} seems to fail from a state with these facts (not replayed; ? is any value):`,
    ...[...facts.slice(0, maxFacts), ...more].map((fact) => `  ${fact}`),
  ];
}
