// Generates tiny specs that combine VIEW, SYMMETRY, constraints, TLC's registers and a POSTCONDITION. Each part is
// given twice: as TLA+ text for the checker, and as a function for the naive search in `reference-search.ts`.
import * as fc from "fast-check";
import { expect } from "vitest";

/** A state of the generated spec. `owners` is a sorted subset of `nodes`. */
export interface State {
  readonly phase: number;
  readonly faults: number;
  readonly owners: readonly string[];
}

/** A part of the spec, as TLA+ and as the same function for the reference search. */
export interface Part<Meaning> {
  readonly text: string;
  readonly meaning: Meaning;
}

/** The values that a predicate can read besides the state. */
export interface Context {
  /** `TLCGet("level")`: the number of states in the behaviour so far. */
  readonly level: number;
  /** `TLCGet(1)`: the register that the `counted` parts increment. */
  readonly count: number;
}

export type Action = Part<(s: State) => readonly State[]>;
export type Predicate = Part<(s: State, context: Context) => boolean>;
export type StepPredicate = Part<(s: State, t: State) => boolean>;

/** A tiny spec with a random selection of the features that change an explicit search. */
export interface Combination {
  readonly initialFaults: readonly number[];
  readonly actions: readonly Action[];
  readonly view: Part<(s: State) => readonly unknown[]> | null;
  readonly symmetry: boolean;
  readonly constraint: Predicate | null;
  readonly actionConstraint: StepPredicate | null;
  readonly invariant: Predicate | null;
  readonly property: StepPredicate | null;
  readonly deadlock: boolean;
  /** The parts that increment register 1 each time they are evaluated. */
  readonly counted: readonly CountedPart[];
  /** Next ends the search when it generates a state with this phase. */
  readonly exitPhase: number | null;
  /** The POSTCONDITION compares a count with the reference's, and is made true or false. */
  readonly postcondition: { readonly of: "register" | "distinct" | "generated"; readonly holds: boolean } | null;
  readonly workers: number;
}

export type CountedPart = "Next" | "Constraint" | "ActionConstraint" | "Invariant";

export const nodes = ["a", "b", "c"];

const r = String.raw;
const part = <Meaning>(text: string, meaning: Meaning): Part<Meaning> => ({ text, meaning });
const nextPhase = (s: State): number => (s.phase + 1) % 4;

const actions: readonly Action[] = [
  part(r`phase' = (phase + 1) % 4 /\ UNCHANGED <<faults, owners>>`, (s) => [{ ...s, phase: nextPhase(s) }]),
  part(r`faults < 3 /\ phase' = (phase + 1) % 4 /\ faults' = faults + 1 /\ UNCHANGED owners`, (s) =>
    s.faults < 3 ? [{ ...s, phase: nextPhase(s), faults: s.faults + 1 }] : [],
  ),
  part(r`phase > 0 /\ phase' = 0 /\ faults' = 3 /\ UNCHANGED owners`, (s) =>
    s.phase > 0 ? [{ ...s, phase: 0, faults: 3 }] : [],
  ),
  part(r`faults' \in 0..faults /\ UNCHANGED <<phase, owners>>`, (s) =>
    [0, 1, 2, 3].filter((faults) => faults <= s.faults).map((faults) => ({ ...s, faults })),
  ),
  part(r`\E n \in Node \ owners : owners' = owners \union {n} /\ UNCHANGED <<phase, faults>>`, (s) =>
    nodes.filter((n) => !s.owners.includes(n)).map((n) => ({ ...s, owners: [...s.owners, n].sort() })),
  ),
  part(r`\E n \in owners : owners' = owners \ {n} /\ faults' = (faults + 1) % 4 /\ UNCHANGED phase`, (s) =>
    s.owners.map((n) => ({ ...s, owners: s.owners.filter((m) => m !== n), faults: (s.faults + 1) % 4 })),
  ),
  part(r`phase < 3 /\ \E n \in Node : owners' = {n} /\ phase' = phase + 1 /\ UNCHANGED faults`, (s) =>
    s.phase < 3 ? nodes.map((n) => ({ ...s, owners: [n], phase: s.phase + 1 })) : [],
  ),
];

const views: readonly NonNullable<Combination["view"]>[] = [
  part("<<phase>>", (s) => [s.phase]),
  part("<<phase, owners>>", (s) => [s.phase, s.owners]),
  part("<<phase, faults % 2, owners>>", (s) => [s.phase, s.faults % 2, s.owners]),
  part("<<faults, Cardinality(owners)>>", (s) => [s.faults, s.owners.length]),
];

const constraints: readonly Predicate[] = [
  part("faults = 0", (s) => s.faults === 0),
  part("faults <= TLCGet(2)", (s) => s.faults <= 2),
  part("phase + faults < 4", (s) => s.phase + s.faults < 4),
  part("Cardinality(owners) < 2", (s) => s.owners.length < 2),
  part('TLCGet("level") < 5', (_, { level }) => level < 5),
  part("TLCGet(1) < 20", (_, { count }) => count < 20),
];

const invariants: readonly Predicate[] = [
  part("phase < 4", (s) => s.phase < 4),
  part("faults < 3", (s) => s.faults < 3),
  part("faults = 0 => phase < 3", (s) => s.faults !== 0 || s.phase < 3),
  part("phase + faults < 5", (s) => s.phase + s.faults < 5),
  part("owners = Node => faults = 0", (s) => s.owners.length < 3 || s.faults === 0),
];

const steps: readonly StepPredicate[] = [
  part("faults' <= faults + 1", (s, t) => t.faults <= s.faults + 1),
  part("faults' <= faults", (s, t) => t.faults <= s.faults),
  part("phase' >= phase", (s, t) => t.phase >= s.phase),
  part(r`owners \subseteq owners'`, (s, t) => s.owners.every((n) => t.owners.includes(n))),
];

/** One of the values, or null `absent` times out of ten. */
function maybe<T>(absent: number, values: fc.Arbitrary<T>): fc.Arbitrary<T | null> {
  return fc.oneof({ arbitrary: fc.constant(null), weight: absent }, { arbitrary: values, weight: 10 - absent });
}

const countedParts: CountedPart[] = ["Next", "Constraint", "ActionConstraint", "Invariant"];

export const combinations: fc.Arbitrary<Combination> = fc.record(
  {
    initialFaults: fc.constantFrom([0], [0], [0, 1]),
    actions: fc.shuffledSubarray([...actions], { minLength: 2, maxLength: 4 }),
    view: maybe(5, fc.constantFrom(...views)),
    symmetry: fc.boolean(),
    constraint: maybe(3, fc.constantFrom(...constraints)),
    actionConstraint: maybe(5, fc.constantFrom(...steps)),
    invariant: maybe(3, fc.constantFrom(...invariants)),
    property: maybe(8, fc.constantFrom(...steps)),
    deadlock: fc.boolean(),
    counted: fc.oneof(fc.constant([]), fc.subarray(countedParts, { minLength: 1 })),
    exitPhase: maybe(9, fc.integer({ min: 1, max: 3 })),
    postcondition: maybe(
      3,
      fc.record({ of: fc.constantFrom("register", "register", "distinct", "generated"), holds: fc.boolean() }),
    ),
    workers: fc.constantFrom(1, 2, 8),
  },
  { noNullPrototype: true },
);

/** Restores the functions of a combination that was stored as JSON. */
export function fromStored(stored: Combination): Combination {
  const find = <P extends Part<unknown>>(parts: readonly P[], wanted: Part<unknown> | null): P | null =>
    wanted === null ? null : (parts.find(({ text }) => text === wanted.text) ?? expect.unreachable(wanted.text));
  return {
    ...stored,
    actions: stored.actions.flatMap((action) => find(actions, action) ?? []),
    view: find(views, stored.view),
    constraint: find(constraints, stored.constraint),
    actionConstraint: find(steps, stored.actionConstraint),
    invariant: find(invariants, stored.invariant),
    property: find(steps, stored.property),
  };
}

/** Combinations with a VIEW, several threads, and nothing that forces one. Most of the views are unsound. */
export const sharedViews: fc.Arbitrary<Combination> = fc
  .tuple(combinations, fc.constantFrom(...views), fc.constantFrom(2, 8))
  .map(([combination, view, workers]) => ({
    ...combination,
    view,
    workers,
    counted: [],
    exitPhase: null,
    postcondition: null,
  }));

/** Returns the module and its configuration. `total` is the reference's value of the count in the POSTCONDITION. */
export function filesOf(combination: Combination, total: number): Readonly<Record<"Spec.tla" | "Spec.cfg", string>> {
  const count = "TLCSet(1, TLCGet(1) + 1)";
  const counting = (name: CountedPart, body: Part<unknown> | null): string | undefined => {
    if (body === null) return undefined;
    return combination.counted.includes(name) ? r`${count} /\ (${body.text})` : body.text;
  };
  const effects = [
    ...(combination.counted.includes("Next") ? [count] : []),
    ...(combination.exitPhase === null ? [] : [`TLCSet("exit", phase' = ${combination.exitPhase})`]),
  ];
  const { postcondition: post } = combination;
  const key = post?.of === "register" ? "1" : `"${post?.of}"`;
  // each row has a keyword of the configuration, the name of its definition, and the body if there is one
  const sections = [
    ["VIEW", "View", combination.view?.text],
    ["SYMMETRY", "Symmetry", combination.symmetry ? "Permutations(Node)" : undefined],
    ["CONSTRAINT", "Constraint", counting("Constraint", combination.constraint)],
    ["ACTION_CONSTRAINT", "ActionConstraint", counting("ActionConstraint", combination.actionConstraint)],
    ["INVARIANT", "Invariant", counting("Invariant", combination.invariant)],
    [
      "PROPERTY",
      "Property",
      combination.property === null ? undefined : `[][${combination.property.text}]_<<phase, faults, owners>>`,
    ],
    ["POSTCONDITION", "Post", post === null ? undefined : `TLCGet(${key}) ${post.holds ? "=" : "#"} ${total}`],
  ].filter(([, , body]) => body !== undefined);
  const module = [
    "---- MODULE Spec ----",
    "EXTENDS Naturals, FiniteSets, TLC",
    "CONSTANT Node",
    "VARIABLES phase, faults, owners",
    r`ASSUME TLCSet(1, 0) /\ TLCSet(2, 2)`,
    r`Init == phase = 0 /\ faults \in {${combination.initialFaults.join(", ")}} /\ owners = {}`,
    "Next ==",
    ...combination.actions.map(({ text }) => r`  \/ ${[`(${text})`, ...effects].join(" /\\ ")}`),
    ...sections.map(([, name, body]) => `${name} == ${body}`),
    "====",
  ];
  const config = [
    `CONSTANT Node = {${nodes.join(", ")}}`,
    "INIT Init NEXT Next",
    `CHECK_DEADLOCK ${combination.deadlock ? "TRUE" : "FALSE"}`,
    ...sections.map(([keyword, name]) => `${keyword} ${name}`),
  ];
  return { "Spec.tla": module.join("\n"), "Spec.cfg": config.join("\n") };
}
