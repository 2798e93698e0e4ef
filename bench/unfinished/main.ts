// Diagnoses public models as they are configured, and without their constraints.
import { readFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { diagnoseSize } from "../../src/analysis/growth/index.ts";
import { checksOf } from "../../src/core/ir/checks-of.ts";
import type { Problem } from "../../src/core/ir/ir.ts";
import { mentionedVariables } from "../../src/core/ir/mentioned-variables.ts";
import { diskHost } from "../../src/frontend/model/disk-host.ts";
import { pose } from "../../src/frontend/model/index.ts";
import { readModel } from "../../src/frontend/model/read-model.ts";
import { Budget } from "../../src/runtime/index.ts";
import { runProcess } from "../run-process.ts";

const usage = `usage: npm run bench -- unfinished DIR PATTERN [--fit OPTION...]
  DIR holds the repositories of bench/unfinished/models.tsv as OWNER+NAME. PATTERN selects rows, as in held-out.
  With --fit it runs check, and otherwise only the diagnosis.`;

export async function main([checkouts, pattern, ...options]: readonly string[], root: string): Promise<number> {
  if (pattern === undefined) {
    console.log(usage);
    return checkouts === "--help" ? 0 : 1;
  }
  const rows = readFileSync(join(root, "bench/unfinished/models.tsv"), "utf8").trim().split(/\r?\n/).slice(1);
  for (const row of rows.filter((one) => new RegExp(pattern).test(one))) {
    const [repository, , ...paths] = row.split("\t");
    const [spec, config] = paths.map((path) => resolve(checkouts, repository.replace("/", "+"), path));
    const command = [process.execPath, join(root, "bin/talus.js"), "check", spec, "--config", config, ...options];
    console.log(`${paths[1]}\t${options.length > 0 ? (await runProcess(command)).stdout : diagnose(spec, config)}`);
  }
  return 0;
}

function diagnose(spec: string, config: string): string {
  const { problem } = pose(readModel({ spec, config }, diskHost()));
  if (problem === null) return "the model has errors";
  const { program } = problem;
  const growthOf = (one: Problem) => diagnoseSize(one, new Budget())?.growing[0];
  const configured = `as configured: ${growthOf(problem)?.expression ?? "nothing"}`;
  const constraints = checksOf(problem, "restriction");
  if (constraints.length === 0) return configured;
  const named = growthOf({ ...problem, checks: checksOf(problem, "required") });
  const bounded = constraints.flatMap(({ expr }) => [...mentionedVariables(program, expr)]);
  const isBounded = bounded.some((id) => program.variables[id].name === named?.variable);
  return `${configured}\tunconstrained: ${named?.expression ?? "nothing"}${isBounded ? ", which the author bounds" : ""}`;
}
