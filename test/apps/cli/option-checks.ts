// For option-effects.test.ts: the options that need more than two similar runs in the test's process. Threads, the
// supervisor, the terminal or a server acts on them.
import { cpSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, onTestFinished, vi } from "vitest";
import type { CommandName } from "../../../src/commands/answer/index.ts";
import { commandWord } from "../../../src/apps/cli/command-word.ts";
import type { Settings } from "../../../src/apps/cli/settings.ts";
import { runClaim } from "../../../src/apps/lsp/run-claim.ts";
import { callTool } from "../../../src/apps/mcp/call-tool.ts";
import { freePort, hasRedis, startRedis } from "../../commands/jobs/redis.ts";
import { temporaryFolder } from "../../temporary-folder.ts";
import { baseLines, files } from "./option-examples.ts";
import { type Run, talus } from "./talus.ts";

/** The means of the test. `folder` holds the files of `option-examples.ts`. */
interface Bench {
  readonly folder: string;
  readonly settingsOf: (command: CommandName, line: string) => Settings;
  readonly effectOf: (command: CommandName, settings: Settings) => Promise<string>;
}

/** By "--option" or "command --option". */
type Checks = Readonly<Record<string, (command: CommandName) => Promise<void>>>;

const suite = {
  "Uses.tla": files["Uses.tla"],
  "Uses.cfg": `${files["Uses.cfg"]} CHECK_DEADLOCK FALSE`,
  "lib/Shared.tla": files["lib/Shared.tla"],
};
const silentProgress = [{ step: () => {}, note: () => {} }, new AbortController().signal] as const;

const passing = { "M.tla": files["M.tla"], "M.cfg": files["Stops.cfg"] };

const infinite = {
  "Infinite.tla": files["Rises.tla"].replace("Rises", "Infinite"),
  "Infinite.cfg": "INIT Init NEXT Next INVARIANT Inv",
};

export const directChecksIn = (bench: Bench): Checks => ({
  ...ofOutputAndLimits(bench),
  ...ofServers(bench),
  ...ofWorkers,
  ...ofSuites,
  ...ofOtherCommands(bench),
});

/** Runs the command's base line and `more`, on `spec` instead of M.tla. The files that it writes go to a new folder. */
function runLine({ folder }: Bench, command: CommandName, more: string, spec = "M"): Promise<Run> {
  const ofSuite = command === "test" && spec !== "M" ? `@/${spec}.cfg` : "";
  const line = baseLines[command].replace("M.tla", `${spec}.tla`).replace(/@\/(?=scratch|Bare|Count)/, "");
  const words = `${commandWord(command)} ${line} ${ofSuite} ${more}`.split(" ").filter(Boolean);
  const own = { ...passing, "Bare.tla": files["Bare.tla"], "Count.tla": files["Count.tla"] };
  return talus.run(
    words.map((word) => word.replace("@", folder)),
    own,
  );
}

const ofOutputAndLimits = (bench: Bench): Checks => ({
  "--json": async (command) => {
    expect(JSON.parse((await runLine(bench, command, "--json")).stdout)).toBeTypeOf("object");
    const { stdout } = await runLine(bench, command, "");
    expect(stdout).not.toMatch(/^\{"/);
  },
  "--verbose": async (command) => {
    const statistics = /^[\d.]+ s\b.*(?:MB|per second)$/m;
    const line = (more: string) => runLine(bench, command, more);
    expect((await line("--verbose")).stderr).toMatch(statistics);
    expect((await line("")).stderr).not.toMatch(statistics);
  },
  // no progress, statistics or advice
  "--quiet": async (command) => expect((await runLine(bench, command, "--quiet")).stderr).toBe(""),
  "run-job --quiet": async () => {
    const { directory } = await runLine(bench, "split", "--engine explore");
    expect((await talus.run(["run-job", "scratch/job-1.json", "--quiet"], {}, { directory })).stderr).toBe("");
  },
  "--timeout": async (command) => {
    const { code, stdout, stderr } = await runLine(bench, command, "--timeout 0.2", "Endless");
    // beside a partial result, W705 names the limit
    expect([code, stdout + stderr]).toEqual([20, expect.stringMatching(/time limit/i)]);
  },
  "--memory": async (command) => {
    const { code, stdout } = await runLine(bench, command, "--memory 64", "Huge");
    expect([code, stdout]).toEqual([20, expect.stringMatching(/memory ran out/i)]);
  },
  "--cluster": async (command) => {
    const url = `redis://127.0.0.1:${await freePort()}`;
    const { stdout, stderr } = await runLine(bench, command, `--cluster ${url}`);
    expect(stdout + stderr).toContain(url);
  },
  "trace --stdin": async () => {
    const words = ["trace", join(bench.folder, "M.tla"), "--stdin"];
    const { stdout } = await talus.run(words, {}, { input: ['{"x":0}', '{"x":3}'] });
    expect(
      stdout
        .trim()
        .split("\n")
        .map((line) => JSON.parse(line)),
    ).toMatchObject([{ accepted: true }, { accepted: false }]);
  },
});

function ofServers({ folder, settingsOf }: Bench): Checks {
  const tool = (line: string, name: string, input: Record<string, string>) =>
    callTool(name, input, settingsOf("mcp", line), [], ...silentProgress);
  const evaluate = async (line: string, expression: string, spec: string): Promise<string> =>
    (await tool(line, "evaluate", { expression, spec: join(folder, spec) })).answer;
  const claim = (line: string, spec: string) => {
    const target = { path: join(folder, spec), isProperty: false, configured: [] };
    return runClaim({ command: "check", uri: "", name: "Few" }, target, settingsOf("lsp", line), {}, ...silentProgress);
  };
  return {
    "mcp --library": async () =>
      expect((await tool("--library @/lib", "parse", { spec: join(folder, "Uses.tla") })).verdict).toBe("parsed"),
    "mcp --timeout": async () =>
      expect(await evaluate("--timeout 0.2", "N", "Endless.tla")).toMatch(/0\.2 s|time limit/),
    "mcp --memory": async () => expect(await evaluate("--memory 64", "N", "Huge.tla")).toMatch(/memory ran out/),
    "mcp --allow-read": async () => {
      const outside = temporaryFolder({ "a.json": "4321" });
      const read = `JsonDeserialize(${JSON.stringify(join(outside, "a.json"))})`;
      expect(await evaluate("", read, "Reads.tla")).toContain("--allow-read");
      expect(await evaluate(`--allow-read ${outside}`, read, "Reads.tla")).toMatch(/^4321$/m);
    },
    "mcp --allow-env": async () => {
      expect(await evaluate("", '"PATH" \\in DOMAIN IOEnv', "Reads.tla")).toContain("--allow-env");
      expect(await evaluate("--allow-env", '"PATH" \\in DOMAIN IOEnv', "Reads.tla")).toMatch(/^TRUE$/m);
    },
    "lsp --library": async () => expect((await claim("--library @/lib", "Uses.tla")).verdict).toBe("violated"),
    "lsp --timeout": async () => expect((await claim("--timeout 0.2", "Endless.tla")).text).toMatch(/time limit/),
    "lsp --memory": async () => expect((await claim("--memory 64", "Huge.tla")).text).toMatch(/memory ran out/),
  };
}

/** Returns what `talus worker` prints until it is stopped. It waits for the greeting, or else for two seconds. */
async function greetingOf(...options: readonly string[]): Promise<string> {
  const redis = await startRedis();
  onTestFinished(() => redis.stop());
  const stop = options.includes("--quiet") ? { interruptAfter: 2 } : { interruptAt: "waiting", delay: 0 };
  return (await talus.run(["worker", redis.url, ...options], {}, stop)).stderr;
}

const ofWorkers: Checks = {
  "worker --workers": async () => expect(await greetingOf("--workers", "7")).toContain("7 at a time"),
  // the budget has room for only one process
  "worker --memory": async () => expect(await greetingOf("--memory", "64")).toContain("1 at a time"),
  "worker --quiet": async () => expect(await greetingOf("--quiet")).toBe(""),
};

/** The pairs whose checks need redis-server. */
export const isUntestable = (command: CommandName, option: string): boolean =>
  !hasRedis && `${command} --${option}` in ofWorkers;

/** `test` keeps its results in the working directory. */
const ofSuites: Checks = {
  "test --library": async () => expect((await talus.run(["test", "--library", "lib"], suite)).code).toBe(0),
  "test --fresh": async () => {
    const { directory } = await talus.run(["test", "--library", "lib"], suite);
    // progress lists only the models that are checked
    const progress = async (...more: string[]): Promise<string> =>
      (await talus.run(["test", "--library", "lib", ...more], {}, { directory })).stderr;
    expect(await progress()).not.toContain("1 of 1");
    expect(await progress("--fresh")).toContain("1 of 1");
  },
  "test --watch": async () => {
    const { stderr } = await talus.run(["test", "--library", "lib", "--watch"], suite, { interruptAt: "Watching" });
    expect(stderr).toContain("Watching for changes");
  },
  "test --update": async () => {
    const { directory } = await talus.run(["test", "--update"], passing);
    expect(JSON.parse(readFileSync(join(directory, "talus.json"), "utf8")).models).toHaveProperty(["M.cfg"]);
  },
  "test --junit": async () => {
    const { directory } = await talus.run(["test", "--junit", "j.xml"], passing);
    expect(readFileSync(join(directory, "j.xml"), "utf8")).toContain("<testcase");
  },
  "test --pluscal": async () => {
    const differs = { "Differs.tla": files["Differs.tla"], "Differs.cfg": files["Stops.cfg"] };
    const codeWith = async (text: string) => (await talus.run(["test", "--pluscal", text], differs)).code;
    expect([await codeWith("translation"), await codeWith("algorithm")]).toEqual([0, 21]);
  },
  "test --workers": async () => {
    // models finish in their order only if the second does not start before the first has reached its time limit
    const { stderr } = await talus.run(["test", "--workers", "1", "--timeout", "1"], { ...infinite, ...passing });
    expect(stderr).toMatch(/Infinite\.cfg[^]*M\.cfg/);
  },
  "test --timeout": async () => {
    const { stdout } = await talus.run(["test", "--timeout", "0.001"], infinite);
    expect(stdout).toMatch(/time limit|no error up to \d\d? steps/i); // with more time, the search goes far deeper
  },
};

const ofOtherCommands = ({ settingsOf, effectOf }: Bench): Checks => ({
  "split --continue": async () =>
    expect(await effectOf("split", settingsOf("split", "@/jobs --continue"))).toContain("No job timed out"),
  "--watch": async (command) => {
    const spec = { "One.tla": "---- MODULE One ----\nVARIABLE x\nInit == x = 1\nNext == x' = x\n====" };
    const { stderr } = await talus.run([command, "One.tla", "--inv", "x = 1", "--watch"], spec, {
      interruptAt: "Watching",
    });
    expect(stderr).toContain("Watching for changes");
  },
  "merge --require-complete": async () => {
    await effectOf("split", settingsOf("split", "@/M.tla @/bounded --engine bounded --length 1"));
    await effectOf("run-job", settingsOf("run-job", "@/bounded/job-1.json"));
    expect(await effectOf("merge", settingsOf("merge", "@/bounded --require-complete"))).toContain("W769");
  },
  "--eager-threads": async (command) => {
    const line = `@/M.tla --workers 2 ${command === "check" ? "--engine explore" : ""}`;
    // an idle worker is not reused under another environment
    vi.stubEnv("TALUS_TEST_COMMAND", command);
    const onWorker = vi.fn();
    process.on("worker", onWorker);
    onTestFinished(() => void [process.off("worker", onWorker), vi.unstubAllEnvs()]);
    await effectOf(command, settingsOf(command, line));
    expect(onWorker).not.toHaveBeenCalled();
    await effectOf(command, settingsOf(command, `${line} --eager-threads`));
    expect(onWorker).toHaveBeenCalled();
  },
  "merge --accept-other-builds": async () => {
    const directory = temporaryFolder();
    cpSync(new URL("../../released/fixtures/f9803c4d/jobs", import.meta.url), directory, { recursive: true });
    const codeOf = async (...more: string[]) => (await talus.run(["merge", ".", ...more], {}, { directory })).code;
    expect([await codeOf(), await codeOf("--accept-other-builds")]).toEqual([20, 0]);
  },
});
