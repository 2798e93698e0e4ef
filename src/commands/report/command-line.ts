import { isWindows } from "../../base/is-windows.ts";
import { quoteForWindows } from "../../base/quote-for-windows.ts";
import type { ModelRequest } from "../../frontend/model/index.ts";
import type { CommandName } from "../answer/answer.ts";
import type { FitInstance } from "../answer/fit.ts";

/** An option with its value; null for a switch. */
export type GivenOption = readonly [name: string, value: string | null];

/** The options that make a command read the same model. */
export function optionsOfRequest(request: ModelRequest): readonly GivenOption[] {
  const { libraries = [], constants = [], translatedOptions = [], deadlock } = request;
  const option = (name: string, value: string | undefined): readonly GivenOption[] =>
    value === undefined ? [] : [[name, value]];
  return [
    ...option("config", request.config),
    ...libraries.flatMap((library) => option("library", library)),
    ...option("pluscal", request.pluscal ?? request.inDoubt),
    ...constants.flatMap((constant) => option("const", constant)),
    // These are stored as `name=value`.
    ...translatedOptions.flatMap((text) => option(text.split("=")[0], text.slice(text.indexOf("=") + 1))),
    ...option("init", request.init),
    ...option("next", request.next),
    ...option("inv", request.invariants?.join(",")),
    ...option("temporal", request.properties?.join(",")),
    ...option("constraint", request.translation === undefined ? request.constraints?.join(",") : undefined),
    ...option("cinit", request.constantInit),
    ...(deadlock === false ? [["no-deadlock", null] as const] : []),
    ...(deadlock === true && request.translation !== undefined ? [["check-deadlock", null] as const] : []),
  ];
}

/** Returns a command line such as `talus explain Spec.tla --length 12`, quoted for a shell. */
export function commandLine(command: CommandName, files: readonly string[], options: readonly GivenOption[]): string {
  const words = options.flatMap(([name, value]) => (value === null ? [`--${name}`] : [`--${name}`, value]));
  return talusLine([command, ...files, ...words]);
}

/** Returns the command line with these arguments, quoted for a shell. */
export function talusLine(words: readonly string[]): string {
  return ["talus", ...words].map(isWindows() ? quoteForWindows : quote).join(" ");
}

/** Returns the command line that checks an instance. Without a time limit, a portfolio may settle for a bounded answer. */
export function instanceCommand({ request, engines }: Pick<FitInstance, "request" | "engines">): string {
  const effort: GivenOption = engines === undefined ? ["timeout", "3600"] : ["engine", engines.join(",")];
  return commandLine("check", [request.spec], [...optionsOfRequest(request), effort]);
}

/** Quotes a word for a POSIX shell, unless all its characters are safe. */
function quote(word: string): string {
  return /^[\w./,:@%+=-]+$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`;
}
