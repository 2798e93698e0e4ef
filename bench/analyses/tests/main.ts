// Counts the mutants of Quint specs that generated tests catch, beside Quint's random walks.
import { cpSync, existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { basename, dirname, join, resolve } from "node:path";
import { parseArgs } from "node:util";
import { declarationsOf } from "../../../src/frontend/quint/quint-ir.ts";
import { readTable } from "../../read-table.ts";
import { outputOf, runProcess } from "../../run-process.ts";
import { Interpreter } from "./interpreter.ts";
import { score } from "./score.ts";

const usage = `usage: npm run bench -- tests --checkouts DIR [--only REGEX] [--seed N]
  DIR holds the repositories of bench/analyses/tests/models.tsv as OWNER+NAME. REGEX selects names or sets.`;

type Model = Readonly<Record<string, string>>;

export async function main(args: readonly string[], root: string): Promise<number> {
  const text = { type: "string" } as const;
  const options = { checkouts: text, only: text, seed: text, help: { type: "boolean" } } as const;
  const { checkouts, only = "", seed = "1", help = false } = parseArgs({ args: [...args], options }).values;
  if (help || checkouts === undefined) {
    console.log(usage);
    return help ? 0 : 1;
  }
  console.log(["spec", "mutants", "suite", "steps", "caught", "cpu s", "wall s"].join("\t"));
  for (const model of readTable(join(root, "bench/analyses/tests/models.tsv")))
    if (new RegExp(only).test(`${model.name} ${model.set}`)) await measure(model, checkouts, seed, root);
  return 0;
}

async function measure(model: Model, checkouts: string, seed: string, root: string): Promise<void> {
  const folder = join(root, "bench/results/tests", model.name);
  const file = specFile(model, checkouts, folder);
  const selection = [file, "--main", model.main, "--init", model.init];
  const { compiled, walks } = runQuint([...selection, "--step", model.step], folder);
  const isHeldOut = model.set === "held-out";
  const spec = new Interpreter(declarationsOf(JSON.parse(readFileSync(compiled, "utf8")).modules[0]), isHeldOut);
  const print = (...cells: readonly unknown[]): void => console.log([model.name, spec.mutants, ...cells].join("\t"));
  const random = score(spec, walks);
  print("walks", random.steps, random.caught);

  const maxSteps = isHeldOut ? Math.floor(random.steps / 10) : 100;
  const talus = [process.execPath, join(root, "bin/talus.js"), "gen-tests", ...selection, "--next", model.step];
  const generate = async (suite: string, witnesses: readonly string[]): Promise<void> => {
    const out = join(folder, suite);
    rmSync(out, { recursive: true, force: true });
    const goals = ["--cover", "all", ...witnesses.flatMap((witness) => ["--witness", witness])];
    const run = await runProcess([...talus, ...goals, "--steps", String(maxSteps), "--seed", seed, "--out", out]);
    if (!existsSync(out)) throw new Error(`${model.name}: no tests were written\n${run.stderr}`);
    const { steps, caught } = score(spec, out);
    print(suite, steps, caught, run.cpuSeconds?.toFixed(1), run.seconds.toFixed(1));
  };
  await generate("all", []);
  if (model.witnesses !== "") await generate("witnesses", model.witnesses.split(" "));
}

/** Returns the path of the spec, or of a copy with the table's edit, which is written `OLD => NEW`. */
function specFile({ repository, spec, edit }: Model, checkouts: string, folder: string): string {
  const original = resolve(checkouts, repository.replace("/", "+"), spec);
  if (edit === "") return original;
  const copy = join(folder, "spec", basename(spec));
  const [before, after] = edit.split(" => ");
  cpSync(dirname(original), dirname(copy), { recursive: true });
  writeFileSync(copy, readFileSync(original, "utf8").replace(before, after));
  return copy;
}

/** Returns the paths of the compiled spec and of 100 random walks. Both are kept for the next run. */
function runQuint(selection: readonly string[], folder: string): { compiled: string; walks: string } {
  const [compiled, walks] = [join(folder, "compiled.json"), join(folder, "walks")];
  if (!existsSync(compiled)) {
    mkdirSync(walks, { recursive: true });
    const flags = "--backend typescript --mbt --seed 1 --max-samples 100 --n-traces 100 --verbosity 0".split(" ");
    outputOf(["quint", "run", ...selection, ...flags, "--out-itf", join(walks, "w{seq}.itf.json")]);
    writeFileSync(compiled, outputOf(["quint", "compile", ...selection]));
  }
  return { compiled, walks };
}
