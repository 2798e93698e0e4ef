// The configurations that `talus init` drafts work on their specs, also behind an INSTANCE. The `summary` of a run is
// its exit code: 0 for success, 12 for a violated invariant, and 13 for a violated property.
import { expect, test } from "vitest";
import { configure, explore } from "../../../src/index.ts";
import { modelOf, type Project, run } from "./project.ts";

/** A spec with a bug: it charges twice, which violates AtMostOnce. */
const pay = [
  "EXTENDS Naturals",
  "VARIABLE charged",
  "Open == charged < 2",
  "Init == charged = 0",
  "Next == charged' = IF Open THEN charged + 1 ELSE charged",
  "TypeOK == charged \\in 0..2",
  "AtMostOnce == charged <= 1",
  "Paid == <>(charged > 0)",
];

const draft = async (project: Project): Promise<string> => (await configure(await modelOf(project))).text ?? "";
/** Returns the indented lines of a configuration: the names in its sections, some of them commented out. */
const entries = (text: string): readonly string[] => text.match(/(?<=^ {2}).*/gm) ?? [];

test("the drafted configuration finds the bug, and a run without one names the invariants", async () => {
  const text = await draft({ "M.tla": pay });
  expect(entries(text)).toEqual([
    "TypeOK",
    "AtMostOnce",
    "\\* Paid \\* may need fairness, which the specification lacks",
  ]);
  expect((await run({ "M.tla": pay, "M.cfg": text })).summary).toBe("12");
  const { warnings } = await explore(await modelOf({ "M.tla": pay }), { workers: 1 });
  expect(warnings.at(-1)?.message).toContain("the spec defines TypeOK, AtMostOnce");
});

test("every candidate is listed, a doubtful one with its reason", async () => {
  const more = [
    "Spec == Init /\\ [][Next]_charged /\\ WF_charged(Next)",
    "Unfair == Init /\\ [][Next]_charged",
    "Strong == SF_charged(Next)",
    "Full == charged = 2",
    "Ends == <>Full",
    "Grows == [][charged' >= charged]_charged",
    "Small == charged' <= charged + 1",
    "Once == charged = 1",
    "Double == 2 * charged",
    "Some == IF Open THEN 1 ELSE 2",
    "StateConstraint == charged < 5",
    "OtherInit == charged \\in 0..1",
  ];
  expect(entries(await draft({ "M.tla": [...pay, ...more] }))).toEqual([
    "TypeOK",
    "AtMostOnce",
    "\\* Full \\* is used by Ends",
    "\\* Once \\* is false in an initial state",
    "\\* Some \\* cannot be evaluated",
    "\\* StateConstraint \\* may be a CONSTRAINT",
    "\\* OtherInit \\* may be an initial predicate",
    "Paid",
    "\\* Unfair \\* may be another specification",
    "\\* Strong \\* may be a fairness condition",
    "Ends",
    "Grows",
    "\\* Small \\* is an action: a property would be [][Small]_vars",
  ]);
});

test("a model value takes effect inside an instance", async () => {
  const cell = ["VARIABLE x", "None == CHOOSE v : v \\notin {1}", "Init == x = None", "Next == x' = 1"];
  const project = { "M.tla": ["VARIABLE x", "INSTANCE Cell"], "Cell.tla": cell };
  expect((await run({ ...project, "M.cfg": await draft(project) })).summary).toBe("0");
});

const layers = {
  "Flag.tla": ["VARIABLE on", "Init == on = FALSE", "Next == on' = TRUE", "Spec == Init /\\ [][Next]_on"],
  "Bit.tla": [
    "VARIABLE b",
    "Init == b = 0",
    "Next == b = 0 /\\ b' = 1",
    "Spec == Init /\\ [][Next]_b /\\ WF_b(Next)",
    "F == INSTANCE Flag WITH on <- b # 0",
  ],
};

test.each<[specification: string, section: string]>([
  ["Spec == Init /\\ [][Next]_charged", "SPECIFICATION Spec"],
  ["", "INIT Init"],
])("refinements are checked, with %j", async (specification, section) => {
  const refinements = [
    "B == INSTANCE Bit WITH b <- charged",
    "Each(k) == INSTANCE Bit WITH b <- charged * k",
    "BitSpec == B!Spec",
    "RefinesFlag == B!F!Spec",
    "InParts == B!Init /\\ [][B!Next]_charged",
    "ForAll == \\A k \\in {1} : Each(k)!Spec",
    "Mixed == Init /\\ [][B!Next]_charged",
  ];
  const project = { ...layers, "M.tla": [...pay.slice(0, 5), specification, ...refinements] };
  const text = await draft(project);
  expect(text).toContain(section);
  expect(entries(text)).toEqual([
    "BitSpec",
    "RefinesFlag",
    "InParts",
    "ForAll",
    "\\* Mixed \\* may be another specification",
  ]);
  expect((await run({ ...project, "M.cfg": text })).summary).toBe("13");
});

test("a variant of a specification that comes from an instance is not taken for a refinement", async () => {
  const lines = ["VARIABLE b", "B == INSTANCE Bit", "Spec == B!Init /\\ [][B!Next]_b", "Fair == B!Spec"];
  expect(entries(await draft({ ...layers, "M.tla": lines }))).toEqual(["\\* Fair \\* may be another specification"]);
});
