import { type Checked, type Counterexample, exitCodeOf, headline, type Verdict } from "../../answer/index.ts";
import { exitCodes } from "../../answer/exit-code.ts";
import { tlcMessage } from "../../api/report/trace-files.ts";
import { type Diagnostic, renderDiagnostics } from "../../core/diagnostic/index.ts";
import { actionPlace } from "../../core/trace/index.ts";
import type { TlcMessage } from "../../core/trace/tlc-message.ts";
import { tlcState, traceMessages } from "../../core/trace/to-tlc.ts";

/** Returns TLC's messages for one verdict of the answer. */
export function verdictMessages(verdict: Verdict, answer: Checked, isDiff: boolean): readonly TlcMessage[] {
  switch (verdict.kind) {
    case "holds":
    case "proved": {
      const caveat = verdict.kind === "holds" && verdict.sampled !== undefined ? `\n  ${headline(verdict)}` : "";
      return [{ code: 2193, text: `Model checking completed. No error has been found.${caveat}` }];
    }
    case "unknown":
      return [error(1000, headline(verdict))];
    case "error": {
      const errors = verdict.diagnostics.filter(({ severity }) => severity === "error");
      const failed = exitCodeOf(answer) === exitCodes.spec.code ? ["Parsing or semantic analysis failed."] : [];
      return [
        ...errors.map((item) => error(1000, withCodeFrame(item, answer))),
        ...failed.map((text) => error(3002, text)),
      ];
    }
    case "assumption": {
      const { diagnostic, name } = verdict;
      const assumption = answer.problem?.program.assumptions.find((item) => item.name === name);
      const place = actionPlace(assumption?.expr ?? diagnostic, answer.model.sources);
      if (diagnostic.code === "E534") return [error(2104, `Assumption ${place} is false.`)];
      if (diagnostic.code === "E535") return [error(2404, `Postcondition ${name} at ${place} is false.`)];
      if (diagnostic.code === "E538") return [error(1000, headline(verdict))];
      return [error(2105, `Evaluating assumption ${place} failed.\n${withCodeFrame(diagnostic, answer)}`)];
    }
    default:
      return counterexampleMessages(verdict, answer, isDiff);
  }
}

/** Renders a diagnostic with its code frame, to follow "Error: " or "Warning: ". */
export function withCodeFrame(diagnostic: Diagnostic, { model }: Pick<Checked, "model">): string {
  return renderDiagnostics([diagnostic], model.sources, { color: false }).replace(/^(error|warning) /, "");
}

const error = (code: number, text: string): TlcMessage => ({ code, kind: "error", text });

function counterexampleMessages(verdict: Counterexample, answer: Checked, isDiff: boolean): readonly TlcMessage[] {
  const trace = answer.shown(verdict.trace);
  if (verdict.kind === "violated" && verdict.of !== "liveness" && trace.states.length === 1) {
    const rest = `${verdict.property} is violated by the initial state:\n${tlcState(trace.variables, trace.states[0].values)}`;
    return [verdict.of === "invariant" ? error(2107, `Invariant ${rest}`) : error(2108, `Property ${rest}`)];
  }
  const states = trace.states.length === 0 ? [] : traceMessages(trace, answer.model.sources, isDiff);
  return [error(tlcMessage(verdict).code, counterexampleSentence(verdict, answer)), ...states];
}

function counterexampleSentence(verdict: Counterexample, answer: Checked): string {
  if (verdict.kind === "assert") {
    const argument = verdict.diagnostic.message.replace(/^Assert failed: /, "");
    return `The first argument of Assert evaluated to FALSE; the second argument was:\n${argument}\n${withCodeFrame(verdict.diagnostic, answer)}`;
  }
  if (verdict.kind === "evaluation-error") {
    const subject = verdict.in === "invariant" ? "invariant" : "action property";
    const first =
      verdict.in === "next" ? headline(verdict, { brief: true }) : `Evaluating ${subject} ${verdict.property} failed.`;
    return `${first}\n${withCodeFrame(verdict.diagnostic, answer)}`;
  }
  const { code, text } = tlcMessage(verdict);
  // scripts match the sentence of the TLC version that they were written for
  return code === 2116 ? `${text}\nError: Temporal properties were violated.\n` : text;
}
