// growth: each command through each interface, on an input of the usual size and on a tenfold one. Output: Markdown.
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { parseArgs } from "node:util";
import { type Case, cases } from "./cases.ts";
import { inputs } from "./inputs.ts";
import { interfaces, maxSeconds, type Timed } from "./interfaces.ts";

type Interface = (typeof interfaces)[keyof typeof interfaces];

const nameOf = ({ input, lines }: Case): string => `${input}, ${lines[lines.length - 1].split(" ")[0]}`;

/** The command line: `--only REGEX` selects rows, and `--via REGEX` columns. Returns 0. */
export async function main(args: readonly string[], root: string): Promise<number> {
  const all = { type: "string", default: "" } as const;
  const { values } = parseArgs({ args: [...args], options: { only: all, via: all } });
  const columns = Object.entries(interfaces).filter(([name]) => new RegExp(values.via).test(name));
  console.log(
    `| input, command | ${columns.map(([name]) => name).join(" | ")} |\n|---|${"--:|".repeat(columns.length)}`,
  );
  for (const one of cases.filter((candidate) => new RegExp(values.only).test(nameOf(candidate)))) {
    const { size } = inputs[one.input];
    const cells: string[] = [];
    for (const [, run] of columns) {
      const times = [await measure(one, size, run, root), await measure(one, 10 * size, run, root)];
      cells.push(times.flatMap((time) => (time === null ? [] : textOf(time))).join(", "));
    }
    console.log(`| ${nameOf(one)} | ${cells.join(" | ")} |`);
  }
  return 0;
}

function textOf({ seconds, hasAnswer }: Timed): string {
  if (seconds >= maxSeconds) return `over ${maxSeconds}`;
  return seconds.toFixed(1) + (hasAnswer ? "" : " (no answer)");
}

/** Runs a case in a new folder. */
async function measure(one: Case, size: number, run: Interface, root: string): Promise<Timed | null> {
  const cwd = mkdtempSync(join(tmpdir(), "talus-bench-"));
  try {
    for (const [path, text] of Object.entries(inputs[one.input].filesOf(size))) writeFileSync(join(cwd, path), text);
    return await run(JSON.parse(JSON.stringify(one).replaceAll(/"SIZE"|SIZE/g, `${size}`)), { root, cwd });
  } finally {
    rmSync(cwd, { recursive: true, force: true });
  }
}
