/** Names of the definitions and variables of a monitor. */
export interface MonitorNames {
  readonly init: string;
  readonly next: string;
  /** The invariant to prove: no fair behaviour comes back to the marked state. */
  readonly goal: string;
  /** Variables: whether a state is marked, and that state. */
  readonly marked: string;
  readonly mark: string;
  /** Whether the first state is one that the violation begins with; null: any is. */
  readonly relevant: string | null;
  /** Whether the moment was there that the violation begins with; null: it has none. */
  readonly begun: string | null;
  /** Whether what has to come before that moment was there; null: nothing has to. */
  readonly ready: string | null;
}

/** A bound variable, or a variable of the monitor, and the text of its set. */
export interface Chosen {
  readonly name: string;
  readonly set: string;
}

/** What has to happen between the marked state and itself, for all values of `keys`. */
export type Condition =
  | {
      readonly kind: "once";
      /** The variable that says whether it has happened. */
      readonly met: string;
      readonly keys: readonly Chosen[];
      readonly calls: { readonly taken: string };
    }
  /** `taken`, if `able` was true of some state. */
  | {
      readonly kind: "if enabled";
      readonly met: string;
      readonly enabled: string;
      readonly keys: readonly Chosen[];
      readonly calls: { readonly taken: string; readonly able: string };
    };

export interface MonitorContent {
  readonly names: MonitorNames;
  /** Those of the spec. */
  readonly variables: readonly string[];
  readonly init: string;
  readonly next: string;
  /** Constant values for which the property is violated. */
  readonly chosen: readonly Chosen[];
  /** Applications of definitions; null: nothing is asked for. */
  readonly first: string | null;
  readonly throughout: string | null;
  readonly before: string | null;
  readonly start: string | null;
  readonly since: string | null;
  readonly persistent: readonly string[];
  readonly conditions: readonly Condition[];
  /** Lines of the definitions, once all texts are made. */
  readonly definitions: () => readonly string[];
}

/** The monitor as lines of TLA+. */
export function monitorLines(content: MonitorContent): readonly string[] {
  const { names, variables, chosen, conditions, definitions } = content;
  const { marked, mark, begun, ready, relevant } = names;
  const seen = conditions.flatMap((c) => (c.kind === "once" ? [c.met] : [c.met, c.enabled]));
  const state = `[${variables.map((v) => `${v} |-> ${v}`).join(", ")}]`;
  const fixed = [...chosen.map((c) => c.name), ...(relevant === null ? [] : [relevant])];
  const declared = [
    ...fixed,
    ...(begun === null ? [] : [begun]),
    ...(ready === null ? [] : [ready]),
    marked,
    mark,
    ...seen,
  ];
  const updates = conditions.flatMap(updatesOf);
  return [
    `VARIABLES ${declared.join(", ")}`,
    "",
    ...definitions(),
    "",
    `${names.init} ==`,
    `  /\\ ${content.init}`,
    ...chosen.map((c) => `  /\\ ${c.name} \\in ${c.set}`),
    ...(relevant === null ? [] : [`  /\\ ${relevant} = ${content.first}`]),
    ...(begun === null ? [] : [`  /\\ ${begun} = FALSE`]),
    ...(ready === null ? [] : [`  /\\ ${ready} = FALSE`]),
    `  /\\ ${marked} = FALSE`,
    `  /\\ ${mark} = ${state}`,
    ...conditions.flatMap((c) =>
      (c.kind === "once" ? [c.met] : [c.met, c.enabled]).map((v) => `  /\\ ${v} = ${functionText(c.keys, "FALSE")}`),
    ),
    "",
    `${names.next} ==`,
    `  /\\ ${content.next} \\/ UNCHANGED <<${variables.join(", ")}>>`,
    ...(relevant === null ? [] : [`  /\\ ${relevant}`]),
    ...(fixed.length === 0 ? [] : [`  /\\ UNCHANGED <<${fixed.join(", ")}>>`]),
    ...(content.throughout === null ? [] : [`  /\\ ${content.throughout}`]),
    ...(ready === null ? [] : [`  /\\ ${ready}' = (${ready} \\/ ${content.before})`]),
    `  /\\ \\/ /\\ ~${marked}`,
    `        /\\ UNCHANGED <<${[marked, mark, ...seen].join(", ")}>>`,
    ...(begun === null
      ? []
      : [`        /\\ \\/ ~${begun} /\\ UNCHANGED ${begun}`, `           \\/ ${beginning(content, begun)}`]),
    `     \\/ /\\ ${marked}' = TRUE`,
    `        /\\ ${mark}' = IF ${marked} THEN ${mark} ELSE ${state}`,
    ...(begun === null ? [] : [`        /\\ ${beginning(content, begun)}`]),
    ...content.persistent.map((p) => `        /\\ ${p}`),
    ...updates.map((u) => `        /\\ ${u}`),
    "",
    `${names.goal} ==`,
    `  ~ /\\ ${marked}`,
    `    /\\ ${mark} = ${state}`,
    ...conditions.map((c) => `    /\\ ${satisfied(c)}`),
  ];
}

function beginning({ names: { ready }, start, since }: MonitorContent, begun: string): string {
  const needed = [...(ready === null ? [] : [`${ready}'`]), ...(start === null ? [] : [start])];
  return [
    ...needed.map((condition) => `(${begun} \\/ ${condition})`),
    ...(since === null ? [] : [since]),
    `${begun}' = TRUE`,
  ].join(" /\\ ");
}

function updatesOf(c: Condition): readonly string[] {
  const update = (variable: string, call: string): string =>
    `${variable}' = ${functionText(c.keys, `(${applied(variable, c.keys)} \\/ ${call})`)}`;
  return c.kind === "once"
    ? [update(c.met, c.calls.taken)]
    : [update(c.met, c.calls.taken), update(c.enabled, c.calls.able)];
}

function satisfied(c: Condition): string {
  const met = applied(c.met, c.keys);
  const text = c.kind === "once" ? met : `(${applied(c.enabled, c.keys)} => ${met})`;
  return forAll(c.keys, text);
}

/** The text for all values of `keys`. */
export const forAll = (keys: readonly Chosen[], text: string): string =>
  keys.length === 0 ? text : `(\\A ${boundText(keys)} : ${text})`;

const boundText = (keys: readonly Chosen[]): string => keys.map((k) => `${k.name} \\in ${k.set}`).join(", ");

const applied = (variable: string, keys: readonly Chosen[]): string =>
  keys.length === 0 ? variable : `${variable}[${keys.map((k) => k.name).join(", ")}]`;

const functionText = (keys: readonly Chosen[], body: string): string =>
  keys.length === 0 ? body : `[${boundText(keys)} |-> ${body}]`;
