// ITF traces that are written according to Apalache's type annotations.
import { expect, test } from "vitest";
import { explore, memoryHost, readModel, replay, toJson } from "../../../src/index.ts";
import { module } from "../cli/talus.ts";

/** Returns the ITF trace of a spec whose only state is `x = value`, with `comment` as the annotation of `x`. It also
 *  checks that the trace replays. */
async function written(comment: string, value: string, typedItf = true): Promise<{ itf: unknown; warnings: string }> {
  const files = {
    "T.cfg": "INIT Init NEXT Next CONSTANT m = m",
    "T.tla": module(
      "T",
      "EXTENDS Integers, TLC, Option",
      "CONSTANT m",
      "(* @typeAlias: pair = <<Str, // a name; never empty",
      " *    Seq(Bool)>>;  @typeAlias: OLD = [a: $pair]; @typeAlias: loop = Set($loop); *)",
      'Text == "(*"',
      `VARIABLE ${comment}\n x`,
      `Init == x = ${value}`,
      "Next == FALSE /\\ x' = x",
    ),
  };
  const answer = await explore(await readModel({ spec: "T.tla", typedItf }, memoryHost(files)));
  const itf = toJson(answer).trace;
  const again = await readModel({ spec: "T.tla" }, memoryHost({ ...files, "t.json": JSON.stringify(itf) }));
  expect(await replay(again, { trace: "t.json" })).toMatchObject({ replay: { kind: "accepted" } });
  return { itf, warnings: answer.warnings.map(({ message }) => message).join("\n") };
}

const one = { "#bigint": "1" };

test.each<[annotation: string, tlaValue: string, itfValue: unknown, printedType?: string]>([
  ["Seq(Int)", "<<1>>", [one]],
  ["<<Int>>", "<<1>>", { "#tup": [one] }],
  ["(Int -> Bool)", "<<TRUE>>", { "#map": [[one, true]] }],
  ["Str -> Int -> Int", "[a |-> <<>>]", { "#map": [["a", { "#map": [] }]] }, "(Str -> (Int -> Int))"],
  ["Set(A(Int) | B(Str))", '{Variant("A", 1)}', { "#set": [{ tag: "A", value: one }] }],
  ["{ tag: Str, value: Int }", '[tag |-> "A", value |-> 1]', { tag: "A", value: one }],
  ["(Str -> A(Str))", 'm :> Variant("A", m)', { "#map": [["ModelValue_m", { tag: "A", value: "ModelValue_m" }]] }],
  ["OLD", '[a |-> <<"s", <<>> >>]', { a: { "#tup": ["s", []] } }, "{ a: <<Str, Seq(Bool)>> }"],
  ["$option", "None", { tag: "None", value: "U_OF_UNIT" }, "None(UNIT) | Some(a)"],
])("the type %s determines the encoding of %s", async (type, value, x, printed = type) => {
  const { itf } = await written(`\\* @type: ${type};\n \\* more text`, value);
  expect(itf).toMatchObject({ "#meta": { varTypes: { x: printed } }, states: [{ x }] });
});

test.each<[comment: string, warning: string]>([
  ["", "no '@type: ...;' comment"],
  ["(* @type: Seq(Int; *)", "expected ')', found the end"],
  ['(* @type("$none") *)', "unknown alias 'none'"],
  ["(* @type: $loop; *)", "is recursive"],
])("the annotation '%s' gets a warning and the untyped form", async (comment, reason) => {
  expect(await written(comment, "<<1>>")).toMatchObject({
    itf: { states: [{ x: { "#tup": [one] } }] },
    warnings: expect.stringContaining(reason),
  });
});

test("a value of another type is written untyped, and named", async () => {
  const { itf } = await written("(* @type: Seq(Str); *)", "<<1>>");
  expect(itf).toMatchObject({ "#meta": { typeMismatches: ["x"] }, states: [{ x: { "#tup": [one] } }] });
});

test("annotations have no effect by default", async () => {
  expect((await written("(* @type: A(Int); *)", 'Variant("A", 1)', false)).itf).toMatchObject({
    states: [{ x: { A: one } }],
  });
});
