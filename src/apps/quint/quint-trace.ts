// A trace as Quint prints it, as its ITF file, and as the expressions that `--out` lists.
import { isJsonObject } from "../../core/trace/from-tlc-json.ts";
import { type ItfTrace, withPortableMeta } from "../../core/trace/portable-itf.ts";

/** A value in Quint's IR. An integer is a string of digits. */
export type Literal = { readonly id: 0 } & (
  | { readonly kind: "bool" | "int" | "str"; readonly value: boolean | string }
  | { readonly kind: "app"; readonly opcode: string; readonly args: readonly Literal[] }
);

/** Returns the file of `--out-itf`. Apalache has no empty tuple, and writes the unit value as a record. */
export function itfText(itf: ItfTrace): string {
  return JSON.stringify(withPortableMeta(itf), (key, value) => {
    if (key === "varTypes" && value === itf["#meta"].varTypes)
      return JSON.parse(JSON.stringify(value).replaceAll("<<>>", "{ tag: Str }"));
    return value?.["#tup"]?.length === 0 ? { tag: "UNIT" } : value;
  });
}

/** Returns a record for each state. As in Apalache, a lasso ends with the first state of its loop. */
export function statesOf({ states, loop }: ItfTrace): readonly Literal[] {
  return [...states, ...(loop === undefined ? [] : [states[loop]])].map(({ "#meta": _, ...state }) => recordOf(state));
}

const apply = (opcode: string, operands: readonly unknown[]): Literal => ({
  id: 0,
  kind: "app",
  opcode,
  args: operands.map(literalOf),
});

const recordOf = (fields: object): Literal =>
  apply(
    "Rec",
    Object.entries(fields)
      .sort(([a], [b]) => (a < b ? -1 : 1))
      .flat(),
  );

function literalOf(itf: unknown): Literal {
  if (typeof itf === "boolean") return { id: 0, kind: "bool", value: itf };
  if (Array.isArray(itf)) return apply("List", itf);
  if (!isJsonObject(itf)) return { id: 0, kind: "str", value: `${itf}` };
  if ("#bigint" in itf) return { id: 0, kind: "int", value: `${itf["#bigint"]}` };
  if (Array.isArray(itf["#set"])) return apply("Set", itf["#set"]);
  if (Array.isArray(itf["#tup"])) return apply("Tup", itf["#tup"]);
  if (Array.isArray(itf["#map"]))
    return apply(
      "Map",
      itf["#map"].map((pair) => ({ "#tup": pair })),
    );
  const isVariant = `${Object.keys(itf)}` === "tag,value" && typeof itf.tag === "string";
  return isVariant ? apply("variant", [itf.tag, itf.value]) : recordOf(itf);
}

/** Returns the states in Quint's layout: what does not fit on a line has one component on each line. */
export function traceText(states: readonly Literal[], width: number): string {
  const texts = states.map((state, i) => {
    const oneLine = `[State ${i}] ${layout(state, "", Infinity, 0)}`;
    return oneLine.length <= width ? oneLine : `[State ${i}]\n${layout(state, "", width, 0)}`;
  });
  return `An example execution:\n\n${texts.join("\n\n")}\n`;
}

const brackets: Readonly<Record<string, readonly [string, string]>> = {
  Set: ["Set(", ")"],
  Map: ["Map(", ")"],
  Tup: ["(", ")"],
  List: ["[", "]"],
  Rec: ["{ ", " }"],
};

const nameOf = (label: Literal): string => (label.kind === "app" ? label.opcode : `${label.value}`);

/** `taken` counts the other characters on the line, after the indentation. */
function layout(e: Literal, indent: string, width: number, taken: number): string {
  if (e.kind !== "app") return e.kind === "str" ? `"${e.value}"` : `${e.value}`;
  const flat = (part: Literal): string => layout(part, "", Infinity, 0);
  if (e.opcode === "variant") {
    const tag = nameOf(e.args[0]);
    const payload = layout(e.args[1], indent, width, taken + tag.length + 2);
    return payload === "()" ? tag : `${tag}(${payload})`;
  }
  const parts = e.args.flatMap((value, i) => {
    if (e.opcode === "Rec") return i % 2 === 0 ? [] : { label: `${nameOf(e.args[i - 1])}: `, value };
    return e.opcode === "Map" && value.kind === "app"
      ? { label: `${flat(value.args[0])} -> `, value: value.args[1] }
      : { label: "", value };
  });
  const [open, close] = brackets[e.opcode];
  const texts = parts.map(({ label, value }) => label + flat(value));
  const oneLine = open + texts.join(", ") + close;
  if (parts.length === 0 || indent.length + taken + oneLine.length <= width) return oneLine;
  const inner = `${indent}  `;
  const lines = parts.map(({ label, value }, i) => {
    const comma = i < parts.length - 1 ? 1 : 0;
    if (inner.length + texts[i].length + comma <= width) return texts[i];
    return label === ""
      ? layout(value, inner, width, comma)
      : `${label.trimEnd()}\n${inner}  ${layout(value, `${inner}  `, width, comma)}`;
  });
  return `${open.trimEnd()}\n${inner}${lines.join(`,\n${inner}`)}\n${indent}${close.trimStart()}`;
}
