import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { findProgram } from "../../../src/base/platform.node.ts";
import type { Command } from "../../run-process.ts";
import { tlcJar } from "../../tlc-jar.ts";

export interface LongCheck {
  readonly name: string;
  /** What it lacks to run; null if nothing. */
  readonly needs: string | null;
  /** Its relative share of the time. */
  readonly weight: number;
  readonly command: Command;
  readonly environment?: Readonly<Record<string, string>>;
  /** Matches the output of a run that has found a failure before it was stopped. */
  readonly failure: RegExp;
  /** The command line that repeats it. */
  readonly repeat: string;
}

const corpora = ["examples", "tlc", "apalache"] as const;

/** The folders with the checkouts of the corpus. */
type Checkouts = Readonly<Partial<Record<(typeof corpora)[number], string>>>;

/** Only this reporter prints the result of each test at once. */
const vitest = [process.execPath, "node_modules/vitest/vitest.mjs", "run", "--bail=1", "--reporter=verbose"];
const failedTest = /^ × /m;

/** Returns all long checks in the order in which they run. */
export function longChecks(root: string, seed: number, checkouts: Checkouts): readonly LongCheck[] {
  const tests = readdirSync(join(root, "test"), { recursive: true, encoding: "utf8" })
    .filter((path) => path.endsWith(".test.ts") && !path.startsWith("tidy"))
    .map((path) => `test/${path.replaceAll("\\", "/")}`)
    .sort();
  const importing = (pattern: RegExp): readonly string[] =>
    tests.filter((path) => pattern.test(readFileSync(join(root, path), "utf8")));
  const fuzzers = importing(/(from "fast-check|\/long-checks\.ts)";$/m);
  const first = seed % fuzzers.length; // short runs reach different fuzzers
  const withTlc = importing(/\/with-tlc\.ts";$/m);
  return [
    {
      name: "Windows under Wine",
      needs: findProgram("wine") === null ? "Wine 10" : null,
      weight: 10,
      command: ["bash", ".ci/wine"],
      failure: /FAILED/,
      repeat: ".ci/wine",
    },
    {
      name: "growth of the readers",
      needs: null,
      weight: 3,
      command: [...vitest, "--mode=growth"],
      failure: failedTest,
      repeat: "npm run bench:growth",
    },
    ...withTlc.map((file) => ({
      ...seeded([file], seed, ": live$"),
      name: `live TLC in ${file}`,
      needs: tlcJar === undefined ? "TLA2TOOLS_JAR" : null,
      weight: 4,
    })),
    {
      ...seeded(
        importing(/(\/cli|"\.)\/talus\.ts";$/m).filter((file) => !fuzzers.includes(file)),
        seed,
        "(?<!: live)$",
      ),
      name: "the tables of commands, each line as a process",
      weight: 15,
    },
    ...corpora.map((name) => corpus(name, checkouts[name])),
    ...(["examples", "tlc"] as const).map((name) => corpus(name, checkouts[name], "diagrams")),
    ...[...fuzzers.slice(first), ...fuzzers.slice(0, first)].map((file) => seeded([file], seed, "(?<!: live)$")),
  ];
}

/** The tests of these files whose names match. They run in random order, since time may end before the last. */
function seeded(files: readonly string[], seed: number, names: string): LongCheck {
  return {
    name: files.join(" "),
    needs: null,
    weight: 1,
    command: [...vitest, "--sequence.shuffle.tests", `--sequence.seed=${seed}`, "-t", names, ...files],
    // a failure that is still being shrunk when time ends would be lost
    environment: { TALUS_LONG: "1", TALUS_SEED: `${seed}`, TALUS_SHRINK: "off" },
    failure: failedTest,
    repeat: `TALUS_LONG=1 TALUS_SEED=${seed} npx vitest run ${files.join(" ")}`,
  };
}

function corpus(name: string, checkout: string | undefined, engine?: string): LongCheck {
  const words = engine === undefined ? [name] : [name, engine];
  const chosen = engine === undefined ? [] : ["--engine", engine];
  const args = [`--${name}`, checkout ?? "", ...chosen, "--fresh", "--out", `bench/results/long-${words.join("-")}`];
  return {
    name: `corpus ${words.join(" ")}`,
    needs: checkout === undefined ? `--${name} DIR` : null,
    weight: 10,
    command: [process.execPath, "bench/run.js", "corpus", ...args],
    failure: /^ *\d+ (wrong|crash) /m,
    repeat: `npm run corpus -- ${args.join(" ")}`,
  };
}
