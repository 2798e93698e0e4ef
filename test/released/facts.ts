/** One statement about an interface: a subject and something true of it, such as `["talus check", "--json"]`. Facts are
 *  chosen so that a compatible addition only adds facts, while a removal or a change loses one. */
export type Fact = readonly [subject: string, statement: string];

/** A build of Talus. */
export interface Build {
  /** The checkout. */
  readonly root: string;
  /** The script that runs the command. */
  readonly command: string;
  /** The folder with the bundled library. */
  readonly dist: string;
}

/** The parts of JSON Schema that Talus uses. */
export interface Schema {
  readonly type?: string | readonly string[];
  readonly enum?: readonly unknown[];
  readonly const?: unknown;
  readonly $ref?: string;
  readonly required?: readonly string[];
  readonly properties?: Readonly<Record<string, Schema>>;
  readonly $defs?: Readonly<Record<string, Schema>>;
  readonly additionalProperties?: Schema | boolean;
  readonly items?: Schema;
  readonly oneOf?: readonly Schema[];
  readonly anyOf?: readonly Schema[];
}

/**
 * Returns the facts of a schema: its fields, types and values, with `path` as their subject. An output may gain
 * required fields, so each is a separate fact. An input may not, so the whole set of them is one fact.
 * References to `definitions` are expanded, recursive ones only once.
 */
export function schemaFacts(
  path: string,
  schema: Schema,
  direction: "input" | "output",
  definitions: Schema["$defs"] = schema.$defs,
): readonly Fact[] {
  const { type, $ref, required = [], properties, items, additionalProperties } = schema;
  if ($ref !== undefined) {
    // the definition is removed below itself, which ends a recursion
    const name = $ref.replace("#/$defs/", "");
    const { [name]: target = {}, ...others } = definitions ?? {};
    return schemaFacts(path, target, direction, others);
  }
  const below = (step: string, part: Schema | boolean | undefined): readonly Fact[] =>
    typeof part === "object" ? schemaFacts(path + step, part, direction, definitions) : [];
  const allowedValues = schema.enum ?? ("const" in schema ? [schema.const] : []);
  const statements = [
    ...(type === undefined ? [] : [[type].flat().sort().join(" | ")]),
    ...allowedValues.map((value) => `= ${value}`),
    ...Object.keys(properties ?? {}).map((name) => `.${name}`),
    ...(direction === "output" ? required.map((name) => `always .${name}`) : []),
    ...(direction === "input" && properties !== undefined ? [`requires {${required.toSorted()}}`] : []),
  ];
  return [
    ...statements.map((statement): Fact => [path, statement]),
    ...Object.entries(properties ?? {}).flatMap(([name, part]) => below(`.${name}`, part)),
    ...(schema.oneOf ?? schema.anyOf ?? []).flatMap((part) => below("", part)),
    ...below("[]", items),
    ...below(".*", additionalProperties),
  ];
}

/** Facts as text: a line for each subject, with tabs between its statements. */
export function printFacts(facts: readonly Fact[]): string {
  const subjects = new Map<string, Set<string>>();
  for (const [subject, statement] of facts) subjects.set(subject, (subjects.get(subject) ?? new Set()).add(statement));
  return [...subjects].map(([subject, statements]) => `${[subject, ...statements].join("\t")}\n`).join("");
}

/** The facts in a text of `printFacts` that are not among `current`. */
export function lostFacts(recorded: string, current: readonly Fact[]): readonly string[] {
  const known = new Set(current.map((fact) => fact.join(": ")));
  return recorded.split(/\r?\n/).flatMap((line) => {
    const [subject, ...statements] = line.split("\t");
    return statements.map((statement) => `${subject}: ${statement}`).filter((fact) => !known.has(fact));
  });
}
