import type { CustomaryNames } from "../frontend/config/customary-names.ts";

/** What a new configuration says. */
export interface Draft {
  /** The file of the spec. */
  readonly spec: string;
  readonly constants: readonly Constant[];
  readonly names: CustomaryNames;
  /** Invariants that cannot be evaluated. */
  readonly withheld: readonly string[];
}

export interface Constant {
  readonly name: string;
  /** As a configuration has it; null where no sample is known. */
  readonly value: string | null;
}

/** The text of a `.cfg` file, with comments that say where to look. */
export function draftConfig({ spec, constants, names, withheld }: Draft): string {
  const { specification, init, next, invariants } = names;
  const section = (title: string, lines: readonly string[]): readonly string[] =>
    lines.length === 0 ? [] : ["", title, ...lines.map((line) => `  ${line}`)];
  const values = constants.map(({ name, value }) =>
    value === null ? `\\* ${name} <- the name of a definition` : `${name} = ${value}`,
  );
  return [
    `\\* A model of ${spec}, written by talus init.`,
    ...(constants.length === 0 ? [] : ["\\* The constants have sample values: choose your own."]),
    ...section("CONSTANTS", values),
    "",
    ...(specification === null ? [] : [`SPECIFICATION ${specification}`]),
    ...(init === null ? [] : [`INIT ${init}`]),
    ...(next === null ? [] : [`NEXT ${next}`]),
    ...section("INVARIANTS", [...invariants, ...withheld.map((name) => `\\* ${name} cannot be evaluated`)]),
    "",
    "\\* If the algorithm may end, a state without a successor is not an error:",
    "\\* CHECK_DEADLOCK FALSE",
    "",
  ].join("\n");
}
