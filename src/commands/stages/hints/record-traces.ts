import { labelText } from "../../../analysis/explain/disabled.ts";
import type { Checked } from "../../answer/index.ts";
import type { Problem } from "../../../core/ir/ir.ts";
import { readableValue, type Trace, type TraceState } from "../../../core/trace/index.ts";
import { ActionIndex } from "../../../engines/simulation/hints/action-index.ts";
import type { Path } from "../../../engines/simulation/path.ts";
import { Stepper } from "../../../engines/simulation/stepper.ts";
import { witnessesIn } from "../../../semantics/evaluator/index.ts";
import { failedCheck } from "../../../semantics/verdict/verdict.ts";
import { errorsOf } from "../../portfolio/further-errors.ts";
import { abandonAfter, tuning } from "../../../runtime/index.ts";
import { aspectOf } from "../../../engines/shared/states/aspect.ts";
import { searchTools } from "../../../engines/shared/states/search-tools.ts";
import { SharedSearch } from "../../../engines/shared/states/shared-search.ts";
import type { HintTrace } from "../../task/hints.ts";
import { stateHash } from "./state-hash.ts";

type NamedTrace = Pick<HintTrace, "kind" | "name"> & { readonly trace: Trace };

/** Returns the counterexamples and the witnesses of an answer. */
export function tracesOf(answer: Checked): readonly NamedTrace[] {
  const errors = errorsOf(answer).map((error): NamedTrace => {
    const { trace } = error;
    return { kind: trace.loop === undefined ? "counterexample" : "lasso", name: failedCheck(error), trace };
  });
  const witnesses = (answer.details.witnesses ?? []).flatMap((witness): readonly NamedTrace[] =>
    witness.status === "reached" ? [{ kind: "witness", name: witness.name, trace: witness.trace }] : [],
  );
  return [...errors, ...witnesses].slice(0, tuning.hints.maxTraces);
}

/** Returns a stepper for Init and Next alone, without checks or constraints. */
export function plainStepper(problem: Problem): Stepper {
  const unchecked = { ...aspectOf(problem, "behaviours"), checks: [] };
  return new Stepper(searchTools(unchecked, { mode: "bfs", seed: 1, shared: new SharedSearch(1) }), 1);
}

/** Turns the traces of any engine into hints. A hint ends early if the choices of a step cannot be recovered. */
export function recordTraces(stepper: Stepper, traces: readonly NamedTrace[]): readonly HintTrace[] {
  const index = new ActionIndex(stepper);
  const variables = stepper.program.variables.map(({ name }) => name);
  const hashOf = stateHash(stepper.program, variables);
  return traces.flatMap(({ kind, name, trace }) => {
    const states = withClosingStep(trace);
    const path = index.hintOf(retrace(stepper, states));
    const labels = states.slice(0, path.length).map(labelOf);
    const hashes = states.slice(0, path.length).map(({ values }) => hashOf(values));
    return path.length === 0
      ? []
      : [{ kind, name, isOpen: kind !== "witness", path, labels, states: { variables, hashes } }];
  });
}

function withClosingStep({ states, loop, back = null }: Trace): readonly TraceState[] {
  return loop === undefined || loop === states.length - 1 ? states : [...states, { ...states[loop], action: back }];
}

function labelOf({ action }: TraceState, depth: number): string {
  if (action === null) return depth === 0 ? "Init" : "Next";
  const shown = action.arguments.map(({ value }) => readableValue(value));
  return labelText({ name: action.name, arguments: shown, sets: [] });
}

/** Returns the path for the longest prefix of the states that it can retrace. */
function retrace(stepper: Stepper, states: readonly TraceState[]): Path | null {
  const { minChoices, maxChoices } = tuning.guided;
  let path: Path | null = null;
  abandonAfter(tuning.hints.seconds.record, () => {
    for (const { values, action, witnesses = [] } of states) {
      // sampling would not find the one element of a wide set that a solver has chosen
      const chosen = action?.arguments.map(({ value }) => value) ?? [];
      stepper.sampler.candidates = witnessesIn([...chosen, ...witnesses, ...values]);
      // of several choices with this effect, prefer those of the label; one `\E` chooses its last variable first
      const stepped =
        stepper.towards(path, values, minChoices, chosen.toReversed()) ??
        stepper.towards(path, values, minChoices, chosen) ??
        stepper.towards(path, values, minChoices) ??
        stepper.towards(path, values, maxChoices);
      if (stepped?.kind !== "path") return;
      path = stepped;
    }
  });
  stepper.sampler.candidates = [];
  return path;
}
