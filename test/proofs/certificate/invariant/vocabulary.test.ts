// Certificates for specs in which the usual operators and names are missing, or mean something else.
import { expect, test } from "vitest";
import { module } from "../../../apps/cli/talus.ts";
import { provingOf } from "../../ic3/prove-text.ts";

interface Row {
  readonly head?: readonly string[];
  /** The values that `x` takes in turn. */
  readonly values: readonly string[];
  readonly constants?: string;
}

/** Returns the certificate of a proof. Its invariant needs clauses that relate `x` to its copy `y`. */
async function proof({ head = [], values, constants }: Row): Promise<string> {
  const arms = (v: string): string =>
    values.map((value, i) => `${v} = ${value} -> ${values[(i + 1) % values.length]}`).join(" [] ");
  const spec = module(
    "Spec",
    ...head,
    "VARIABLES x, y",
    `Init == x = ${values[0]} /\\ y = x`,
    `Next == x' = (CASE ${arms("x")} [] OTHER -> x) /\\ y' = (CASE ${arms("y")} [] OTHER -> y)`,
    `Inv == x = ${values[0]} => y # ${values[1]}`,
  );
  const config = `INIT Init\nNEXT Next\nINVARIANT Inv\n${constants === undefined ? "" : `CONSTANTS ${constants}`}\n`;
  const { verdict, details } = await provingOf(spec, config).prove();
  expect(verdict).toMatchObject({ kind: "proved" });
  return details.certificate?.text ?? "";
}

const numbers = ["0", "1", "2", "3", "4"];
const sequences = ["<<>>", "<<5>>", "<<5, 7>>"];
const functions = ["{}", "{[i \\in {3, 5} |-> i]}", "{[i \\in {3} |-> 0]}"];
const negatives = ["0", "0 - 1", "0 - 2"];

test.each<readonly [string, Row, string]>([
  ["its own ..", { head: ["a .. b == {a}"], values: numbers }, "x \\in {0, 1, 2, 3, 4}"],
  ["its own <", { head: ["a < b == FALSE"], values: numbers }, "x \\in {0, 1, 2, 3, 4}"],
  ["its own .., and sequences", { head: ["a .. b == {a}"], values: sequences }, "[{1, 2} -> {5, 7}]"],
  ["its own :>", { head: ["a :> b == a"], values: functions }, "[k \\in {3, 5} |-> CASE k = 3 -> 3 [] k = 5 -> 5]"],
  ["another name of TLC", { head: ["Any == 0"], values: functions }, "[k \\in {3} |-> CASE k = 3 -> 0]"],
  ["its own Int", { head: ["EXTENDS Naturals", "Int == 0"], values: negatives }, "INSTANCE Integers"],
  ["a LOCAL Len", { head: ["LOCAL Len(s) == 0"], values: sequences }, "2 \\in DOMAIN x"],
  ["a LOCAL INSTANCE", { head: ["LOCAL INSTANCE Naturals"], values: negatives }, "EXTENDS Spec, Integers"],
  [
    "a set behind an INSTANCE",
    { head: [module("Lib", "EXTENDS Integers", "S == -1..1"), "I == INSTANCE Lib"], values: ["I!S", "{}", "{0}"] },
    "x \\in SUBSET",
  ],
  [
    "an overridden Len",
    { head: ["EXTENDS Sequences", "Zero(s) == 0"], values: sequences, constants: "Len <- Zero" },
    "2 \\in DOMAIN x",
  ],
  ["a Len that only its configuration has", { values: sequences, constants: "Len = 9" }, "2 \\in DOMAIN x"],
  [
    "an overridden ..",
    { head: ["EXTENDS Naturals", "One(a, b) == {a}"], values: numbers, constants: ".. <- One" },
    "x \\in {0, 1, 2, 3, 4}",
  ],
  [
    "an overridden :>",
    { head: ["EXTENDS TLC", "One(a, b) == {a}"], values: functions, constants: ":> <- One" },
    "CASE k = 3 -> 0",
  ],
  [
    "an overridden minus sign",
    { head: ["EXTENDS Integers", "Minus(a) == a"], values: negatives, constants: "-. <- Minus" },
    "x \\in (0 - 2)..0",
  ],
  ["a keyword as a field", { values: ["[NEW |-> 1]", "[NEW |-> 2]", "[NEW |-> 4]"] }, 'x["NEW"]'],
  [
    "a keyword among fields of different types",
    { values: ['[IF |-> 1, a |-> "u"]', '[IF |-> 2, a |-> "u"]', '[IF |-> 2, a |-> "v"]'] },
    '{"IF" :> v1 @@ "a" :> v2 : v1 \\in {1, 2}, v2 \\in {"u", "v"}}',
  ],
  ["strings that look like TLA+", { values: ['"IOEnv :> Len("', '"\\", \\\\"', '"(* 1..2"'] }, "EXTENDS Spec\n"],
  [
    "a model value named like a standard operator",
    {
      head: ["CONSTANT S", "a == CHOOSE s \\in S : TRUE"],
      values: ["<<>>", "<<1>>", "<<1, a>>"],
      constants: "S = {Head}",
    },
    "CONSTANTS Head_2",
  ],
])("proves a spec with %s", async (_, row, expected) => {
  expect(await proof(row)).toContain(expected);
});
