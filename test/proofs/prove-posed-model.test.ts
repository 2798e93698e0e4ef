// A certificate is about the model as it was posed: with its overrides, and before any later edit of the spec.
import { describe, expect, test } from "vitest";
import type { Checked } from "../../src/commands/answer/index.ts";
import type { ModelRequest } from "../../src/frontend/model/index.ts";
import { memoryHost } from "../../src/frontend/model/memory-host.ts";
import { readModel } from "../../src/frontend/model/read-model.ts";
import { explore, prove } from "../commands/portfolio/alone.ts";
import type { Options } from "../../src/commands/task/options.ts";

const moduleOf = (name: string, body: string): string => `---- MODULE ${name} ----\n${body}\n====\n`;

const filesOf = (body: string, config: string): Record<string, string> => ({
  "Spec.tla": moduleOf("Spec", `EXTENDS Naturals\nVARIABLE x\n${body}`),
  "Spec.cfg": config,
  "Flags.tla": moduleOf("Flags", "MayRestart == FALSE"),
});

/** The cross-check would hide a wrong proof of a model this small. */
const options: Options = { workers: 1, crossCheck: false };

const outcomeOf = ({ verdict }: Checked): string =>
  verdict.kind === "unknown" ? `unknown: ${verdict.detail}` : verdict.kind;

/** The outcome of `prove`. The files of each certificate must also be a model without errors by themselves. */
async function check(body: string, config: string, request: Partial<ModelRequest> = {}): Promise<string> {
  const files = filesOf(body, config);
  const answer = await prove(readModel({ ...request, spec: "Spec.tla" }, memoryHost(files)), options);
  for (const certificate of [answer.details.certificate ?? [], answer.details.liveness ?? []].flat()) {
    const host = memoryHost({
      ...files,
      [`${certificate.module}.tla`]: certificate.text,
      [`${certificate.module}.cfg`]: certificate.config,
    });
    const { verdict } = await explore(readModel({ spec: `${certificate.module}.tla` }, host), { workers: 1 });
    if (answer.verdict.kind === "proved") expect(verdict.kind).toBe("holds");
  }
  return outcomeOf(answer);
}

/** A counter that ends at 3, unless MayRestart lets it return to 0 forever. */
const retry = `Init == x = 0
Next == (x < 3 /\\ x' = x + 1) \\/ (MayRestart /\\ x = 2 /\\ x' = 0) \\/ (x = 3 /\\ x' = x)
Spec == Init /\\ [][Next]_x /\\ WF_x(Next)
Ends == <>(x = 3)
Yes == TRUE`;

test.each([
  // Columns: the definition of MayRestart, its override in the configuration, and the verdict.
  ["LOCAL MayRestart == FALSE", "MayRestart = TRUE", "violated"],
  ["LOCAL MayRestart == FALSE", "MayRestart <- Yes", "violated"],
  ["LOCAL MayRestart == TRUE", "MayRestart = FALSE", "proved"],
  ["LOCAL INSTANCE Flags", "MayRestart = TRUE", "violated"],
  ["LOCAL INSTANCE Flags", "MayRestart <- Yes", "violated"],
  ["LOCAL F == INSTANCE Flags\nMayRestart == F!MayRestart", "F!MayRestart = TRUE", "violated"],
  ["MayRestart == TRUE\nLOCAL No == FALSE", "MayRestart <- No", "proved"],
])("a liveness proof respects the override: %s, %s", async (definitions, entry, expected) => {
  expect(await check(`${definitions}\n${retry}`, `SPECIFICATION Spec\nPROPERTY Ends\nCONSTANT ${entry}`)).toBe(
    expected,
  );
});

const dial = "Init == x = 0\nNext == x' = (x + 1) % 3\nInv == x < 3";
const sum = "RECURSIVE Sum(_)\nLOCAL Sum(n) == IF n = 0 THEN 0 ELSE n + Sum(n - 1)";

test.each<[string, string, string, Partial<ModelRequest>?]>([
  // Columns: the case, the spec, the configuration, and further parts of the request.
  ["a Next with a parameter", `${dial.replace("Next", "Next(d)")}\nSpec == Init /\\ [][Next(1)]_x`, "INVARIANT Inv"],
  [
    "a Next that Spec does not use",
    `Init == x = 0\nNext == x' = 7\nInv == x < 3\nLive == <>(x = 1)\nSpec == Init /\\ [][x' = 1]_x /\\ WF_x(x' = 1)`,
    "INVARIANT Inv\nPROPERTY Live",
  ],
  ["a LOCAL invariant", `${dial}\nLOCAL Low == /\\ x < 3\n             /\\ x >= 0`, "INVARIANT Low"],
  ["a LOCAL Next", dial.replace("Next", "LOCAL Next"), "INVARIANT Inv"],
  ["a LOCAL constraint", `${dial}\nLOCAL Low == x < 2`, "INVARIANT Inv\nCONSTRAINT Low"],
  ["a LOCAL operator in an expression", `${dial}\n${sum}`, "", { invariants: ["x < Sum(2)"] }],
])("proves a model with %s", async (_, body, config, request) => {
  expect(await check(body, config, request)).toBe("proved");
});

test("a smaller model does not hide the error of a step that only Spec has", async () => {
  const body = `CONSTANT Node
Count == INSTANCE FiniteSets
VARIABLE lost
Init == x = {} /\\ lost = FALSE
Next == (\\E n \\in Node : x' = x \\cup {n}) /\\ lost' = lost
Outage == Count!Cardinality(x) >= 5 /\\ lost' = TRUE /\\ x' = x
Spec == Init /\\ [][Next \\/ Outage]_<<x, lost>> /\\ WF_x(Next)
Durable == ~lost
Starts == <>(x # {})`;
  const files = filesOf(body, "CONSTANT Node = {n1, n2, n3, n4, n5}\nINVARIANT Durable\nPROPERTY Starts");
  const model = readModel({ spec: "Spec.tla" }, memoryHost(files));
  const smaller = await prove(model, { ...options, strategies: ["smaller"] });
  expect(outcomeOf(smaller)).toBe("unknown: this strategy found no proof");
  expect(outcomeOf(await prove(model, options))).toBe("violated");
});

describe("a spec that is edited during the run", () => {
  const body = `CONSTANT Node
Step == 1
ASSUME Node # {}
Init == x = 0
Next == \\E n \\in Node : x < 3 /\\ x' = x + Step
Spec == Init /\\ [][Next]_x /\\ WF_x(Next)
Inv == x \\in 0..3
Low == x < 9
Slow == x' < 9
First == x < 5
Grows == [][x' > x]_x
Ends == <>(x = 3)`;
  const safety = "INVARIANT Inv\nPROPERTIES First Grows\nCONSTRAINT Low\nACTION_CONSTRAINT Slow";

  /**
   * Proves the model while its file is edited from `from` to `to`. The edit happens right after the model is read, or
   * else at the first note that starts with `moment`.
   */
  async function outcomeAfterEdit(
    from: string,
    to: string,
    config: string,
    more: Options,
    moment = "",
  ): Promise<string> {
    // the strategy "smaller" applies only to a large set
    const nodes = more.strategies?.[0] === "smaller" ? "{n1, n2, n3, n4, n5}" : "{1}";
    let files = filesOf(body, `SPECIFICATION Spec\nCHECK_DEADLOCK FALSE\nCONSTANT Node = ${nodes}\n${config}`);
    const edit = (note: string): void => {
      if (note.startsWith(moment)) files = { ...files, "Spec.tla": filesOf(body.replace(from, to), "")["Spec.tla"] };
    };
    const model = readModel({ spec: "Spec.tla" }, { read: (path) => files[path] ?? null });
    edit("");
    return outcomeOf(await prove(model, { ...options, ...more, onNote: edit }));
  }

  test.each([
    // Columns: the old text, the new text, and the reason why the certificate is rejected.
    ["Step == 1", "Step == 1 + 0", "the next-state relation differs in Step"],
    ["x = 0", "x = 1", "the initial predicate differs in Init"],
    ["WF_x", "SF_x", "a fairness condition differs"],
    ["0..3", "0..4", "an invariant differs in Inv"],
    ["x < 5", "x < 6", "a property of initial states differs in First"],
    ["x' > x", "x' >= x", "an action property differs"],
    ["x < 9", "x < 8", "a constraint differs in Low"],
    ["x' < 9", "x' < 8", "an action constraint differs in Slow"],
    ["ASSUME", "ASSUME TRUE ASSUME", "an assumption is missing or was added"],
    ["Inv ==", "Other ==", "the generated module has an error (E320"],
  ])("has no certificate: %s becomes %s", async (from, to, reason) => {
    expect(await outcomeAfterEdit(from, to, safety, { strategies: ["ic3"] })).toContain(reason);
  });

  test.each(["guards", "houdini", "smaller", "mining"] as const)("has no proof by %s", async (name) => {
    expect(await outcomeAfterEdit("Step == 1", "Step == 1 + 0", "INVARIANT Inv", { strategies: [name] })).toMatch(
      /^unknown/,
    );
  });

  test.each([
    ["Step == 1", "Step == 1 + 0", "the next-state relation differs in Step"],
    ["x = 0", "x = 1", "the initial predicate differs in Init"],
    ["x < 9", "x < 8", "a constraint differs in Low"],
  ])("has no certificate for a monitor: %s becomes %s", async (from, to, reason) => {
    expect(
      await outcomeAfterEdit(from, to, "PROPERTY Ends\nCONSTRAINT Low", { strategies: ["ic3"] }, "Safety is proved"),
    ).toContain(reason);
  });
});
