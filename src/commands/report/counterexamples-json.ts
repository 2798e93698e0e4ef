import { nameSteps } from "../../analysis/explain/index.ts";
import type { Checked, Induction } from "../answer/answer.ts";
import { headline } from "../answer/headline.ts";
import type { ListedGoal } from "../answer/listed-goal.ts";
import type { LemmaTest } from "../answer/lemma-test.ts";
import { describe } from "../../proofs/induction/obligation.ts";
import { actionText, type ItfTrace, toItf } from "../../core/trace/index.ts";
import { restrictionText } from "../../semantics/verdict/restriction.ts";
import { type Counterexample, isCounterexample } from "../../semantics/verdict/verdict.ts";
import { whyJson } from "./explain-json.ts";
import { explainObligation, lemmaSentence } from "./failing-lemmas.ts";
import { type Witness, witnessSentence } from "../answer/witness.ts";
import type { Report } from "./report.ts";
import { describePlace } from "../../core/diagnostic/index.ts";

/** Returns the fields `counterexamplesToInduction` and `lemmaTests` of the JSON report of `induct`. Both are absent if
 *  no obligation fails. A failure of initiation is an ordinary counterexample, and is not listed here. */
export function counterexamplesJson(answer: Checked, induction: Induction): Partial<Report> {
  const { problem, model } = answer;
  const { obligations, candidate, lemmaTests = [] } = induction;
  if (problem === null || !obligations.some((obligation) => obligation.answer === "fails")) return {};
  const counterexamplesToInduction = obligations
    .filter((obligation) => obligation.kind !== "initiation")
    .flatMap((obligation) =>
      obligation.counterexamples.filter(isCounterexample).map((verdict) => {
        const { why, variables } = explainObligation(problem, obligation.conjunct, verdict, model.sources);
        const action = nameSteps(problem, verdict.trace).states.at(-1)?.action ?? null;
        return {
          obligation: describe(obligation, candidate.name),
          conjunct: obligation.conjunct.name,
          action: action && actionText(action),
          variables,
          why: why && whyJson(why, model.sources),
          trace: traceJson(verdict, answer),
        };
      }),
    );
  return { counterexamplesToInduction, lemmaTests: lemmaTests.map((test) => lemmaTestJson(test, answer)) };
}

function lemmaTestJson(test: LemmaTest, answer: Checked): unknown {
  const common = { conjunct: test.lemma.name, status: test.status, message: lemmaSentence(test) };
  if (test.status === "false") return { ...common, trace: traceJson(test.counterexample, answer) };
  if (test.status === "untested") return { ...common, trace: traceJson(test.error, answer) };
  const { depth, states, walks, within } = test;
  return { ...common, depth, states, walks, within: within.map((restriction) => restrictionText([restriction])) };
}

/** Returns a counterexample in ITF, after the ALIAS. */
export function traceJson(verdict: Counterexample, { shown, model }: Checked): ItfTrace {
  return toItf(shown(verdict.trace), { source: model.request.spec, description: headline(verdict) }, model);
}

/** Returns the trace of a witness in ITF, after the ALIAS. */
export function witnessItf(witness: Extract<Witness, { status: "reached" }>, { model, shown }: Checked): unknown {
  return toItf(shown(witness.trace), { source: model.request.spec, description: witnessSentence(witness) }, model);
}

/** Returns an entry of the field `witnesses`. */
export function witnessJson(witness: Witness, answer: Checked): unknown {
  if (witness.status !== "reached") return witness;
  return { ...witness, depth: witness.trace.states.length - 1, trace: witnessItf(witness, answer) };
}

/** Returns an entry of the field `goals`. */
export function goalJson({ span, ...goal }: ListedGoal, { model }: Checked): unknown {
  return { ...goal, place: describePlace(span, model.sources) };
}
