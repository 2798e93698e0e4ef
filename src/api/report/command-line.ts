import type { ModelRequest } from "../../frontend/model/index.ts";
import type { CommandName } from "../../answer/answer.ts";

/** An option with its value; null for a switch. */
export type GivenOption = readonly [name: string, value: string | null];

/** The options that make a command read the same model. */
export function optionsOfRequest(request: ModelRequest): readonly GivenOption[] {
  const {
    config,
    libraries = [],
    constants = [],
    init,
    next,
    invariants,
    properties,
    constantInit,
    deadlock,
  } = request;
  const named = (name: string, value: string | undefined): readonly GivenOption[] =>
    value === undefined ? [] : [[name, value]];
  return [
    ...named("config", config),
    ...libraries.flatMap((library) => named("library", library)),
    ...constants.flatMap((constant) => named("const", constant)),
    ...(request.translatedOptions ?? []).flatMap((one) => named(one.split("=")[0], one.slice(one.indexOf("=") + 1))),
    ...named("init", init),
    ...named("next", next),
    ...named("inv", invariants?.join(",")),
    ...named("temporal", properties?.join(",")),
    ...named("cinit", constantInit),
    ...(deadlock === false ? [["no-deadlock", null] as const] : []),
    ...(deadlock === true && request.translation !== undefined ? [["check-deadlock", null] as const] : []),
  ];
}

/** Returns a command line such as `talus explain Spec.tla --length 12`, quoted for a shell. */
export function commandLine(command: CommandName, files: readonly string[], options: readonly GivenOption[]): string {
  const words = options.flatMap(([name, value]) => (value === null ? [`--${name}`] : [`--${name}`, value]));
  return ["talus", command, ...files, ...words].map(quote).join(" ");
}

function quote(word: string): string {
  return /^[\w./,:@%+=-]+$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`;
}
