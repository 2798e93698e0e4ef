import { type FitInstance, largestComplete } from "../../../src/commands/answer/fit.ts";
import { type Command, runProcess } from "../../run-process.ts";
import { commandOf, type Series } from "./series.ts";

type Instance = Omit<FitInstance, "request"> & { readonly command: string };

const maxSecondsOfCommand = 120;

/** Runs `check --fit` on one thread, and then the commands that it prints. */
export const fit: Series = async (subject) => {
  const { stdout, exit } = await runProcess(commandOf(subject, "check", "--fit", "--workers", "1", "--json"));
  const instances: readonly Instance[] = JSON.parse(stdout).fit ?? [];
  const best = largestComplete(instances);
  const failed = instances.findLast(({ status }) => status === "error");
  const [, taken, total] = (/(\d+) of (\d+) action/.exec(best?.result ?? "") ?? []).map(Number);
  const agreements: boolean[] = [];
  for (const one of [best, failed]) if (one !== undefined) agreements.push(await givesItsResult(subject.talus, one));
  const rows = instances.map(({ result, constants, constraint }) =>
    [`  ${result}:`, ...constants, constraint].join(" "),
  );
  return {
    text: [`exit code ${exit}, lost: ${best?.lost.join(", ") || "-"}`, ...rows].join("\n"),
    figures: {
      "a complete instance": best !== undefined,
      "with half of the actions": 2 * taken >= total,
      "with all actions": taken >= total,
      "with all actions and premises that the configured model was seen to reach": best?.lost.length === 0,
      ...(agreements.length > 0 && { "the commands give their results": agreements.every(Boolean) }),
    },
  };
};

/** Runs the command of an instance in a POSIX shell. */
async function givesItsResult(talus: Command, { command, status, result }: Instance): Promise<boolean> {
  const line = `${command.replace(/^talus/, '"$@"')} --workers 1 --require-complete`;
  const { exit, stdout, stderr } = await runProcess(["sh", "-c", line, "sh", ...talus], {
    isOver: ({ seconds }) => seconds > maxSecondsOfCommand,
  });
  // a counterexample may have another length
  const agrees = status === "complete" ? exit === 0 : (stdout + stderr).includes(result.replace(/ after \d.*/, ""));
  if (!agrees) console.error(`${command} exits with ${exit}:\n${stdout}`);
  return agrees;
}
