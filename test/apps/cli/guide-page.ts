import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";

/** What a command has printed. */
export interface Printed {
  readonly stdout: string;
  readonly stderr: string;
}

/** A page of the guide with what its commands print now. `run` takes the words behind `$ talus`. A block in `tla` is a
 *  file of its module's name, one with a name behind its language that file; the commands below find them in
 *  `directory`. A named `diff` block edits its file. */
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
  const without = (lines: RegExp): string => hunk.replace(lines, "").replace(/^./gm, "");
  const parts = text.split(without(/^\+.*\n/gm));
  if (parts.length !== 2) throw new Error(`this hunk matches ${parts.length - 1} times:\n${hunk}`);
  return parts.join(without(/^-.*\n/gm));
}

const typicalCoverage = "up to 10 steps, in 5,468 reachable states and on 1,296 random walks";

/** The commands of a block, each with its output; an empty line before all but the first. */
async function renewSession(body: string, run: (words: readonly string[]) => Promise<Printed>): Promise<string> {
  const sessions: string[] = [];
  for (const line of body.split("\n").filter((text) => text.startsWith("$ talus "))) {
    const words = [...line.slice("$ talus ".length).matchAll(/"([^"]*)"|'([^']*)'|(\S+)/g)];
    const { stdout, stderr } = await run(words.map(([, double, single, plain]) => double ?? single ?? plain));
    const timeless = stdout.replace(/^( {2}(?:holds {2}|FAILS {2}|unknown)) +[\d.]+ s/gm, "$1    0.01 s");
    // how far a short search gets changes with the cost of any engine
    const steady = timeless.replace(/(may only be weak: it holds) .*/g, `$1 ${typicalCoverage}.`);
    sessions.push(`${line}\n${findingsOf(stderr)}${steady}`);
  }
  return sessions.join("\n");
}

/** Errors and warnings, without notes, progress and times. */
function findingsOf(stderr: string): string {
  const findings = stderr.split("\n\n").filter((part) => /^(error|warning) /.test(part));
  return findings.map((finding) => `${finding}\n\n`).join("");
}
