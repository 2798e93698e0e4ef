// The note that a long run prints, on infinite and on finite models.
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { invariant } from "../../../src/base/invariant.ts";
import { checksOf } from "../../../src/core/ir/checks-of.ts";
import { mentionedVariables } from "../../../src/core/ir/mentioned-variables.ts";
import { diskHost } from "../../../src/frontend/model/disk-host.ts";
import { pose } from "../../../src/frontend/model/index.ts";
import { readModel } from "../../../src/frontend/model/read-model.ts";
import { type Command, runProcess, type RunOptions } from "../../run-process.ts";
import { commandOf, type Series, type Subject } from "./series.ts";

const maxSeconds = 15;
const notePattern = /^(.*) keeps (?:growing|falling): .*|^Variables with the most values.*/m;
const withoutChecks = ["--inv", "TRUE", "--temporal", "TRUE", "--no-deadlock"];

interface Note {
  readonly text: string | undefined;
  /** The expression that is said to grow. */
  readonly growing: string | undefined;
  readonly seconds: number;
  /** Null if the command was still running. */
  readonly exit: number | null;
}

/** Runs a command until it prints a diagnosis. */
async function firstNote(command: Command, env = process.env): Promise<Note> {
  const isOver: RunOptions["isOver"] = ({ seconds }, _stdout, _pid, stderr = "") =>
    seconds > maxSeconds || notePattern.test(stderr);
  const { stdout, stderr, seconds, exit } = await runProcess([...command, "--verbose"], { isOver, env });
  const [text, growing] = notePattern.exec(stderr + stdout) ?? [];
  return { text, growing, seconds, exit };
}

/** Runs `check` without the model's constraints. If that decides it, `explore` runs without its checks too. */
export const infinite: Series = async (subject) => {
  const { configText, bounded } = withoutConstraints(subject);
  const folder = mkdtempSync(join(tmpdir(), "talus-unfinished-"));
  const unconstrained = { ...subject, config: join(folder, "Unconstrained.cfg") };
  writeFileSync(unconstrained.config, configText);
  const first = await firstNote(commandOf(unconstrained, "check"));
  const hasEnded = first.text === undefined && first.exit !== null;
  const note = hasEnded ? await firstNote(commandOf(unconstrained, "explore", ...withoutChecks)) : first;
  rmSync(folder, { recursive: true });
  const words = note.growing?.split(/\W+/) ?? [];
  return {
    text: `${note.text ?? "no note"} Bounded: ${bounded.join(", ")}.${hasEnded ? ` check exits with ${first.exit}.` : ""}`,
    figures: {
      "a note on growth": note.growing !== undefined,
      "it names a variable of the constraint": bounded.some((name) => words.includes(name)),
      "check ends before a note": hasEnded,
      seconds: note.seconds,
    },
  };
};

/** The diagnosis does not depend on when it starts, so this does not wait for it. */
export const finite: Series = async (subject) => {
  const env = { ...process.env, TALUS_TUNING: "stages.during.delay=0" };
  const { text, growing } = await firstNote(commandOf(subject, "explore"), env);
  return {
    text: text ?? "no note",
    figures: { "a note": text !== undefined, "a note on growth": growing !== undefined },
  };
};

/** Returns the configuration with empty lists of constraints, and the variables that these mentioned. */
function withoutConstraints({ spec, config }: Subject): { configText: string; bounded: readonly string[] } {
  const model = readModel({ spec, config }, diskHost());
  const { problem } = pose(model, { checks: ["POSTCONDITION", "_POSSIBLE"] });
  invariant(problem !== null && model.config !== null, `${config} is a valid model`);
  const characters = readFileSync(config, "utf8").split("");
  const { constraints, actionConstraints } = model.config;
  for (const { span } of [...constraints, ...actionConstraints]) characters.fill(" ", span.start, span.end);
  const { program } = problem;
  const ids = new Set(checksOf(problem, "restriction").flatMap(({ expr }) => [...mentionedVariables(program, expr)]));
  return { configText: characters.join(""), bounded: [...ids].map((id) => program.variables[id].name) };
}
