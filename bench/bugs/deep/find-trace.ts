import { copyFileSync, existsSync, readFileSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import type { DeepModel } from "./models.ts";
import { runTool } from "./run-tool.ts";

export interface SearchSettings {
  readonly talus: readonly string[];
  readonly out: string;
  /** The folder of the scenarios. */
  readonly scenarios: string;
  /** Processor time for each seed. */
  readonly seconds: number;
  readonly seeds: number;
}

/** The paths of a counterexample and of the model that it is a behaviour of. */
export interface FoundTrace {
  readonly spec: string;
  readonly config: string;
  readonly trace: string;
  readonly isScripted: boolean;
}

/** The scenarios of the models whose violation the searches miss, or take long to find. */
const scenarioOf: Readonly<Record<string, string | undefined>> = {
  "etcd-12136": "Etcd",
  "etcd-124": "Etcd",
  "etcd-76f1249": "Etcd",
  "raft-figure-8": "Figure8",
  "vsr-state-transfer": "StateTransfer",
  "substrate-4": "Substrate",
  "tendermint-2-faults": "Tendermint",
  "ben-or-2-faults": "BenOr",
  upload: "UploadBug",
  clearing: "ClearingBug",
  repair: "RepairBug",
};

/** Returns a violation of the model's documented property, or null. Each search runs once, and its result is kept. */
export async function findTrace(model: DeepModel, settings: SearchSettings): Promise<FoundTrace | null> {
  const folder = join(settings.out, model.name);
  const scenario = scenarioOf[model.name];
  const isScripted = scenario !== undefined;
  const searched = isScripted ? prepareScenario(model, join(settings.scenarios, `${scenario}.tla`), folder) : model;
  const search = isScripted
    ? ["explore"]
    : model.set === "data"
      ? ["check", "--engine", "chained"]
      : ["simulate", "--walks", "1000000000"];
  for (let seed = 1; seed <= (isScripted ? 1 : settings.seeds); seed++) {
    const out = join(folder, `trace-seed${seed}`);
    const trace = join(out, `${basename(searched.module, ".tla")}_Trace1.itf.json`);
    const report = `${out}-${settings.seconds}s.txt`;
    if (!existsSync(trace) && !existsSync(report)) {
      const words = [...search, searched.module, "--config", searched.config, "--inv", model.properties.join()];
      const options = ["--no-deadlock", "--workers", "1", "--out", out, ...(isScripted ? [] : ["--seed", `${seed}`])];
      const run = await runTool([...settings.talus, ...words, ...options], folder, { cpuSeconds: settings.seconds });
      writeFileSync(report, run.stdout);
    }
    // The scenario of an unreachable violation adds an action, so its trace is no behaviour of the model.
    // Ben-Or's Next has too many successors to enumerate, and chooses subsets that no state shows.
    const { module, config } = model.set === "unreachable" || scenario === "BenOr" ? searched : model;
    if (existsSync(trace)) return { spec: join(folder, module), config: join(folder, config), trace, isScripted };
  }
  return null;
}

/** Copies a scenario beside its model. A script tells symmetric values apart, and a VIEW would hide its position. */
function prepareScenario(model: DeepModel, file: string, folder: string): Pick<DeepModel, "module" | "config"> {
  const module = basename(file);
  const config = module.replace(/tla$/, "cfg");
  copyFileSync(file, join(folder, module));
  const rest = readFileSync(join(folder, model.config), "utf8")
    .replace(/\\\*.*/g, "")
    .replace(/\b(SPECIFICATION|INIT|NEXT|SYMMETRY|VIEW)\s+\w+/g, "");
  const next = model.set === "unreachable" ? "ScriptNextWithApply" : "ScriptNext";
  writeFileSync(join(folder, config), `INIT ScriptInit NEXT ${next}\n${rest}`);
  return { module, config };
}
