// Helpers for tests that run a few in-memory files through the library.
import type { Diagnostic } from "../../../src/core/diagnostic/index.ts";
import type { Verdict } from "../../../src/semantics/verdict/verdict.ts";
import { exitCodeOf, explore, memoryHost, type Model, type ModelRequest, readModel } from "../../../src/index.ts";

/** Texts by path. A module is given by the lines of its body. */
export type Project = Readonly<Record<string, string | readonly string[]>>;

export const behaviour = "INIT Init NEXT Next";

function moduleText(path: string, lines: readonly string[]): string {
  const name = /(\w+)\.tla$/.exec(path)?.[1];
  return [`---- MODULE ${name} ----`, ...lines, "===="].join("\n");
}

/** Reads M.tla of the project, or what `request` names. */
export function modelOf(project: Project, request: Partial<ModelRequest> = {}): Promise<Model> {
  const texts = Object.entries(project).map(([path, body]) => [
    path,
    typeof body === "string" ? body : moduleText(path, body),
  ]);
  return readModel({ spec: "M.tla", ...request }, memoryHost(Object.fromEntries(texts)));
}

function errorsOf(verdict: Verdict): readonly Diagnostic[] {
  if ("diagnostic" in verdict) return [verdict.diagnostic];
  return "diagnostics" in verdict ? verdict.diagnostics : [];
}

/**
 * Explores the project. `diagnostics` leaves out notes and W310 (no property to check). `summary` is the exit code
 * followed by their codes, as in "12 W211".
 */
export async function run(
  project: Project,
  request: Partial<ModelRequest> = {},
): Promise<{ summary: string; diagnostics: readonly Diagnostic[] }> {
  const answer = await explore(await modelOf(project, request), { workers: 1 });
  const { verdict, warnings } = answer;
  const errors = errorsOf(verdict);
  const diagnostics = [...new Set([...errors, ...warnings])].filter(
    ({ severity, code }) => severity !== "note" && code !== "W310",
  );
  return { summary: [exitCodeOf(answer), ...diagnostics.map(({ code }) => code)].join(" "), diagnostics };
}
