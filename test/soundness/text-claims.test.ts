// For each verdict, the text claims no more than the JSON: neither its first line, nor a row, nor its last line.
import { expect, test } from "vitest";
import type { Checked } from "../../src/commands/answer/index.ts";
import { check, explore, induct, prove, simulate } from "../../src/commands/api/index.ts";
import { toJson, toText } from "../../src/commands/report/index.ts";
import type { Model } from "../../src/frontend/model/index.ts";
import { counterModel } from "./counter-model.ts";

const definitions = `Next == x' = (x + 1) % 6
Stops == x < 2 /\\ x' = x + 1
Fails == x' = 1 \\div (1 - x)
Spec == Init /\\ [][Next]_x /\\ WF_x(Next)
Type == x \\in 0..5
Low == x < 4
Odd == x \\in 0..9 /\\ x # 8
Parity == x % 2
Live == []<>(x = 0)
Never == <>(x = 9)
Wrong == FALSE`;

type Run = (model: Model) => Promise<Checked>;
const one = { workers: 1 };
const searched: Run = (model) => check(model, { ...one, engines: ["explore", "walks"] });
const bounded: Run = (model) => check(model, { engines: ["bounded"], length: 2 });
const spec = "SPECIFICATION Spec";

interface Check {
  readonly name: string;
  readonly kind: string;
  readonly status: string;
  readonly depth?: number;
  readonly within?: readonly string[];
}

/** The words that open the text of each verdict. */
const openings: Readonly<Record<string, RegExp>> = {
  holds: /^No error/,
  proved: /^No error in any reachable state|is an inductive invariant/,
  violated: /is violated|is not an inductive invariant/,
  deadlock: /^Deadlock/,
  assumption: /is false/,
  "evaluation-error": /cannot be evaluated/,
  unknown: /^Unknown/,
  error: /nothing was checked/,
};

const statuses: Readonly<Record<string, string>> = { "✓": "proved", "≤": "holds", "✗": "violated" };

test.each<[verdict: string, config: string, run: Run]>([
  ["holds", `${spec} INVARIANT Type PROPERTY Live`, searched],
  ["holds", `${spec} INVARIANT Low PROPERTY Live`, bounded],
  ["holds", `${spec} INVARIANT Type CONSTRAINT Low`, searched],
  ["unknown", `${spec} INVARIANT Type PROPERTY Live CONSTRAINT Low`, searched],
  ["holds", `${spec} INVARIANT Low VIEW Parity`, (m) => explore(m, { ...one, trustView: true })],
  ["proved", `${spec} INVARIANT Type`, (m) => prove(m, one)],
  ["proved", `${spec} INVARIANT Type CONSTRAINT Low`, (m) => induct(m, { candidate: ["Type"] })],
  ["violated", `${spec} INVARIANTS Type Low PROPERTY Live`, searched],
  ["violated", `${spec} INVARIANTS Type Low`, (m) => check(m, { ...one, keepGoing: true })],
  ["violated", `${spec} INVARIANT Type PROPERTY Never`, searched],
  ["violated", spec, (m) => induct(m, { candidate: ["Low", "Type"] })],
  ["deadlock", "INIT Init NEXT Stops INVARIANT Type", searched],
  ["assumption", `${spec} INVARIANT Type POSTCONDITION Wrong`, (m) => explore(m, one)],
  ["evaluation-error", "INIT Init NEXT Fails INVARIANT Type", searched],
  ["unknown", `${spec} INVARIANT Type`, (m) => simulate(m, { ...one, walks: 1, uniform: true })],
  ["unknown", `${spec} INVARIANT Odd POSTCONDITION Wrong`, bounded],
  ["error", `${spec} INVARIANT Missing`, searched],
])("%s with %s (row %#)", async (verdict, config, run) => {
  const answer = await run(counterModel(definitions, config));
  const json = toJson(answer);
  const checks = (json["checks"] ?? []) as readonly Check[];
  const lines = toText(answer, { color: false, width: 200 }).trimEnd().split("\n");
  const [first] = lines;
  expect([json.verdict, first]).toEqual([verdict, expect.stringMatching(openings[verdict])]);
  if (lines.length > 14) expect(lines.findLast((line) => !line.startsWith("No claim for other sizes"))).toBe(first);

  if (/(any|every) reachable state/.test(first)) expect(json.complete).toBe(true);
  if (verdict === "holds" && !json.complete) expect(first).toContain(`up to ${json.depth} steps`);
  if (verdict === "holds" || verdict === "proved") for (const limit of json.within) expect(first).toContain(limit);

  if (answer.command === "induct" && verdict === "violated")
    return expect(lines.join("\n")).not.toMatch(/✓|not checked/);
  const rows = lines.flatMap((line) =>
    [/^ {2}([✓≤✗?-]) (.+?) {2,}(.+)$/.exec(line) ?? []].filter(({ length }) => length),
  );
  const listed = rows.flatMap(([, mark, names, result]) => names.split(", ").map((name) => ({ mark, name, result })));
  expect(listed).toHaveLength(checks.length);
  for (const { kind, name, status, depth, within = [] } of checks) {
    const label = { deadlock: "deadlock freedom", inductive: `inductiveness of ${name}` }[kind] ?? name;
    const { mark = "", result = "" } = listed.find((row) => [label, `${name} (${kind})`].includes(row.name)) ?? {};
    expect([name, statuses[mark] ?? "unchecked", result.includes("proved")]).toEqual([
      name,
      status,
      status === "proved",
    ]);
    if (status === "holds") expect(result).toContain(`up to ${depth} step`);
    for (const limit of within) expect(result).toContain(limit);
  }
});
