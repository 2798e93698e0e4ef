// cost: rewrites specs without changing their meaning, and reports each rewrite that changes the verdict or the work.
import { mkdirSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import { parseArgs } from "node:util";
import { drawFrom, fuzzCost, type Trial, trialText } from "./fuzz-cost.ts";
import { modelsIn } from "./models-in.ts";

/** `cost [--seed N] [--rewrites 500] [FOLDER...]`. Returns 1 if two verdicts disagree. */
export async function main(args: readonly string[], root: string): Promise<number> {
  const options = { seed: { type: "string", default: "1" }, rewrites: { type: "string", default: "500" } } as const;
  const { values, positionals } = parseArgs({ args: [...args], options, allowPositionals: true });
  const models = (positionals.length === 0 ? [join(root, "specs")] : positionals).flatMap(modelsIn);
  const seen = new Set<string>();
  let [count, cliffs, disagreements] = [0, 0, 0];
  let blindest: Trial | undefined;
  for await (const trials of fuzzCost(models, drawFrom(Number(values.seed)))) {
    count++;
    if (trials.some(({ isCliff }) => isCliff)) cliffs++;
    for (const trial of trials) {
      seen.add(trial.model);
      if (trial.after.blindWork > (blindest?.after.blindWork ?? 0)) blindest = trial;
      if (trial.disagrees) disagreements++;
      if (!trial.isCliff && !trial.disagrees) continue;
      const folder = join(root, "bench/results/cost", `${values.seed}-${count}`);
      mkdirSync(folder, { recursive: true });
      for (const [path, text] of Object.entries(trial.files)) writeFileSync(join(folder, basename(path)), text);
      console.log(`${trial.disagrees ? "DISAGREES" : "cliff"} ${trialText(trial)}; the changed files are in ${folder}`);
    }
    if (count >= Number(values.rewrites)) break;
    if (count % 50 === 0) console.log(`${count} rewrites so far`);
  }
  console.log(`${count} rewrites of ${seen.size} models: ${cliffs} cliffs, ${disagreements} disagreements`);
  if (blindest !== undefined)
    console.log(
      `most work without a look at the budget: ${blindest.after.blindWork.toFixed(2)} s, in ${trialText(blindest)}`,
    );
  return disagreements > 0 ? 1 : 0;
}
