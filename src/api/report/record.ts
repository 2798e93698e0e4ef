import { changesAt, type CounterexampleRecord, toRecord } from "../../core/trace/index.ts";
import type { Checked, Explanation } from "../../answer/answer.ts";
import { commandLine, type GivenOption, optionsOfRequest } from "./command-line.ts";
import { headline } from "../../answer/headline.ts";
import type { ModelRequest } from "../../frontend/model/index.ts";
import { printValue } from "../../core/value/index.ts";
import { layoutOf, sections, titleOf } from "./text/explain-text.ts";

/** Returns the explanation of a counterexample as an entry for a Markdown log. */
export function recordOf({ model }: Checked, { explained, choices, from }: Explanation, date: Date): string {
  const { verdict, named: trace, why } = explained;
  const parts = sections(explained, choices, layoutOf(false, 120, model.sources));
  const property =
    verdict.kind === "violated"
      ? verdict.property
      : verdict.kind === "deadlock"
        ? "N/A (deadlock)"
        : `N/A (${why.kind === "error" ? why.diagnostic.message : "evaluation fails"})`;
  const record: CounterexampleRecord = {
    number: 1,
    date: date.toISOString().slice(0, 10),
    file: model.request.spec.replace(/^.*[/\\]/, ""),
    finding: headline(verdict),
    property,
    path: trace.states.map((s, i) => ({
      title: titleOf(trace, i),
      changes:
        i === 0
          ? trace.variables.map((name, v) => `${name} = ${printValue(s.values[v])}`)
          : changesAt(trace, i, Infinity).flatMap((c) => c.lines),
    })),
    explanation: parts,
    command: reproducingCommand(model.request, from),
  };
  return toRecord(record);
}

/** Returns the command line that reproduces the explanation. */
function reproducingCommand(request: ModelRequest, from: Explanation["from"]): string {
  const options = optionsOfRequest(request);
  if ("trace" in from) return commandLine("explain", [request.spec, from.trace], options);
  const length: readonly GivenOption[] = from.length === 10 ? [] : [["length", String(from.length)]];
  return commandLine("explain", [request.spec], [...options, ...length]);
}
