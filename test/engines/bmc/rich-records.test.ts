// Messages that are encoded with symbolic fields ("rich records") give the same results as enumerated ones.
import { expect, test } from "vitest";
import { printValue } from "../../../src/core/value/print.ts";
import { checkBounded, type WithVerdict } from "../../with-verdict.ts";
import { type CheckOptions, silentReporter } from "../../../src/semantics/verdict/report.ts";
import { Budget } from "../../../src/runtime/index.ts";
import { problemOf } from "../../fuzz/problem-of.ts";

// values of `maxRecords` that always and never switch to rich records
const always = { base: 0, perStep: 0 };
const never = { base: Infinity, perStep: 0 };

/** Requests are answered once, and `log` has the value of the last answer that each node has received. */
const protocol = `EXTENDS Integers, FiniteSets, Sequences, Bags, TLC
CONSTANT Values
VARIABLES msgs, log, bag
LOCAL Msg(type, to, value) == [type |-> type, to |-> to, value |-> value]
Init == msgs = {} /\\ log = [n \\in 1..2 |-> 0] /\\ bag = EmptyBag
Request(n, v) == Cardinality(msgs) < 2 /\\ msgs' = msgs \\cup {Msg("ask", n, v)} /\\ UNCHANGED <<log, bag>>
Answer(m) == m.type = "ask" /\\ msgs' = (msgs \\ {m}) \\cup {Msg("tell", 3 - m.to, m.value + 1)} /\\ UNCHANGED <<log, bag>>
Learn(m) == /\\ m.type = "tell" /\\ msgs' = msgs \\ {m}
            /\\ log' = [log EXCEPT ![m.to] = m.value] /\\ bag' = bag (+) SetToBag({m})
Steps == (\\E n \\in 1..2, v \\in Values : Request(n, v)) \\/ \\E m \\in msgs : Answer(m) \\/ Learn(m)`;

/** Searches four steps of the protocol, with the further definitions in `lines` and message values from 1 to
 *  `values`. */
function search(
  lines: string,
  config: string,
  maxRecords: CheckOptions["maxRecords"],
  values = 3,
): Promise<WithVerdict> {
  const text = `---- MODULE Spec ----
EXTENDS Integers, FiniteSets, Sequences, Bags, TLC
VARIABLES msgs, log, bag
INSTANCE Protocol WITH Values <- 1..${values}
${lines.includes("Next ==") ? "" : "Next == Steps"}
${lines}
====`;
  const files = { "Protocol.tla": `---- MODULE Protocol ----\n${protocol}\n====` };
  const problem = problemOf(
    text,
    config.includes("SPECIFICATION") ? config : `INIT Init NEXT Next ${config}`,
    {},
    files,
  );
  const options = { length: 4, maxErrors: 1, view: null, seed: 0, solver: "auto", encoding: "auto", findVacuous: true };
  return checkBounded(problem, { ...options, maxRecords, budget: new Budget() }, silentReporter);
}

/** The verdict with the number of its steps. */
function summary({ verdict }: WithVerdict): string {
  const steps = "trace" in verdict && verdict.trace !== null ? [verdict.trace.states.length - 1] : [];
  const code = verdict.kind === "evaluation-error" ? [verdict.diagnostic.code] : [];
  return [verdict.kind, ...code, ...steps].join(" ");
}

const inv = "INVARIANT Inv";
/** Returns definitions that add this action, named Extra, to Next. */
const withAction = (action: string): string =>
  `Extra == (${action}) /\\ UNCHANGED <<log, bag>>\nNext == Steps \\/ Extra`;
const keepsMessages = "UNCHANGED msgs";
const isNeverTaken = 'Assert(FALSE, "Extra is taken")';

// Columns: the feature, further definitions, the configuration, and the expected summary.
test.each([
  ["an invariant", "Inv == \\A m \\in msgs : m.value <= 4 /\\ Cardinality(msgs) <= 2", inv, "holds"],
  ["a violation", "Inv == log[1] # 4", inv, "violated 3"],
  ["equal messages are one element", "Inv == Cardinality(msgs) = 2 => \\E a, b \\in msgs : a # b", inv, "holds"],
  ["a bag", "Inv == \\A m \\in DOMAIN bag : m.value < 4", inv, "violated 3"],
  ["CHOOSE", "Inv == msgs # {} => \\A m \\in msgs : (CHOOSE k \\in msgs : TRUE).to <= m.to", inv, "holds"],
  [
    "an error for one message",
    withAction(`\\E m \\in msgs : log[m.value \\div 4 + 2] = 9 /\\ ${keepsMessages}`),
    "",
    "evaluation-error E501 2",
  ],
  [
    "a guarded error",
    withAction(`\\E m \\in msgs : m.value < 3 /\\ log[m.value] = 0 /\\ ${keepsMessages}`),
    "",
    "holds",
  ],
  [
    "an untaken action",
    withAction(`\\E m \\in msgs : m.value = 5 /\\ ${keepsMessages} /\\ ${isNeverTaken}`),
    "",
    "holds",
  ],
  [
    "a negated choice",
    withAction(`${keepsMessages} /\\ msgs # {} /\\ ~(\\E m \\in msgs' : m.value > 0) /\\ ${isNeverTaken}`),
    "",
    "holds",
  ],
  ["ENABLED", 'Inv == (ENABLED \\E m \\in msgs : Learn(m)) <=> \\E m \\in msgs : m.type = "tell"', inv, "holds"],
  ["a deadlock", "Next == Steps /\\ \\A m \\in msgs' : m.value < 4", "", "deadlock 2"],
  [
    "a lasso",
    "Spec == Init /\\ [][Next]_msgs /\\ WF_msgs(Next)\nLive == [](msgs # {} => <>(log[1] > 0))",
    "SPECIFICATION Spec PROPERTY Live",
    "violated 3",
  ],
])("rich records give the verdict of enumeration: %s", async (_, lines, config, expected) => {
  const [rich, enumerated] = [await search(lines, config, always), await search(lines, config, never)];
  expect([summary(rich), summary(enumerated)]).toEqual([expected, expected]);
  expect([rich.stats.richShapes, enumerated.stats.richShapes]).toEqual([1, undefined]);
});

test("a trace names the selected message as the argument of its action", async () => {
  const { verdict } = await search("Inv == log[1] # 4", inv, always);
  const actions = verdict.kind === "violated" ? verdict.trace.states.slice(1).map(({ action }) => action) : [];
  expect(actions.map((a) => `${a?.name}(${a?.arguments.map(({ value }) => printValue(value)).join(", ")})`)).toEqual([
    "Request(2, 3)",
    'Answer([to |-> 2, type |-> "ask", value |-> 3])',
    'Learn([to |-> 1, type |-> "tell", value |-> 4])',
  ]);
});

// Columns: the reason, further definitions, the configuration, the expected summary, and optionally the number of
// message values.
test.each([
  [
    "elements may be incomparable",
    withAction('log[1] = 4 /\\ msgs\' = msgs \\cup {[m EXCEPT !.value = "none"] : m \\in DOMAIN bag} \\cup DOMAIN bag'),
    "",
    /^evaluation-error E\d+ 3$/,
  ],
  [
    "a comparison may fail",
    'Inv == \\A m \\in msgs : m # [m EXCEPT !.value = "none"]',
    inv,
    /^evaluation-error E\d+ 1$/,
  ],
  [
    "an operator needs ground elements",
    "Inv == \\A m, k \\in msgs : \\E f \\in [{<<m, k>>} -> {0}] : f[m, k] = 0",
    inv,
    /^holds$/,
    5,
  ],
])("the search returns to enumeration if %s", async (_, lines, config, expected, values = 3) => {
  const result = await search(lines, config, always, values);
  expect(summary(result)).toMatch(expected);
  expect(result.stats.richShapes).toBeUndefined();
});

test("few messages are enumerated; many share cells, and the formula is far smaller", async () => {
  expect((await search("", "", undefined)).stats.richShapes).toBeUndefined();
  // a variable that is used as an index is enumerated
  const many = withAction("\\E v \\in 1..50 : Request(1, [i \\in 1..50 |-> i][v])");
  const [rich, enumerated] = [await search(many, "", undefined), await search(many, "", never)];
  expect([summary(rich), rich.stats.richShapes]).toEqual(["holds", 1]);
  expect(rich.stats.terms).toBeLessThan(enumerated.stats.terms / 2);
});

/** Searches a spec in which `seen` collects copies of the messages in the current box. From step `floodAt` on, a
 *  message may have many more values. */
function searchCopies(length: number, floodAt: number, maxRecords: CheckOptions["maxRecords"]): Promise<WithVerdict> {
  const text = `---- MODULE Spec ----
EXTENDS Integers
VARIABLES box, at, seen, n
Init == box = [b \\in 1..3 |-> {[from |-> b, value |-> 1]}] /\\ at \\in 1..3 /\\ seen = {} /\\ n = 0
Top == IF n < ${floodAt} THEN 2 ELSE 60
Send == \\E v \\in 1..60 :
  /\\ v <= Top
  /\\ box' = [box EXCEPT ![at] = @ \\cup {[from |-> at, value |-> [i \\in 1..60 |-> i][v]]}]
Next == Send /\\ seen' = seen \\cup box[at] /\\ at' \\in 1..3 /\\ n' = n + 1
====`;
  const options = { length, maxErrors: 1, view: null, seed: 0, solver: "auto", encoding: "auto", maxRecords };
  return checkBounded(problemOf(text, "INIT Init NEXT Next"), { ...options, budget: new Budget() }, silentReporter);
}

test("records are enumerated again if sharing saves few cells, until they have grown much further", async () => {
  const limit = { base: 4, perStep: 0 };
  const results = [
    await searchCopies(5, 9, limit),
    await searchCopies(5, 9, { ...limit, minSaving: 2 }),
    await searchCopies(5, 2, { ...limit, minSaving: 2 }),
  ];
  expect(results.map(summary)).toEqual(["holds", "holds", "holds"]);
  expect(results.map(({ stats }) => stats.richShapes)).toEqual([1, undefined, 1]);
});
