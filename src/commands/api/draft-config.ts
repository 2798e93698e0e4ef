import type { CustomaryNames } from "../../frontend/config/customary-names.ts";
import type { Candidate } from "../../frontend/config/property-candidates.ts";

/** The content of a generated configuration. */
export interface Draft {
  /** The file of the spec. */
  readonly spec: string;
  readonly constants: readonly Constant[];
  /** The behaviour spec, or Init and Next, as found by their customary names. */
  readonly names: CustomaryNames;
  /** The definitions that look like invariants or properties. One with a `doubt` is written as a comment. */
  readonly candidates: readonly Candidate[];
}

export interface Constant {
  readonly name: string;
  /** In configuration syntax; null if no sample is known. */
  readonly value: string | null;
}

/** Returns the text of a `.cfg` file, with comments on the entries that need review. */
export function draftConfig({ spec, constants, names, candidates }: Draft): string {
  const { specification, init, next } = names;
  const section = (title: string, lines: readonly string[]): readonly string[] =>
    lines.length === 0 ? [] : ["", title, ...lines.map((line) => `  ${line}`)];
  const values = constants.map(({ name, value }) =>
    value === null ? `\\* ${name} = a value, or ${name} <- a definition` : `${name} = ${value}`,
  );
  const listed = (kind: Candidate["kind"]): readonly string[] =>
    candidates
      .filter((candidate) => candidate.kind === kind)
      .map(({ name, doubt }) => (doubt === null ? name : `\\* ${name} \\* ${doubt}`));
  return [
    `\\* A model of ${spec}, written by talus init.`,
    ...(constants.length === 0 ? [] : ["\\* The constants have sample values: choose your own."]),
    ...section("CONSTANTS", values),
    "",
    ...(specification === null ? [] : [`SPECIFICATION ${specification}`]),
    ...(init === null ? [] : [`INIT ${init}`]),
    ...(next === null ? [] : [`NEXT ${next}`]),
    ...section("INVARIANTS", listed("invariant")),
    ...section("PROPERTIES", listed("property")),
    "",
    "\\* If the algorithm may terminate, turn off deadlock checking:",
    "\\* CHECK_DEADLOCK FALSE",
    "",
  ].join("\n");
}
