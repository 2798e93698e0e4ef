// TLC's messages about state counts: progress, closing statistics and coverage.
import { isAcceptedAtExit } from "./ending.ts";
import type { Checked } from "../../commands/answer/index.ts";
import { formatCount } from "../../base/format-count.ts";
import { actionPlace } from "../../core/trace/index.ts";
import { timeText, type TlcMessage } from "../../core/trace/tlc-message.ts";
import type { StateProgress } from "../../commands/api/options.ts";
import { type ActionCount, isInitial, outDegree, withUntakenActions } from "../../commands/api/searched-graph.ts";
import { messageCodes } from "./message-codes.ts";

/** Reports the number of distinct initial states. */
export function initialMessage(count: number): TlcMessage {
  const states = `${count} distinct ${count === 1 ? "state" : "states"}`;
  return {
    code: messageCodes.initialStatesGenerated,
    text: `Finished computing initial states: ${states} generated at ${timeText(new Date())}.`,
  };
}

/** Reports the progress of a search at a level. A simulation counts only the generated states, and prints -1 for the
 *  other counts, as TLC does. */
export function progressMessage(level: number, states: StateProgress, isSimulation: boolean): TlcMessage {
  const counts = countsText(isSimulation ? { ...states, distinct: -1, queue: -1 } : states, formatCount);
  const code = isSimulation ? messageCodes.simulationProgress : messageCodes.progress;
  return { code, text: `Progress(${level}) at ${timeText(new Date())}: ${counts}` };
}

function countsText({ generated, distinct, queue }: StateProgress, format: (n: number) => string): string {
  return `${format(generated)} states generated, ${format(distinct)} distinct states found, ${format(queue)} states left on queue.`;
}

/** Returns the statistics that TLC prints at the end of a run. `isTool` is true with the flag `-tool`. */
export function closingMessages(answer: Checked, isTool: boolean): readonly TlcMessage[] {
  const { search, walks } = answer.details;
  if (walks !== undefined) {
    const { generated, seed } = walks;
    return [
      isTool
        ? progressMessage(walks.walks, { generated, distinct: 0, queue: 0 }, true)
        : {
            code: messageCodes.simulationProgress,
            text: `Progress: ${generated} states checked, ${walks.walks} traces generated`,
          },
      {
        code: messageCodes.simulationStatistics,
        text: `The number of states generated: ${generated}\nSimulation using seed ${seed} and aril 0`,
      },
    ];
  }
  if (search === undefined) return [];
  const counts = [
    ...(isTool ? [progressMessage(search.depth, search, false)] : []),
    { code: messageCodes.statistics, text: countsText(search, String) },
  ];
  if (answer.verdict.kind === "unknown" && !isAcceptedAtExit(answer)) return counts; // the next lines call the search complete
  const { average, least, greatest, percentile95 } = outDegree(search.degrees);
  const degree = `${Math.round(average)} (minimum is ${least}, the maximum ${greatest} and the 95th percentile is ${percentile95})`;
  return [
    ...counts,
    { code: messageCodes.searchDepth, text: `The depth of the complete state graph search is ${search.depth}.` },
    { code: messageCodes.outdegree, text: `The average outdegree of the complete state graph is ${degree}.` },
  ];
}

/** Reports the distinct values of each variable. TLC's form cannot mark a lower bound, so partial counts are left out. */
function variableMessages({ problem, model, details: { values } }: Checked): readonly TlcMessage[] {
  if (problem === null || values?.complete !== true) return [];
  const counts = new Map(values.variables.map((one) => [one.name, one.values]));
  return problem.program.variables.map((variable) => ({
    code: messageCodes.coverageOfVariable,
    text: `<${variable.name} ${actionPlace(variable, model.sources)}>: ${counts.get(variable.name)}`,
  }));
}

/** Returns the messages of `-coverage`: the distinct and the generated states of Init and of each action. */
export function coverageMessages(answer: Checked, counted: readonly ActionCount[]): readonly TlcMessage[] {
  const { problem, model } = answer;
  if (problem?.next == null) return [];
  const rows = withUntakenActions(problem, counted).map((action): TlcMessage => {
    const unqualifiedName = action.name.replace(/^.*!/, "");
    const title = `<${unqualifiedName} ${actionPlace(action, model.sources)}>`;
    return {
      code: isInitial(problem, action) ? messageCodes.coverageOfInit : messageCodes.coverageOfAction,
      text: `${title}: ${action.found}:${action.taken}`,
    };
  });
  return [
    { code: messageCodes.coverageStart, text: `The coverage statistics at ${timeText(new Date())}` },
    ...variableMessages(answer),
    ...rows,
    { code: messageCodes.coverageEnd, text: "End of statistics." },
  ];
}
