import type { CommandName } from "../../commands/answer/index.ts";
import { isQuintSpec } from "../../base/path.ts";
import { noSpan } from "../../base/span.ts";
import type { Diagnostic } from "../../core/diagnostic/index.ts";
import { cliDiagnostic } from "./catalogue.ts";
import { type GivenOptions, type OptionName, optionsOf } from "./options.ts";
import type { Settings } from "./settings.ts";

/** Options that a command accepts but does not act on, always or in one of its modes. */
interface Rule {
  readonly commands: readonly CommandName[];
  /** Absent: always. */
  readonly when?: (settings: Settings) => boolean;
  readonly ignores: readonly OptionName[];
  /** Completes "--NAME has no effect". */
  readonly reason: string;
}

const rules: readonly Rule[] = [
  { commands: ["merge", "run-job", "worker"], ignores: ["library"], reason: "on jobs, which contain their modules" },
  { commands: ["init"], ignores: ["const"], reason: "on a generated configuration: edit the values in the file" },
  { commands: ["translate"], ignores: ["config", "const"], reason: "on a translation" },
  {
    commands: ["translate"],
    when: ({ request }) => !isQuintSpec(request.spec),
    ignores: ["init", "next", "inv", "temporal"],
    reason: "on a translation of PlusCal",
  },
  { commands: ["replay"], ignores: ["no-deadlock"], reason: "on a replay, which does not check for deadlock" },
  { commands: ["worker", "mcp", "lsp"], ignores: ["json"], reason: "on a server" },
  {
    commands: ["explore"],
    when: ({ simulate }) => !simulate,
    ignores: ["walks", "uniform"],
    reason: "without --simulate",
  },
  {
    commands: ["explore"],
    when: ({ simulate }) => simulate,
    ignores: ["coverage", "graph", "disk", "spill", "eager-threads", "trust-view"],
    reason: "with --simulate",
  },
  {
    commands: ["explain"],
    when: ({ options }) => options.trace !== undefined,
    ignores: ["length", "beyond-length", "engine", "workers", "seed", "no-cross-check", "disk", "spill"],
    reason: "on a saved trace, since nothing is searched",
  },
  {
    commands: ["check", "explain"],
    when: ({ options }) => options.engines?.includes("explore") === false,
    ignores: ["disk", "spill", "trust-view"],
    reason: "without the engine explore",
  },
  {
    commands: ["check"],
    when: ({ options }) => options.keepGoing === true,
    ignores: ["max-error"],
    reason: "with --keep-going",
  },
  {
    commands: ["check"],
    when: ({ options }) => options.fit === true,
    ignores: ["length", "keep-going"],
    reason: "with --fit",
  },
  {
    commands: ["check"],
    when: ({ sweep, cluster }) => sweep.length > 0 || cluster !== null,
    ignores: ["hints"],
    reason: "with --sweep or --cluster",
  },
  {
    commands: ["induct"],
    when: ({ options }) => options.advice === "none",
    ignores: ["generalize"],
    reason: "with --advice none",
  },
  { commands: ["explain"], when: ({ json }) => json, ignores: ["markdown"], reason: "with --json" },
  {
    commands: ["mutate"],
    when: ({ options }) => options.mutant !== undefined,
    ignores: ["threshold"],
    reason: "with --mutant",
  },
  {
    commands: ["trace"],
    when: ({ stdin }) => stdin,
    ignores: ["html", "open", "embed-data", "memory"],
    reason: "with --stdin",
  },
  {
    commands: ["split"],
    when: ({ options }) => options.continue === true,
    ignores: optionsOf("split").flatMap(([name]) =>
      ["continue", "json", "quiet", "debug"].includes(name) ? [] : name,
    ),
    reason: "with --continue: the jobs keep their model and options",
  },
  {
    commands: ["split"],
    when: ({ options }) => options.candidate === undefined,
    ignores: ["safety"],
    reason: "without --induct",
  },
  {
    commands: ["split"],
    when: ({ options }) => options.candidate !== undefined,
    ignores: ["engine", "beyond-length", "seed", "temporal", "no-deadlock", "check-deadlock"],
    reason: "with --induct",
  },
];

/** Returns a warning for each given option that has no effect. Rejecting it would break scripts that pass it. */
export function ignoredOptions(command: CommandName, given: GivenOptions, settings: Settings): readonly Diagnostic[] {
  const applying = rules.filter(({ commands, when }) => commands.includes(command) && when?.(settings) !== false);
  return optionsOf(command).flatMap(([option]) => {
    const rule = given[option] === undefined ? undefined : applying.find(({ ignores }) => ignores.includes(option));
    return rule === undefined ? [] : [cliDiagnostic("W708", { option, reason: rule.reason }, noSpan)];
  });
}
