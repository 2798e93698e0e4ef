import type { Diagnostic } from "../../../src/core/diagnostic/index.ts";
import { exitCodeOf, explore, memoryHost, type Model, type ModelRequest, readModel } from "../../../src/index.ts";

/** Texts by path. A module is given by the lines of its body. */
export type Project = Readonly<Record<string, string | readonly string[]>>;

export const behaviour = "INIT Init NEXT Next";

/** Reads M.tla of the project, or what `request` names. */
export function modelOf(project: Project, request: Partial<ModelRequest> = {}): Promise<Model> {
  const texts = Object.entries(project).map(([path, body]) => [
    path,
    typeof body === "string" ? body : [`---- MODULE ${/(\w+)\.tla$/.exec(path)?.[1]} ----`, ...body, "===="].join("\n"),
  ]);
  return readModel({ spec: "M.tla", ...request }, memoryHost(Object.fromEntries(texts)));
}

/** Explores the project. `summary`: the exit code and the codes of `diagnostics`, without notes and W310. */
export async function run(
  project: Project,
  request: Partial<ModelRequest> = {},
): Promise<{ summary: string; diagnostics: readonly Diagnostic[] }> {
  const answer = await explore(await modelOf(project, request), { workers: 1 });
  const { verdict, warnings } = answer;
  const errors = "diagnostic" in verdict ? [verdict.diagnostic] : "diagnostics" in verdict ? verdict.diagnostics : [];
  const diagnostics = [...new Set([...errors, ...warnings])].filter(
    ({ severity, code }) => severity !== "note" && code !== "W310",
  );
  return { summary: [exitCodeOf(answer), ...diagnostics.map(({ code }) => code)].join(" "), diagnostics };
}
