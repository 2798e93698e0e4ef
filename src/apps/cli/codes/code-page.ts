import type { Severity } from "../../../core/diagnostic/diagnostic.ts";
import { codeEntries } from "./code-entries.ts";
import { type CodeExample, codeExamples } from "./code-examples.ts";

/** What there is to say about a code. */
export interface CodePage {
  readonly code: string;
  readonly severity: Severity;
  /** The message, with `...` for what differs from case to case. */
  readonly message: string;
  /** Whose fault it is, and what follows. */
  readonly about: string;
  readonly hint: string | null;
  readonly example: CodeExample | null;
}

/** All codes: errors, warnings, notes; each kind in order. */
export const codes: readonly string[] = ["E", "W", "N"].flatMap((kind) =>
  Object.keys(codeEntries)
    .filter((code) => code.startsWith(kind))
    .sort(),
);

/** The page of a code, in whatever case it is written; null if there is no such code. */
export function codePage(name: string): CodePage | null {
  const code = name.toUpperCase();
  if (!Object.hasOwn(codeEntries, code)) return null;
  const { severity = "error", text, hint = null, limit = false } = codeEntries[code];
  return {
    code,
    severity,
    message: (text as (parameters: unknown) => string)(anything), // every property of `anything` prints as `...`
    about: aboutOf(code, severity, limit),
    hint,
    example: codeExamples.get(code) ?? null,
  };
}

/** Stands for the parameters of a message: a list of one name, which is a text too. Levels are those of an action, and
 *  of a state. */
const anything: unknown = new Proxy({}, { get: (_, name) => (name === "level" ? 2 : name === "max" ? 1 : ["..."]) });

/** Where the codes of each range come from, see `diagnosticsOf`. */
const areas: Readonly<Record<string, string>> = {
  1: "the text of the spec: syntax and PlusCal",
  2: "names, arguments and modules",
  3: "the configuration, or how it fits the spec",
  4: "levels: constants, states, steps and behaviours",
  5: "the value of an expression",
  6: "what a command can check",
  7: "files and the command line",
};

function aboutOf(code: string, severity: Severity, limit: boolean): string {
  const area = `About ${areas[code[1]]}.`;
  if (limit) return `${area} This is a limit of Talus, not an error of the spec: the verdict is 'unknown'.`;
  switch (severity) {
    case "error":
      return area;
    case "warning":
      return `${area} The check goes on; its answer may be worth less than it seems.`;
    case "note":
      return `${area} Nothing is wrong.`;
  }
}
