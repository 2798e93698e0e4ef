// Random module graphs have the behaviour that Quint's own evaluator gives them. Quint runs in this process, through its
// library. TALUS_GRAPHS sets the number of graphs.
import { expect, test } from "vitest";
import { printValue } from "../../../src/core/value/print.ts";
import { Instantiation } from "../../../src/frontend/quint/instantiate.ts";
import { noId } from "../../../src/frontend/quint/quint-ir.ts";
import { noLocations } from "../../../src/frontend/quint/source-places.ts";
import { explore, memoryHost, readModel, toText } from "../../../src/index.ts";
import { seed } from "../../long-checks.ts";
import { evaluatorOf, parseModules, seededRandom, type Untyped } from "./quint.ts";
import { randomModules } from "./random-modules.ts";

const count = Number(process.env.TALUS_GRAPHS ?? 40);

/** Returns `out` after three steps of Quint's evaluator. */
function quintsValue({ modules, table }: Untyped): string {
  const evaluator = evaluatorOf({ table });
  const { declarations } = modules.find(({ name }: Untyped) => name === "main");
  const bodyOf = (action: string) => declarations.find(({ name }: Untyped) => name === action).expr;
  for (const action of ["init_main", "step_main", "step_main", "step_main"]) {
    expect(evaluator.evaluate(bodyOf(action)).value).toMatchObject({ value: true });
    evaluator.shift();
  }
  const out = bodyOf("step_main").args.at(-2).args[0];
  const { args } = evaluator.evaluate(out).value;
  return `<<${args.map(({ value }: Untyped) => value).join(", ")}>>`;
}

/** Returns `out` after three steps of the translation. */
async function ownValue({ modules, table }: Untyped): Promise<string> {
  const ids = Object.fromEntries([...table].map(([id, item]) => [id, { id: item.id }]));
  const output = JSON.parse(JSON.stringify({ modules, table: ids }, (_, x) => (typeof x === "bigint" ? Number(x) : x)));
  const main = output.modules.find(({ name }: Untyped) => name === "main");
  const instantiation = new Instantiation(output, main, noLocations);
  const entries = Object.entries({ "q::init": "init_main", "q::step": "step_main", "q::inv": "isEarly" }).map(
    ([name, own]) => ({
      id: noId,
      kind: "def",
      name,
      expr: instantiation.formula({ id: noId, kind: "name", name: own }),
    }),
  );
  const declarations = [...instantiation.finish().declarations, ...entries];
  const flat = JSON.stringify({ modules: [{ name: "main", declarations }], types: {} });
  const answer = await explore(await readModel({ spec: "m.json" }, memoryHost({ "m.json": flat })), { workers: 1 });
  if (!("trace" in answer.verdict) || answer.verdict.trace === null)
    return toText(answer, { color: false, width: 100 });
  const { variables, states } = answer.verdict.trace;
  return printValue(states[states.length - 1].values[variables.indexOf("out")]);
}

test(`${count} random module graphs agree with Quint's evaluator, seed ${seed}`, async () => {
  const random = seededRandom(seed);
  for (let i = 0; i < count;) {
    const text = randomModules(random);
    const parsed = parseModules(text);
    // Quint sees a cycle if the constant of an instance comes from another instance of the same module
    if (parsed.errors.some(({ code }: Untyped) => code === "QNT099")) continue;
    expect(parsed.errors, text).toEqual([]);
    expect(await ownValue(parsed), `graph ${i++}\n${text}`).toBe(quintsValue(parsed));
  }
}, 3_600_000);
