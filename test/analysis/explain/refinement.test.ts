// The explanation of a failed refinement shows the abstract state, and the abstract action that comes closest.
import { expect, test } from "vitest";
import { explain } from "../../../src/commands/api/explain.ts";
import { toJson } from "../../../src/commands/report/index.ts";
import { modelOf } from "../../frontend/model/project.ts";
import { scripted, section, specs } from "./explained.ts";

/** A behaviour of specs/Chain.tla in which a client reads a value that the abstract log has not committed. */
const staleRead = "Write Forward(1) Apply(2) Ack(1) Read(c1,1)";

test("a failed refinement shows the abstract state and the nearest action", () => {
  expect(section(scripted(specs, "Chain.tla", staleRead), "Failure")).toEqual([
    "The step is not a step of Log. The abstract state:",
    "log = <<v1>> (unchanged)",
    "commit = 0 (unchanged)",
    "seen = (c1 :> Empty) (before)",
    "seen = (c1 :> v1) (after)",
    "Nearest action: L!Read(c1)",
    "fails seen' = [seen EXCEPT ![c1] = Current] Log.tla:11",
    "seen' = (c1 :> v1)",
    "[seen EXCEPT ![c1] = Current] = (c1 :> Empty)",
    "Further off: L!Truncate, L!Propose, L!Commit",
  ]);
});

test("a refinement through two instances names the innermost module", () => {
  const files = { ...specs, "Chain.cfg": specs["Chain.cfg"].replace("RefinesLog", "RefinesRegister") };
  expect(section(scripted(files, "Chain.tla", staleRead), "Failure")).toEqual(
    expect.arrayContaining([
      "The step is not a step of Register. The abstract state:",
      "value = Empty (unchanged)",
      "Nearest action: L!R!Read(c1)",
    ]),
  );
});

test("the counterexample of the explicit search alone is explained, with the refinement in the JSON", async () => {
  const { model } = scripted(specs, "Chain.tla", "");
  const answer = await explain(model, { engines: ["explore"], workers: 1 });
  expect(toJson(answer).explanation).toMatchObject({
    why: { kind: "property", reason: expect.anything(), refinement: { module: "Log", action: "L!Read(c1)" } },
  });
});

const abstract = String.raw`---- MODULE A ----
EXTENDS Naturals
VARIABLES u, v
Up == u < 0 /\ u' = u + 1 /\ UNCHANGED v
Set(k) == v' = k /\ UNCHANGED u
Spec == [][Up \/ \E k \in 1..2 : Set(k)]_<<u, v>>
Inline == [][\E k \in 1..2 : k > 1 /\ Set(k)]_<<u, v>>
====`;

// Each row gives the only step of a concrete spec, a property that it violates, and some lines of the explanation.
test.each<[name: string, next: string, property: string, lines: string[]]>([
  ["a false guard", "x' = 1 /\\ y' = 0", "I!Spec", ["Nearest action: I!Up", "fails u < 0 A.tla:4"]],
  [
    "two changes at once",
    "x' = 7 /\\ y' = 2",
    "I!Spec",
    ["Nearest action: I!Set(2)", "fails UNCHANGED u (the step changes u) A.tla:5"],
  ],
  ["one of several instances", "x' = 1 /\\ y' = 0", "\\A i \\in {3} : J(i)!Spec", ["u = 3 (before)", "u = 4 (after)"]],
  ["a mapping to a tuple", "x' = 0 /\\ y' = 9", "K!Spec", ["v = <<0, 0>> (before)", "v = <<0, 9>> (after)"]],
  ["an action without a name", "x' = 0 /\\ y' = 1", "I!Inline", ["v = 0 (before)", "v = 1 (after)"]],
  ["no instance", "x' = 1 /\\ y' = 0", "[][x' = 5]_x", ["fails x' = 5 M.tla:9"]],
])("a refinement is explained for %s", (_, next, property, lines) => {
  const text = `---- MODULE M ----
EXTENDS Naturals
VARIABLES x, y
I == INSTANCE A WITH u <- x, v <- y
J(i) == INSTANCE A WITH u <- x + i, v <- y
K == INSTANCE A WITH u <- x, v <- <<x, y>>
Init == x = 0 /\\ y = 0
Next == ${next}
P == ${property}
====`;
  // K maps `v` to a tuple, so its abstract action has to assign one.
  const abstractSpec = property === "K!Spec" ? abstract.replace("v' = k", "v' = <<k, k>>") : abstract;
  const files = {
    "A.tla": abstractSpec,
    "M.tla": text,
    "M.cfg": "INIT Init\nNEXT Next\nPROPERTY P",
  };
  expect(section(scripted(files, "M.tla", "Next"), "Failure")).toEqual(expect.arrayContaining(lines));
});

test("an action that lacks one update is nearer than one with a false guard and a wrong value", async () => {
  const files = {
    "A.tla": String.raw`---- MODULE A ----
EXTENDS Naturals
VARIABLES load, trips
Fill == load = 0 /\ load' = 5 /\ trips' = trips
Unload == load > 0 /\ load' = 0 /\ trips' = trips + 1
Spec == [][Fill \/ Unload]_<<load, trips>>
====`,
    "M.tla": String.raw`---- MODULE M ----
VARIABLES load, trips
I == INSTANCE A
Init == load = 5 /\ trips = 0
Next == load' = 0 /\ UNCHANGED trips
P == I!Spec
====`,
    "M.cfg": "INIT Init NEXT Next PROPERTY P",
  };
  const answer = await explain(await modelOf(files), { engines: ["explore"], workers: 1 });
  expect(toJson(answer).explanation).toMatchObject({ why: { refinement: { action: "I!Unload" } } });
});
