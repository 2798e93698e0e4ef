import { type Catalogue, type Severity, severityOf, type WarningKind } from "../../../core/diagnostic/diagnostic.ts";
import { type CodeExample, codeExamples } from "./code-examples.ts";
import { apiCatalogue } from "../../../commands/api/catalogue.ts";
import { cliCatalogue } from "../catalogue.ts";
import { paintFor } from "../../../core/diagnostic/paint.ts";
import { wrapWords } from "../../../core/diagnostic/wrap-words.ts";

/** Every diagnostic that Talus can report, by its code. */
const codeEntries: Catalogue = { ...apiCatalogue, ...cliCatalogue };

/** The documentation of a diagnostic code. */
export interface CodePage {
  readonly code: string;
  readonly severity: Severity;
  /** The message, with `...` for its variable parts. */
  readonly message: string;
  /** The category of the code, and its consequence for the run. */
  readonly about: string;
  readonly hint: string | null;
  readonly example: CodeExample | null;
}

/** All codes in order: errors, then warnings, then notes. */
export const codes: readonly string[] = ["E", "W", "N"].flatMap((kind) =>
  Object.keys(codeEntries)
    .filter((code) => code.startsWith(kind))
    .sort(),
);

/** Returns the page of a code, ignoring case; null if there is no such code. */
export function codePage(name: string): CodePage | null {
  const code = name.toUpperCase();
  if (!Object.hasOwn(codeEntries, code)) return null;
  const { text, hint = null, limit = false, kind } = codeEntries[code];
  const severity = severityOf(code);
  return {
    code,
    severity,
    message: (text as (parameters: unknown) => string)(placeholders),
    about: aboutOf(code, severity, limit, kind),
    hint,
    example: codeExamples.get(code) ?? null,
  };
}

/** Stands in for the parameters of any message. Each property is `["..."]`, which prints as `...` whether the message
 *  joins it or interpolates it. */
const placeholders: unknown = new Proxy({}, { get: () => ["..."] });

/** The category of a code, by its first digit. */
const areas: Readonly<Record<string, string>> = {
  1: "TLA+ and PlusCal syntax",
  2: "name resolution, arity and modules",
  3: "model configuration",
  4: "level checking",
  5: "evaluation",
  6: "coverage, vacuity and unsupported checks",
  7: "files and the command line",
};

function aboutOf(code: string, severity: Severity, isLimitation: boolean, kind: WarningKind | undefined): string {
  const area = `Category: ${areas[code[1]]}.`;
  if (isLimitation) return `${area} This is a limitation of Talus, not an error in the spec: the verdict is 'unknown'.`;
  switch (severity) {
    case "error":
      return area;
    case "warning":
      return kind === "advice"
        ? `${area} This is advice about the model as written, which may not be the one that you intended.`
        : `${area} This is housekeeping: it reports how the run has dealt with its options, files and limits.`;
    case "note":
      return `${area} This note is informational.`;
  }
}

/** Renders the page of a code for a terminal of `width` columns. The text ends with a line break. */
export function codeText(
  { code, severity, message, about, hint, example }: CodePage,
  color: boolean,
  width: number,
): string {
  const paint = paintFor(color);
  const mark = { error: paint.error, warning: paint.warning, note: paint.note }[severity];
  const indented = (text: string): string => text.replaceAll(/^(?=.)/gm, "    ");
  const parts = [
    `${mark(`${severity} ${code}`)}: ${paint.strong(message)}`,
    about,
    ...(hint === null ? [] : [`${paint.note("hint")}: ${hint}`]),
  ].map((part) => wrapWords(part, width));
  const examples =
    example === null
      ? []
      : [paint.strong("Wrong"), indented(example.wrong), paint.strong("Right"), indented(example.right)];
  return `${[...parts, ...examples].join("\n\n")}\n`;
}
