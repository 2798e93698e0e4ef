// Runs the examples of a guide page.
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";

/** The output of a command. */
export interface Printed {
  readonly stdout: string;
  readonly stderr: string;
}

/**
 * Returns the page with the current output of its commands. It goes through the fenced code blocks in order:
 * - a `tla` block is written to `directory` under its module's name;
 * - a block with a file name after its language is written under that name, or patches that file if it is a `diff`;
 * - in a `console` block, `run` is called with the words after each `$ talus`, and its output replaces the old one.
 */
export async function renewPage(
  page: string,
  directory: string,
  run: (words: readonly string[]) => Promise<Printed>,
): Promise<string> {
  const blocks = /^```(\w+)(?: (\S+))?\n([^]*?)^```$/gm;
  let text = "";
  let end = 0;
  for (const { 0: block, 1: language, 2: name, 3: body, index } of page.matchAll(blocks)) {
    text += page.slice(end, index);
    end = index + block.length;
    const file = name ?? (language === "tla" ? `${/MODULE (\w+)/.exec(body)?.[1]}.tla` : undefined);
    if (file !== undefined) {
      const path = join(directory, file);
      writeFileSync(path, language === "diff" ? patch(readFileSync(path, "utf8"), body) : body);
    }
    text += language === "console" ? `\`\`\`console\n${await renewSession(body, run)}\`\`\`` : block;
  }
  return text + page.slice(end);
}

/** Applies a single hunk without a header. Throws unless it matches exactly once. */
function patch(text: string, hunk: string): string {
  // drops these lines, and the first column of the others
  const without = (lines: RegExp): string => hunk.replace(lines, "").replace(/^./gm, "");
  const before = without(/^\+.*\n/gm);
  const after = without(/^-.*\n/gm);
  const parts = text.split(before);
  if (parts.length !== 2) throw new Error(`this hunk matches ${parts.length - 1} times:\n${hunk}`);
  return parts.join(after);
}

const typicalCoverage = "up to 10 steps, in 5,468 reachable states and on 1,296 random walks";

/** Runs the commands of a `console` block, and returns each with its output, separated by blank lines. */
async function renewSession(body: string, run: (words: readonly string[]) => Promise<Printed>): Promise<string> {
  const sessions: string[] = [];
  for (const line of body.split("\n").filter((text) => text.startsWith("$ talus "))) {
    const { stdout, stderr } = await run(shellWords(line.slice("$ talus ".length)));
    const withFixedTimes = stdout.replace(/^( {2}(?:holds {2}|FAILS {2}|unknown)) +[\d.]+ s/gm, "$1    0.01 s");
    // the coverage of a short search changes with the cost of any engine, so it is masked
    const stable = withFixedTimes.replace(/(may only be weak: it holds) .*/g, `$1 ${typicalCoverage}.`);
    sessions.push(`${line}\n${diagnosticsOf(stderr)}${stable}`);
  }
  return sessions.join("\n");
}

/** Splits a line at spaces outside quotes, and removes the quotes. */
function shellWords(line: string): readonly string[] {
  return [...line.matchAll(/"([^"]*)"|'([^']*)'|(\S+)/g)].map(([, double, single, plain]) => double ?? single ?? plain);
}

/** Returns the errors and warnings, without notes, progress and times. */
function diagnosticsOf(stderr: string): string {
  const diagnostics = stderr.split("\n\n").filter((part) => /^(error|warning) /.test(part));
  return diagnostics.map((diagnostic) => `${diagnostic}\n\n`).join("");
}
