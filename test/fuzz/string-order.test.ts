// Generated modules put the same strings in the same order in TLC and in Talus.
import { execFileSync } from "node:child_process";
import * as fc from "fast-check";
import { expect } from "vitest";
import { printValue } from "../../src/core/value/index.ts";
import { memoryHost } from "../../src/frontend/model/memory-host.ts";
import { readModel } from "../../src/frontend/model/read-model.ts";
import { createEvaluator } from "../../src/semantics/evaluator/index.ts";
import { seed } from "../long-checks.ts";
import { temporaryFolder } from "../temporary-folder.ts";
import { testWithTlc } from "../with-tlc.ts";

const r = String.raw;

/** Among them are names of the standard modules, numerals and operators. */
const strings =
  "a b s x seq key state action B1 Len 1 2 7 + < TRUE CASE up down red blue ok nil idle done busy k9".split(" ");
const fields = ["up", "red", "ok", "idle", "k9", "key"];
const standard = ["Integers", "Sequences", "FiniteSets", "Bags", "TLCExt", "Json", "Randomization"];

/** `$` is a string, and `%` the name of a field. */
const forms = r`{$, $} ;; <<$, $>> ;; [% |-> $] ;; {<<v, $>> : v \in {$}} ;; {v \in {$} : v # $} ;; [v \in {$} |-> $]
  \E v \in {$} : v = $ ;; CHOOSE v \in {$} : v # $ ;; IF $ = $ THEN $ ELSE $ ;; CASE $ = $ -> $ [] OTHER -> $
  LET w == $ IN <<$, w>> ;; [<<$>> EXCEPT ![$] = $, !.% = $] ;; <<$>>[$] ;; [{$} -> {$}] ;; [% : {$}] ;; {$} \X {$}
  LET F(G(_), v) == G($) IN F(LAMBDA u : $, $) ;; LET g[v \in {$}] == $ IN g ;; $ = $ /\ $ # $ ;; <<$>>.%
  [$ = $]_<<$>> ;; <<$ = $>>_<<$>> ;; WF_<<$>>($ = $)`.split(/\s*(?:;;|\n)\s*/);

function filesFrom(numbers: Iterator<number>): Record<string, string> {
  const below = (limit: number): number => numbers.next().value % limit;
  const pick = (all: readonly string[]): string => all[below(all.length)];
  const shuffled = (all: readonly string[]): readonly string[] =>
    all.reduce<readonly string[]>((list, one) => list.toSpliced(below(list.length + 1), 0, one), []);
  const text = (): string => `"${pick(strings)}"`;
  const filled = (): string =>
    pick(forms)
      .replace(/\$/g, text)
      .replace(/%/g, () => pick(fields));
  const some = (names: readonly string[]): readonly string[] => shuffled(names).slice(0, below(3));
  const module = (name: string, others: readonly string[], last: readonly string[] = []): string => {
    const extended = some([...others, ...others, ...standard]);
    const lines = [
      ...[1, 2].map((i) => `${name}${i} == ${filled()}`),
      ...some([...others, ...standard]).map((other) => `${name}Of${other} == INSTANCE ${other}`),
    ];
    const head = extended.length === 0 ? [] : [`EXTENDS ${[...new Set(extended)].join(", ")}`];
    return [`---- MODULE ${name} ----`, ...head, ...shuffled(lines), ...last, "===="].join("\n");
  };
  const sorted = r`CONSTANT Given
Lib == INSTANCE TLC
Seqs == INSTANCE Sequences
RECURSIVE Sorted(_)
Sorted(S) == IF S = {} THEN <<>> ELSE LET e == CHOOSE e \in S : TRUE IN Seqs!Append(Sorted(S \ {e}), e)
Pairs == {[up |-> v, key |-> w] : v, w \in {${text()}, ${text()}}}
Result == <<Sorted({${shuffled(strings).map((one) => `"${one}"`)}}), Sorted(SUBSET {${text()}, ${text()}, ${text()}}), Sorted(Pairs)>>
Shown == <<Result[1], [i \in DOMAIN Result[2] |-> Sorted(Result[2][i])], [i \in DOMAIN Result[3] |-> Result[3][i].up]>>
ASSUME Lib!PrintT(Shown)`;
  return {
    "Root.tla": module("Root", ["Mid", "Side", "Low"], [sorted]),
    "Mid.tla": module("Mid", ["Side", "Low"]),
    "Side.tla": module("Side", ["Low"]),
    "Low.tla": module("Low", []),
    "Root.cfg": `CONSTANT Unused = ${pick(fields)} Given = {${text()}, ${text()}}`,
  };
}

const withoutSpaces = (text: string): string => text.replace(/\s/g, "");

testWithTlc("the order of strings", {
  recording: new URL("tlc-string-orders.jsonl", import.meta.url),
  inputs: async () => {
    const numbers = (await fc.sample(fc.noBias(fc.nat()), { seed, numRuns: 10_000 })).values();
    return Array.from({ length: 12 }, () => filesFrom(numbers));
  },
  askTlc: (files, jar) => {
    const line = ["-XX:TieredStopAtLevel=1", "-cp", jar, "tlc2.TLC", "-fpmem", "0.01", "Root"];
    const output = execFileSync("java", line, { cwd: temporaryFolder(files), encoding: "utf8" });
    return withoutSpaces(/^<<.*>>$/ms.exec(output)?.[0] ?? output);
  },
  judge: (files, answer) => {
    const { lowered } = readModel({ spec: "Root.tla" }, memoryHost(files));
    const shown = lowered?.find("Shown") ?? expect.unreachable("the modules load");
    expect(
      withoutSpaces(printValue(createEvaluator(lowered?.program ?? expect.unreachable()).constant(shown.body))),
    ).toBe(answer);
  },
});
