// The two forms in which clients of `-tool`, such as the VS Code extension, recognize a location in a module.
import { resolve } from "node:path";
import { groupBy } from "../../base/group-by.ts";
import type { Span } from "../../base/span.ts";
import type { Diagnostic } from "../../core/diagnostic/index.ts";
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
 *  module's path in an earlier line. */
export function sanyReport(model: Model): string {
  const lines = [...groupBy(sanyErrors(model), ({ span }) => span.file)].flatMap(([file, errors]) => [
    `Parsing file ${resolve(file)}`,
    `Semantic processing of module ${locateAction(errors[0], model.sources)?.module}`,
    "Semantic errors:\n",
    `*** Errors: ${errors.length}\n`,
    ...errors.map((error) => `${actionPlace(error, model.sources)}\n\n${errorText(error)}\n`),
  ]);
  return lines.map((line) => `${line}\n`).join("");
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
