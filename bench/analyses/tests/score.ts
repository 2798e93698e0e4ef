// A mutant stands for an implementation. It gets the state and the choices of each step, and is caught if it rejects the
// step, fails, or reaches another state.
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import type { Choose, Interpreter, Run } from "./interpreter.ts";
import { elementsOf, type Fields, fieldsOf, fromItf, has, itemsOf, keyOf, record, type Value } from "./values.ts";

export interface Score {
  readonly steps: number;
  readonly caught: number;
}

/** Scores the ITF files of a folder, which have the `mbt::` variables. Throws if the spec itself rejects a step. */
export function score(spec: Interpreter, folder: string): Score {
  const caught = new Set<number>();
  const seen = new Set<string>();
  let steps = 0;
  for (const file of readdirSync(folder).filter((name) => name.endsWith(".itf.json"))) {
    const states = readStates(spec, join(folder, file));
    steps += states.length - 1;
    for (const [i, to] of states.slice(1).entries()) {
      const from = states[i];
      const key = [...spec.variables.map((name) => from[name]), record(to)].map(keyOf).join();
      if (seen.has(key)) continue;
      seen.add(key);
      const found = findChoices(spec, from, to);
      if (found === null) throw new Error(`${join(folder, file)}: the spec rejects step ${i + 1}`);
      for (const mutant of found.run.reached)
        if (!caught.has(mutant) && spec.run(from, to, repeating(found.choices), mutant) === null) caught.add(mutant);
    }
  }
  return { steps, caught: caught.size };
}

/** The compiler and the simulator qualify the variables of an instance differently. */
function readStates({ variables }: Interpreter, path: string): readonly Fields[] {
  const unqualified = (name: string): string => name.replace(/.*::/, "");
  const names = [...variables, "mbt::actionTaken", "mbt::nondetPicks"];
  return itemsOf(fromItf(JSON.parse(readFileSync(path, "utf8")).states)).map((state) => {
    const values = Object.fromEntries(Object.entries(fieldsOf(state)).map(([name, x]) => [unqualified(name), x]));
    return Object.fromEntries(names.map((name) => [name, values[unqualified(name)]]));
  });
}

/** Backtracks over the choices that the picks leave open, and prefers a run that takes the recorded action. */
function findChoices(spec: Interpreter, from: Fields, to: Fields): { run: Run; choices: readonly Value[] } | null {
  const picks = fieldsOf(to["mbt::nondetPicks"]);
  const optionsOf = (all: Value, name = ""): readonly Value[] => {
    const pick = name in picks ? fieldsOf(picks[name]) : null;
    return pick?.tag === "Some" && has(all, pick.value) ? [pick.value] : elementsOf(all);
  };
  let fallback: ReturnType<typeof findChoices> = null;
  /** The remaining options of each choice on the current path; the first is taken. */
  const path: Value[][] = [];
  do {
    let depth = 0;
    const run = spec.run(from, to, (all, name) => (path[depth++] ??= [...optionsOf(all, name)]).at(0), null);
    const found = run && { run, choices: path.map(([taken]) => taken) };
    if (run?.actions.some((name) => name.endsWith(String(to["mbt::actionTaken"])))) return found;
    fallback ??= found;
    path.length = path.findLastIndex((options) => options.length > 1) + 1;
    path.at(-1)?.shift();
  } while (path.length > 0);
  return fallback;
}

function repeating(choices: readonly Value[]): Choose {
  let made = 0;
  return (options) => (made < choices.length && has(options, choices[made]) ? choices[made++] : undefined);
}
