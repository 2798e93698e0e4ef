// The models of the fuzzer: generated ones and those of a corpus, with and without temporal properties.
import { existsSync, readdirSync } from "node:fs";
import { dirname, join } from "node:path";
import * as fc from "fast-check";
import { remember } from "../../../src/base/remember.ts";
import { diskHost } from "../../../src/frontend/model/disk-host.ts";
import { type Model, pose } from "../../../src/frontend/model/index.ts";
import { memoryHost } from "../../../src/frontend/model/memory-host.ts";
import { readModel } from "../../../src/frontend/model/read-model.ts";
import { hiddenInput } from "../../../src/engines/shared/states/hidden-input.ts";
import { fairSpecs, textsOf } from "../fair-spec-arbitrary.ts";
import { specArbitrary } from "../spec-arbitrary.ts";

export interface Subject {
  /** The path, or the text of the module and its configuration. */
  readonly description: string;
  readonly read: () => Model;
}

function generated(text: string, config: string): Subject {
  const files = { "Spec.tla": text, "Spec.cfg": config };
  return { description: `${text}\n${config}`, read: () => readModel({ spec: "Spec.tla" }, memoryHost(files)) };
}

/** A further variable `c` multiplies the states. Each row has its first value and its next one, with N values in all. */
const counters = [
  ["0", "(c + 1) % N"],
  ["0", "IF c < N THEN c + 1 ELSE c"],
  ["0", String.raw`(2 * c + d) % N`],
  ['"0"', 'IF Len(c) < 2 + (N % 7) THEN c \\o ToString(d) ELSE "0"'],
  ['""', "IF Len(c) < 3 + (N % 3) THEN ToString(d) \\o c ELSE c"],
  ["{}", String.raw`IF Cardinality(c) < 1 + (N % 5) THEN c \cup {<<Cardinality(c), d>>} ELSE {}`],
] as const;

const counter = (max: number) =>
  fc.tuple(fc.constantFrom(...counters), fc.integer({ min: 1, max })).map(([[first, next], size]) => ({
    first,
    step: String.raw`\E d \in 0..1 : c' = ${next.replaceAll(/\bN\b/g, String(size))}`,
  }));

const temporal = (max: number): fc.Arbitrary<Subject> =>
  fc.tuple(fairSpecs, counter(max), fc.boolean()).map(([spec, { first, step }, isFree]) => {
    const [a, b, c] = spec.actions.map((action) => `(${action})`);
    const last = isFree ? `(${c} /\\ c' = c) \\/ (UNCHANGED <<x, y, s>> /\\ ${step})` : `${c} /\\ ${step}`;
    const [lines, config] = textsOf({ ...spec, actions: [`${a} /\\ c' = c`, `${b} /\\ c' = c`, last] });
    const body = lines
      .join("\n")
      .replace("VARIABLES x, y, s\nvars == <<x, y, s>>", "VARIABLES x, y, s, c\nvars == <<x, y, s, c>>")
      .replace("Spec == ", `Spec == c = ${first} /\\ `);
    return generated(`---- MODULE Spec ----\nEXTENDS Integers, Sequences, FiniteSets, TLC\n${body}\n====`, config);
  });

const definitions = String.raw`View == <<x, y, s, f, q, h>>
Symmetric == Permutations(P)
Slow == [][x' <= x + 1]_vars
Counted == TLCGet("stats").initial = 2 /\ TLCGet("stats").distinct > 0`;

const clauses = ["VIEW View", "SYMMETRY Symmetric", "PROPERTY Slow", "POSTCONDITION Counted"];
const invariants = fc.constantFrom("TRUE", "x \\in 0..2", "Len(q) <= 2", "x + y + Len(q) < 6", "s # P \\/ h = N");

const safety = (max: number): fc.Arbitrary<Subject> =>
  fc
    .tuple(specArbitrary(), counter(max), invariants, fc.subarray(clauses, { maxLength: 2 }), fc.nat(7))
    .map(([text, { first, step }, invariant, chosen, deadlock]) => {
      const further = [`Start == Init /\\ c = ${first}`, `Step == Next /\\ ${step}`, `Inv == ${invariant}`];
      const module = text.replace("VARIABLES ", "VARIABLES c, ").replace(/====$/, "");
      const config = `INIT Start NEXT Step CONSTRAINT Bound INVARIANT Inv CONSTANTS P = {p1, p2} N = N`;
      const rest = `CHECK_DEADLOCK ${deadlock === 0 ? "TRUE" : "FALSE"} ${chosen.join(" ")}`;
      return generated(`${module}${further.join("\n")}\n${definitions}\n====`, `${config} ${rest}`);
    });

/** Generated models whose counter has up to about `max` values. */
export const generatedModels = (isTemporal: boolean, max: number): fc.Arbitrary<Subject> =>
  isTemporal ? temporal(8 * max) : safety(max);

/** Returns the models below these folders, unread. A configuration belongs to the module whose name is its longest prefix. */
export function modelsBelow(folders: readonly string[]): readonly Subject[] {
  const configs = folders.flatMap((folder) =>
    readdirSync(folder, { recursive: true, encoding: "utf8" })
      .filter((file) => file.endsWith(".cfg"))
      .sort()
      .map((file) => join(folder, file)),
  );
  return configs.flatMap((config) => {
    const names = Array.from(config.slice(dirname(config).length), (_, cut) => `${config.slice(0, -1 - cut)}.tla`);
    const spec = names.find((name) => existsSync(name));
    return spec === undefined ? [] : { description: config, read: () => readModel({ spec, config }, diskHost()) };
  });
}

/** Returns the kind of a model's properties; null unless its answer depends on nothing but its states. It must not use the
 *  outside world. */
export const kindOf = remember(({ read }: Subject): "temporal" | "safety" | null => {
  const model = read();
  if (model.modules.some(({ name }) => ["IOUtils", "CSV", "Json"].includes(name))) return null;
  const { problem } = pose(model, { checks: ["POSTCONDITION", "_POSSIBLE"] });
  if (problem?.next == null || hiddenInput(problem) !== null) return null;
  return problem.liveness.length > 0 ? "temporal" : "safety";
});
