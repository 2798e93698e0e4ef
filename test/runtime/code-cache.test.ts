// A code cache changes only the time. V8 runs what it is given, so the tests watch what the compiler receives.
import { spawnSync } from "node:child_process";
import fs from "node:fs";
import { join } from "node:path";
import { afterEach, expect, inject, test, vi } from "vitest";
import { compileCached } from "../../src/runtime/code-cache.node.ts";
import { temporaryFolder } from "../temporary-folder.ts";

afterEach(() => void vi.unstubAllEnvs());

/** Runs a small bundle once, which writes its cache. */
function cachedBundle() {
  const home = temporaryFolder({ bundle: "(function () { return 6 * 7; })" });
  vi.stubEnv("XDG_CACHE_HOME", home);
  const [bundle, folder] = [join(home, "bundle"), join(home, "talus", "code")];
  const run = (key = "entry-1") => {
    const { script, save } = compileCached(bundle, key);
    const value = script.runInThisContext()();
    save();
    // the field is undefined unless V8 was given data
    return { value, wasLoaded: script.cachedDataRejected !== undefined };
  };
  expect(run()).toEqual({ value: 42, wasLoaded: false });
  return { bundle, folder, file: join(folder, fs.readdirSync(folder)[0]), run };
}

test("a second run loads the cache, but not under another key", () => {
  const { run } = cachedBundle();
  expect([run().wasLoaded, run("entry-2").wasLoaded]).toEqual([true, false]);
});

test.each<[string, (bytes: Buffer) => Uint8Array]>([
  ["empty", () => new Uint8Array()],
  ["truncated", (bytes) => bytes.subarray(0, -1)],
  ["changed in one bit", (bytes) => bytes.map((byte, i) => (i === bytes.length - 9 ? byte ^ 1 : byte))],
])("a cache that is %s is replaced", (_, damage) => {
  const { file, run } = cachedBundle();
  fs.writeFileSync(file, damage(fs.readFileSync(file)));
  expect([run(), run()]).toEqual([false, true].map((wasLoaded) => ({ value: 42, wasLoaded })));
});

test("an edit of the bundle that keeps its length takes effect", () => {
  const { bundle, run } = cachedBundle();
  fs.writeFileSync(bundle, "(function () { return 6 * 8; })");
  expect(run()).toEqual({ value: 48, wasLoaded: false });
});

test("the name of a cache has Node's version", () => {
  expect(cachedBundle().file).toContain(process.version);
});

test.runIf(process.platform !== "win32").each([
  ["folder", 0o720],
  ["folder", 0o1777],
  ["file", 0o602],
] as const)("a cache is not loaded if its %s has the mode %i", (part, mode) => {
  const cached = cachedBundle();
  fs.chmodSync(cached[part], mode);
  expect(cached.run()).toEqual({ value: 42, wasLoaded: false });
});

test.runIf(process.platform !== "win32")("a cache of another user is neither loaded nor replaced", () => {
  const { file, run } = cachedBundle();
  const { ino, uid } = fs.statSync(file);
  using _ = vi.spyOn(process, "geteuid").mockReturnValue(uid + 1);
  expect([run(), fs.statSync(file).ino]).toEqual([{ value: 42, wasLoaded: false }, ino]);
});

test("a cache is renewed only once it is old", () => {
  const { file, run } = cachedBundle();
  const renewsAfter = (seconds: number): boolean => {
    const time = Date.now() / 1000 - seconds;
    fs.utimesSync(file, time, time);
    run();
    return fs.statSync(file).mtimeMs / 1000 > time + 1;
  };
  expect(Array.from({ length: 10 }, () => renewsAfter(200))).toEqual([...Array(7).fill(true), false, false, false]);
});

test("the command answers alike with no cache, with one, and where none can be written", () => {
  const home = temporaryFolder({ file: "" });
  const outputs = [home, home, join(home, "file")].map((XDG_CACHE_HOME) => {
    const words = [join(inject("dist"), "start.mjs"), "eval", "6 * 7"];
    const env = { ...process.env, XDG_CACHE_HOME };
    const { status, stdout, stderr } = spawnSync(process.execPath, words, { env, encoding: "utf8" });
    return [status, stdout, stderr];
  });
  expect(outputs).toEqual(Array(3).fill([0, "42\n", ""]));
  const entries = fs.readdirSync(join(home, "talus", "code")).map((name) => name.split(/-[0-9a-f]{16}-/)[0]);
  expect(entries.sort()).toEqual(["main", "run-worker"]);
});
