import { changesAt, type CounterexampleRecord, readableValue, toRecord } from "../../core/trace/index.ts";
import type { Checked, Explanation } from "../answer/answer.ts";
import { commandLine, type GivenOption, optionsOfRequest } from "./command-line.ts";
import { headline } from "../answer/headline.ts";
import type { ModelRequest } from "../../frontend/model/index.ts";
import { layoutOf, titleOf } from "./text/explain-layout.ts";
import { sections } from "./text/explain-text.ts";

/** The width of the explanation, in columns. */
const width = 120;

/** The default of `--length`, which a command line can leave out. */
const defaultLength = 10;

/** Returns the explanation of a counterexample as an entry for a Markdown log. */
export function recordOf({ model }: Checked, { explained, choices, from }: Explanation, date: Date): string {
  const { verdict, named: trace } = explained;
  const explanation = sections(explained, choices, layoutOf(false, width, model.sources));
  const record: CounterexampleRecord = {
    number: 1,
    date: date.toISOString().slice(0, 10),
    file: model.request.spec.replace(/^.*[/\\]/, ""),
    finding: headline(verdict),
    property: propertyText(explained),
    path: trace.states.map((state, i) => ({
      title: titleOf(trace, i),
      changes:
        i === 0
          ? trace.variables.map((name, v) => `${name} = ${readableValue(state.values[v])}`)
          : changesAt(trace, i, Infinity).flatMap((change) => change.lines),
    })),
    explanation,
    command: reproducingCommand(model.request, from),
  };
  return toRecord(record);
}

/** Names the violated property, or the kind of error if no property is involved. */
function propertyText({ verdict, why }: Explanation["explained"]): string {
  if (verdict.kind === "violated") return verdict.property;
  if (verdict.kind === "deadlock") return "N/A (deadlock)";
  return `N/A (${why.kind === "error" ? why.diagnostic.message : "evaluation fails"})`;
}

/** Returns the command line that reproduces the explanation. */
function reproducingCommand(request: ModelRequest, from: Explanation["from"]): string {
  const options = optionsOfRequest(request);
  if ("trace" in from) return commandLine("explain", [request.spec, from.trace], options);
  const length: readonly GivenOption[] = from.length === defaultLength ? [] : [["length", String(from.length)]];
  return commandLine("explain", [request.spec], [...options, ...length]);
}
