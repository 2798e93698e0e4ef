// Generated projects, each of which is large in one respect.

/** The files of a project of some size, by their paths. Its root module is `Spec`. */
export type Files = Readonly<Record<string, string>>;

export interface Input {
  /** The usual size. The benchmark also runs ten times as much. */
  readonly size: number;
  readonly filesOf: (size: number) => Files;
}

const upTo = (count: number): readonly number[] => Array.from({ length: count }, (_, i) => i + 1);
const module = (name: string, ...lines: readonly string[]): string =>
  `---- MODULE ${name} ----\n${lines.join("\n")}\n====\n`;
const jsonLines = (records: readonly unknown[]): string => records.map((one) => `${JSON.stringify(one)}\n`).join("");

/** A belt that moves on until it breaks the invariant, with that behaviour as a trace and as a log. */
function longTrace(steps: number): Files {
  const states = [0, ...upTo(steps)].map((moved) => ({ moved, belt: { slot: moved % 7, busy: moved % 2 === 1 } }));
  return {
    "Spec.tla": module(
      "Spec",
      "EXTENDS Naturals",
      "VARIABLES moved, belt",
      "Init == moved = 0 /\\ belt = [slot |-> 0, busy |-> FALSE]",
      `Move == moved <= ${steps} /\\ moved' = moved + 1 /\\ belt' = [slot |-> (belt.slot + 1) % 7, busy |-> ~belt.busy]`,
      "Next == Move",
      `Fresh == moved < ${steps}`,
    ),
    "Spec.cfg": "INIT Init NEXT Next INVARIANT Fresh CHECK_DEADLOCK FALSE\n",
    "Free.cfg": "INIT Init NEXT Next CHECK_DEADLOCK FALSE\n",
    "run.itf.json": JSON.stringify({ vars: ["moved", "belt"], states }),
    "run.ndjson": jsonLines(states),
  };
}

/** A row of gates that open from the left, with a lemma for each. */
function manyLemmas(gates: number): Files {
  const lemmas = upTo(gates - 1).map((i) => `Lemma${i}`);
  return {
    "Spec.tla": module(
      "Spec",
      "EXTENDS Naturals",
      "VARIABLE open",
      `Gate == 1..${gates}`,
      "Init == open = [g \\in Gate |-> FALSE]",
      "Open(g) == (IF g = 1 THEN TRUE ELSE open[g - 1]) /\\ open' = [open EXCEPT ![g] = TRUE]",
      "Next == \\E g \\in Gate : Open(g)",
      "TypeOK == open \\in [Gate -> BOOLEAN]",
      ...lemmas.map((name, i) => `${name} == open[${i + 2}] => open[${i + 1}]`),
      `Inductive == TypeOK /\\ ${lemmas.join(" /\\ ")}`,
    ),
    "Spec.cfg": `INIT Init NEXT Next INVARIANTS TypeOK ${lemmas.join(" ")}\n`,
  };
}

/** Modules that each extend two earlier ones, and add an action. */
function manyModules(count: number): Files {
  const parts = upTo(count).map((i) => {
    const earlier = [...new Set([i - 1, Math.floor(i / 2)])].map((other) => `Part${other}`);
    return [
      `Part${i}.tla`,
      module(`Part${i}`, `EXTENDS ${earlier}`, `Step${i} == at = ${i - 1} /\\ at' = ${i % count}`),
    ];
  });
  const steps = upTo(count).map((i) => `  \\/ Step${i}`);
  return {
    ...Object.fromEntries(parts),
    "Part0.tla": module("Part0", "EXTENDS Naturals", "VARIABLE at"),
    "Spec.tla": module(
      "Spec",
      `EXTENDS Part${count}`,
      "Init == at = 0",
      "Next ==",
      ...steps,
      `Within == at < ${count}`,
    ),
    "Spec.cfg": "INIT Init NEXT Next INVARIANT Within\n",
  };
}

/** A PlusCal algorithm without its translation. */
function manyLabels(labels: number): Files {
  const statements = upTo(labels).map((i) => `  l${i}: if (sum < ${i}) { sum := sum + 1 };`);
  return {
    "Spec.tla": module("Spec", "EXTENDS Naturals", "(* --algorithm Sum { variable sum = 0; {", ...statements, "} } *)"),
    "Spec.cfg": "SPECIFICATION Spec\n",
  };
}

/** One small module with many configurations. */
function manyModels(count: number): Files {
  const configs = upTo(count).map((i) => [
    `Spec_${i}.cfg`,
    `INIT Init NEXT Next CONSTANT Top = ${i} INVARIANT Within\n`,
  ]);
  return {
    ...Object.fromEntries(configs),
    "Spec.cfg": "INIT Init NEXT Next CONSTANT Top = 1 INVARIANT Within\n",
    "Spec.tla": module(
      "Spec",
      "EXTENDS Naturals",
      "CONSTANT Top",
      "VARIABLE level",
      "Init == level = 0",
      "Next == level' = (level + 1) % (Top + 1)",
      "Within == level <= Top",
    ),
  };
}

/** A stock of many items, whose invariant fails after three steps, with that behaviour as a trace and as a log. */
function largeValues(items: number): Files {
  const states = [0, 1, 2, 3].map((day) => ({
    day,
    stock: upTo(items).map((item) => (item <= day ? 0 : item)),
    listed: upTo(items).slice(day),
  }));
  const inTrace = states.map((state) => ({ ...state, listed: { "#set": state.listed } }));
  return {
    "Spec.tla": module(
      "Spec",
      "EXTENDS Naturals",
      "VARIABLES day, stock, listed",
      `Item == 1..${items}`,
      "Init == day = 0 /\\ stock = [i \\in Item |-> i] /\\ listed = Item",
      "Sell == day < 4 /\\ day' = day + 1 /\\ stock' = [stock EXCEPT ![day + 1] = 0] /\\ listed' = listed \\ {day + 1}",
      "Next == Sell",
      "Stocked == \\A i \\in Item : i > 2 => stock[i] > 0 /\\ i \\in listed",
    ),
    "Spec.cfg": "INIT Init NEXT Next INVARIANT Stocked CHECK_DEADLOCK FALSE\n",
    "Free.cfg": "INIT Init NEXT Next CHECK_DEADLOCK FALSE\n",
    "run.itf.json": JSON.stringify({ vars: ["day", "stock", "listed"], states: inTrace }),
    "run.ndjson": jsonLines(states),
  };
}

export const inputs = {
  "long trace": { size: 1000, filesOf: longTrace },
  "many lemmas": { size: 30, filesOf: manyLemmas },
  "many modules": { size: 50, filesOf: manyModules },
  "many labels": { size: 100, filesOf: manyLabels },
  "many models": { size: 10, filesOf: manyModels },
  "large values": { size: 1000, filesOf: largeValues },
} as const satisfies Record<string, Input>;
