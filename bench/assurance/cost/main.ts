// cost: rewrites specs without changing their meaning, and reports each rewrite that changes the verdict or the work.
import { existsSync, mkdirSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import { parseArgs } from "node:util";
import type { ModelRequest } from "../../../src/frontend/model/index.ts";
import { drawFrom, fuzzCost, type Trial, trialText } from "./fuzz-cost.ts";
import { modelsIn } from "./models-in.ts";
import { publicModels } from "./public-models.ts";
import { rewrites } from "./rewrites.ts";

/** `cost [--seed N] [--rewrites 500] [--only REGEX] [--checkouts DIR] [FOLDER...]`. Returns 1 if two verdicts disagree, and 64
 *  if there is nothing to try. */
export async function main(args: readonly string[], root: string): Promise<number> {
  const options = {
    seed: { type: "string", default: "1" },
    rewrites: { type: "string", default: "500" },
    only: { type: "string", default: "" },
    checkouts: { type: "string" },
  } as const;
  const { values, positionals } = parseArgs({ args: [...args], options, allowPositionals: true });
  const { checkouts } = values;
  const folders = positionals.length === 0 && checkouts === undefined ? [join(root, "specs")] : positionals;
  const models = [...folders.flatMap(modelsIn), ...(checkouts === undefined ? [] : modelsCheckedOut(root, checkouts))];
  const names = Object.keys(rewrites).filter((name) => new RegExp(values.only).test(name));
  if (models.length === 0 || names.length === 0) {
    console.error(models.length === 0 ? "there is no model to rewrite" : `no rewrite matches ${values.only}`);
    return 64;
  }
  const seen = new Set<string>();
  let [count, cliffs, disagreements] = [0, 0, 0];
  let blindest: Trial | undefined;
  for await (const trials of fuzzCost(models, drawFrom(Number(values.seed)), names)) {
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

function modelsCheckedOut(root: string, checkouts: string): readonly ModelRequest[] {
  const listed = publicModels(root, checkouts);
  const present = listed.filter(({ spec }) => existsSync(spec));
  console.log(`${present.length} of ${listed.length} public models are in ${checkouts}`);
  return present;
}
