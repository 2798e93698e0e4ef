// The forms in which clients of TLC, such as the VS Code extension, recognize a location in a module.
import { resolve } from "node:path";
import type { Span } from "../../base/span.ts";
import { type Diagnostic, positionOf } from "../../core/diagnostic/index.ts";
import { actionPlace, locateAction } from "../../core/trace/print-trace.ts";
import type { TlcMessage } from "../../core/trace/tlc-message.ts";
import type { Model } from "../../frontend/model/index.ts";
import { messageCodes } from "./message-codes.ts";

const isInModule = ({ file }: Span): boolean => file.endsWith(".tla");

/** Returns the errors in the text of modules, which SANY would report. */
function sanyErrors({ diagnostics }: Model): readonly Diagnostic[] {
  return diagnostics.filter(
    ({ code, severity, span }) => severity === "error" && /^E[124]/.test(code) && isInModule(span),
  );
}

/** Returns SANY's report of those errors. A client assigns each to the module that was processed last, and finds that
 *  module's path in an earlier line. With `-tool`, a syntax error has the form of the others, which gives it a range. */
export function sanyReport(model: Model, isTool: boolean): string {
  const isSyntax = ({ code }: Diagnostic): boolean => !isTool && code.startsWith("E1");
  const lines = [...Map.groupBy(sanyErrors(model), ({ span }) => span.file)].flatMap(([file, errors]) => [
    `Parsing file ${resolve(file)}`,
    ...errors.filter(isSyntax).map((error) => syntaxErrorText(error, model)),
    ...semanticErrorLines(
      errors.filter((error) => !isSyntax(error)),
      model,
    ),
  ]);
  return lines.map((line) => `${line}\n`).join("");
}

function syntaxErrorText(error: Diagnostic, { sources }: Model): string {
  const { file, start, end } = error.span;
  const source = sources.get(file) ?? "";
  const { line, column } = positionOf(source, start);
  const [token] = source.slice(start, end).split(/\s/);
  return `***Parse Error***\nEncountered "${token}" at line ${line}, column ${column}: ${errorText(error)}\n`;
}

function semanticErrorLines(errors: readonly Diagnostic[], { sources }: Model): readonly string[] {
  if (errors.length === 0) return [];
  const module = locateAction(errors[0], sources)?.module;
  const missingModule = ({ code, span: { file, start, end } }: Diagnostic): string => {
    const name = sources.get(file)?.slice(start, end);
    return code === "E202" ? `Cannot find source file for module ${name} imported in module ${module}.\n` : "";
  };
  return [
    `Semantic processing of module ${module}`,
    "Semantic errors:\n",
    `*** Errors: ${errors.length}\n`,
    ...errors.map((error) => `${actionPlace(error, sources)}\n\n${missingModule(error)}${errorText(error)}\n`),
  ];
}

function errorText({ code, message, hint }: Diagnostic): string {
  return `${code}: ${message}${hint === undefined ? "" : `\nhint: ${hint}`}`;
}

/** Returns the closing messages for `-tool`: with links, and without the errors of `sanyReport`, which a client lists. */
export function toolMessages(messages: readonly TlcMessage[], model: Model): readonly TlcMessage[] {
  const hasFailedParsing = messages.some(({ code }) => code === messageCodes.parsingFailed);
  const reported = new Set(hasFailedParsing ? sanyErrors(model).map(({ span }) => span) : []);
  return messages
    .filter(({ kind, spans = [] }) => kind !== "error" || !reported.has(spans[0]))
    .map((message) => withLinks(message, model));
}

/** Appends the locations of a message in the form of TLC's call stack, outermost first. Clients turn them into links. */
function withLinks(message: TlcMessage, { sources }: Pick<Model, "sources">): TlcMessage {
  const locations = (message.spans ?? []).filter(isInModule).flatMap((span) => locateAction({ span }, sources) ?? []);
  const lines = locations
    .toReversed()
    .map(
      ({ beginLine, beginColumn, endLine, endColumn, module }, i) =>
        `${i}. Line ${beginLine}, column ${beginColumn} to line ${endLine}, column ${endColumn} in ${module}`,
    );
  return { ...message, text: [message.text, ...lines].join("\n") };
}
