import * as fc from "fast-check";

/**
 * How a `TinyModel` is spread over modules, its configuration and options. None of these choices changes its meaning.
 * Lists have an entry for each definition.
 */
export interface Layout {
  /** The number of definitions that move from the module Root to the module Base. */
  readonly split: number;
  /** How Root uses Base. */
  readonly link: "extends" | "instance" | "named instance";
  readonly isLinkLocal: boolean;
  /** An instantiated Base has other names for its variables and for N. */
  readonly renames: boolean;
  /** Naturals is imported by LOCAL INSTANCE instead of EXTENDS. */
  readonly localNaturals: boolean;
  /** Which definitions are LOCAL. */
  readonly local: readonly boolean[];
  /** Unless "no", the definition is written with a wrong body, and the configuration or an option restores it. */
  readonly overridden: readonly ("no" | "value" | "replacement" | "option")[];
  /** How the constant N gets its value. */
  readonly size: "value" | "replacement" | "option" | "option over a value";
  /** "customary": the configuration names no behaviour. */
  readonly behaviour: "specification" | "init and next" | "customary" | "options" | "option for next";
  /** A definition named Next that is not the next-state relation. */
  readonly otherNext: "none" | "fewer steps" | "wrong steps" | "parameter";
  /** How the invariants and properties are named. */
  readonly checks: "one section" | "doubled sections" | "properties" | "options" | "expressions";
  /** Where the deadlock check is turned off, if it must be. */
  readonly deadlock: "configuration" | "option";
}

/** One module without LOCAL names and overrides, and a configuration that names everything. */
export const plainLayout: Layout = {
  split: 0,
  link: "extends",
  isLinkLocal: false,
  renames: false,
  localNaturals: false,
  local: [],
  overridden: [],
  size: "value",
  behaviour: "specification",
  otherNext: "none",
  checks: "one section",
  deadlock: "configuration",
};

/** The positions of MayFail and MayReset among the definitions. */
const flagIndices = [3, 4];

/** Generates more entries than any model has definitions. */
const forEachDefinition = <T>(item: fc.Arbitrary<T>): fc.Arbitrary<T[]> =>
  fc.array(item, { minLength: 32, maxLength: 32 });

/** Generates layouts. With `isForTlc`, none uses options, so the configuration alone states the whole model. */
export function layouts(isForTlc: boolean): fc.Arbitrary<Layout> {
  const among = <const T>(always: readonly T[], talusOnly: readonly T[]): fc.Arbitrary<T> =>
    fc.constantFrom(...always, ...(isForTlc ? [] : talusOnly));
  const independent = fc.record<Layout>({
    split: fc.constantFrom(0, 0, 3, 5, 7, 10, 11, 15, 18, 19),
    link: fc.constantFrom("extends", "instance", "named instance"),
    isLinkLocal: fc.boolean(),
    renames: fc.boolean(),
    localNaturals: fc.boolean(),
    local: fc.oneof(
      forEachDefinition(fc.constantFrom(false, false, false, false, false, true)),
      forEachDefinition(fc.boolean()),
    ),
    overridden: forEachDefinition(among(["no", "no", "no", "no", "value", "replacement"], ["option"])),
    size: among(["value", "replacement"], ["option", "option over a value"]),
    behaviour: among(["specification", "init and next"], ["customary", "customary", "options", "option for next"]),
    otherNext: fc.constantFrom("none", "fewer steps", "wrong steps", "parameter"),
    checks: among(["one section", "doubled sections", "properties"], ["options", "expressions"]),
    deadlock: among(["configuration"], ["option"]),
  });
  // a LOCAL name that only an override mentions is easily lost, and rare among independent choices
  const withLocalFlags = independent.map(
    (layout): Layout => ({
      ...layout,
      split: Math.min(layout.split, 3),
      local: layout.local.map((_, i) => flagIndices.includes(i)),
      overridden: layout.overridden.map((form, i) => (flagIndices.includes(i) ? "value" : form)),
    }),
  );
  return fc.oneof({ weight: 4, arbitrary: independent }, { weight: 1, arbitrary: withLocalFlags });
}
