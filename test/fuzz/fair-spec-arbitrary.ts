import * as fc from "fast-check";

/** A spec with a property. Its strong fairness can be weakened, and its constraints lifted. */
export interface FairSpec {
  readonly actions: readonly string[];
  readonly fairness: readonly string[];
  readonly property: string;
  readonly constraint: string;
}

const names = ["A", "B", "C"];

const predicate = fc.oneof(
  {
    weight: 30,
    arbitrary: fc.constantFrom("x = 0", "x = 1", "x = 2", "x # 0", "y", "~y", "s = {}", "s # {}", "2 \\in s"),
  },
  { weight: 6, arbitrary: fc.constantFrom("ENABLED A", "~ENABLED <<B>>_vars", "x \\in s") },
  { weight: 1, arbitrary: fc.constant("2 \\div (2 - x) = 1") },
);

/** x and y can cycle, and s mostly grows, so that some steps lie on no cycle. */
const effect = fc.constantFrom(
  "x' = (x + 1) % 3 /\\ UNCHANGED <<y, s>>",
  "x' \\in 0..2 /\\ y' = ~y /\\ s' = s",
  "y' = ~y /\\ UNCHANGED <<x, s>>",
  "x' = 0 /\\ y' \\in BOOLEAN /\\ s' = s",
  "(\\E n \\in 1..2 : s' = s \\cup {n}) /\\ UNCHANGED <<x, y>>",
  "x < 2 /\\ x' = x + 1 /\\ s' = s \\cup {x'} /\\ y' = y",
  "s' = s \\ {1} /\\ UNCHANGED <<x, y>>",
);

const action = fc
  .tuple(fc.constantFrom("TRUE", "TRUE", "y", "~y", "x = 0", "x # 1", "s = {}"), effect)
  .map((parts) => parts.join(" /\\ "));

const step = fc.constantFrom(...names, "x' > x", "y' /\\ ~y", "s' # s", "2 \\div x' = 1");

const { formula } = fc.letrec<{ formula: string }>((tie) => ({
  formula: fc.oneof(
    { maxDepth: 2, depthSize: "small" },
    fc.tuple(fc.constantFrom("<>", "[]<>", "<>[]"), predicate).map(([op, p]) => `${op}(${p})`),
    fc.tuple(predicate, predicate).map(([p, q]) => `(${p}) ~> (${q})`),
    fc.tuple(fc.constantFrom("WF", "SF"), fc.constantFrom(...names)).map(([kind, a]) => `${kind}_vars(${a})`),
    step.chain((a) => fc.constantFrom(`[]<><<${a}>>_vars`, `<>[][${a}]_vars`, `<><<${a}>>_x`)),
    fc
      .tuple(fc.constantFrom("[]", "<>"), predicate, fc.constantFrom("=>", "/\\"), tie("formula"))
      .map(([op, p, link, f]) => `${op}((${p}) ${link} (${f}))`),
    fc
      .tuple(tie("formula"), fc.constantFrom("\\/", "=>", "~>"), tie("formula"))
      .map(([f, op, g]) => `(${f}) ${op} (${g})`),
  ),
}));

const anySpec: fc.Arbitrary<FairSpec> = fc.record({
  actions: fc.tuple(action, action, action),
  fairness: fc
    .tuple(...[...names, "Next"].map((a) => fc.constantFrom(`WF_vars(${a})`, `SF_vars(${a})`, `WF_vars(${a})`, "TRUE")))
    .map((all) => all.filter((one) => one !== "TRUE")),
  property: formula,
  constraint: fc.constantFrom("", "", "CONSTRAINT Small", "ACTION_CONSTRAINT Forwards"),
});

/** A is enabled only now and then, while B cycles: the case in which the kind of fairness and a constraint matter. */
const intermittent: fc.Arbitrary<FairSpec> = fc
  .tuple(
    anySpec,
    fc.constantFrom("x = 0", "x # 1"),
    fc.constantFrom("WF", "SF"),
    fc.constantFrom("<>(s # {})", "(x = 1) ~> (2 \\in s)"),
  )
  .map(([spec, guard, kind, property]) => ({
    ...spec,
    actions: [
      `${guard} /\\ s' = s \\cup {2} /\\ UNCHANGED <<x, y>>`,
      "x' = (x + 1) % 3 /\\ UNCHANGED <<y, s>>",
      spec.actions[2],
    ],
    fairness: [`${kind}_vars(A)`, "WF_vars(B)"],
    property,
  }));

export const fairSpecs = fc.oneof({ weight: 3, arbitrary: anySpec }, { weight: 1, arbitrary: intermittent });

/** Returns the lines of the module, and its configuration. */
export function textsOf({ actions, fairness, property, constraint }: FairSpec): readonly [string[], string] {
  const lines = [
    "VARIABLES x, y, s",
    "vars == <<x, y, s>>",
    ...actions.map((body, i) => `${names[i]} == ${body}`),
    "Next == A \\/ B \\/ C",
    `Spec == ${["x \\in 0..1 /\\ y = FALSE /\\ s = {}", "[][Next]_vars", ...fairness].join(" /\\ ")}`,
    "Small == x < 2",
    "Forwards == x' >= x",
    `P == ${property}`,
  ];
  return [lines, `SPECIFICATION Spec PROPERTY P CHECK_DEADLOCK FALSE ${constraint}`];
}
