// Quint's own simulator evaluates random expressions in random states, and Talus replays its trace.
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { toItf } from "../../../src/core/trace/index.ts";
import { operators } from "../../../src/frontend/quint/operators.ts";
import { exitCodeOf, readModel, replay, toText } from "../../../src/index.ts";
import { temporaryFolder } from "../../temporary-folder.ts";
import { hasQuint, quint, seededRandom, useOwnCache } from "./quint.ts";
import { prelude, randomExpressions } from "./random-expressions.ts";
import { isLong, seed } from "../../long-checks.ts";

useOwnCache();
const seeds = Array.from({ length: isLong ? 5 : 2 }, (_, i) => seed + i);

/** Returns a Quint module whose every step picks random inputs, and stores the values of all random expressions. */
function specOf(start: number): string {
  const expressions = randomExpressions(seededRandom(start), isLong ? 2 : 1);
  const types = [...new Set(expressions.map(({ type }) => type))];
  // a list for each type: the compiler's time grows with the square of the number of variables
  const lists = types.map((type) =>
    expressions.flatMap(({ type: own }, n) => (own === type ? [`e${n}(i, j, s)`] : [])),
  );
  return `module random {${prelude}
  var inputs: (int, int, Set[int])
  ${types.map((type, n) => `var out${n}: List[${type}]`).join("\n  ")}
  ${expressions.map(({ type, text }, n) => `pure def e${n}(i: int, j: int, s: Set[int]): ${type} = { ${text} }`).join("\n  ")}
  action init = {
    nondet i = (-2).to(3).oneOf()
    nondet j = (-1).to(2).oneOf()
    nondet s = Set(Set(), Set(1), Set(-1, 2), Set(1, 2, 3)).oneOf()
    all { inputs' = (i, j, s), ${lists.map((list, n) => `out${n}' = [${list.join(", ")}]`).join(",\n      ")} }
  }
  action step = init
}`;
}

/** The simulator cannot evaluate these; `translation.test.ts` covers them. */
const notSimulated = ["allLists", "apalache::generate", "assert", "chooseSome"];

test.runIf(hasQuint).each(seeds)(
  "random expressions have the values of Quint's simulator, seed %i",
  async (runSeed) => {
    const folder = temporaryFolder({ "random.qnt": specOf(runSeed) });
    const trace = join(folder, "run.itf.json");
    // the default backend would be downloaded
    quint(
      [
        "run",
        "random.qnt",
        "--backend=typescript",
        "--max-samples=1",
        "--max-steps=12",
        `--seed=${runSeed}`,
        `--out-itf=${trace}`,
        "--verbosity=0",
      ],
      folder,
    );
    const model = await readModel({ spec: join(folder, "random.qnt") });
    const answer = await replay(model, { trace });
    expect(
      exitCodeOf(answer),
      `${JSON.stringify(answer.warnings)}${toText(answer, { color: false, width: 100 })}`,
    ).toBe(0);

    // the typed trace that Talus writes is Quint's, up to the order of sets
    const theirs = JSON.parse(readFileSync(trace, "utf8"));
    const sorted = (states: unknown): unknown =>
      JSON.parse(JSON.stringify(states), (key, value) => {
        if (key !== "#set" && key !== "#map") return key === "#meta" ? undefined : value;
        return value.map((element: unknown) => JSON.stringify(element)).sort();
      });
    expect(theirs.states).toHaveLength(13); // the initial state and 12 steps
    const ours = answer.kind === "replayed" ? toItf(answer.trace, { source: "" }, model) : null;
    expect(sorted(ours?.states)).toEqual(sorted(theirs.states));

    // a trace with one corrupted number is rejected (exit code 21)
    theirs.states[7].out0[3]["#bigint"] += "1";
    writeFileSync(join(folder, "wrong.itf.json"), JSON.stringify(theirs));
    expect(exitCodeOf(await replay(model, { trace: join(folder, "wrong.itf.json") }))).toBe(21);
  },
);

test("the random expressions use every operator that the simulator evaluates", () => {
  // the operators that are not written as `name(`
  const symbols: Readonly<Record<string, string>> = {
    eq: "==",
    neq: "!=",
    ite: "if (",
    iadd: " + ",
    isub: " - ",
    imul: " * ",
    idiv: " / ",
    imod: " % ",
    ipow: " ^ ",
    iuminus: "-(",
    ilt: " < ",
    igt: " > ",
    ilte: "<=",
    igte: ">=",
    item: "._1",
    nth: "][",
    iff: " iff ",
    implies: " implies ",
  };
  const text = specOf(seed);
  const unused = [...operators].filter(
    ([name, { temporal }]) => !temporal && !name.startsWith("#") && !text.includes(symbols[name] ?? `${name}(`),
  );
  expect(unused.map(([name]) => name).sort()).toEqual(notSimulated);
});
