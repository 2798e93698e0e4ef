// Every client checks the right text of a PlusCal module, and no command loses a user's text.
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { translated, withoutChecksums } from "../../frontend/pluscal/translated.ts";
import { talus } from "./talus.ts";

const lift = readFileSync(new URL("../../soundness/pluscal/Lift.tla", import.meta.url), "utf8");
const project = (text: string) => ({ "Lift.tla": text, "Lift.cfg": "SPECIFICATION Spec INVARIANT OpensAtTop" });
/** Only the algorithm of `stale` violates the invariant, and only the translation of `inDoubt`. */
const stale = lift.replace("(floor < 2", "(floor < 1");
const inDoubt = withoutChecksums(lift).replace("IF floor < 2", "IF floor < 1");

/** Makes a folder with these files, by running a first command in it. */
async function start(line: string, files: Readonly<Record<string, string>>) {
  const first = await talus.run(line.split(" "), files);
  const { directory } = first;
  return {
    ...first,
    run: (next: string) => talus.run(next.split(" "), {}, { directory }),
    read: (name: string) => readFileSync(join(directory, name), "utf8"),
    backups: (folder = ".") => readdirSync(join(directory, folder)).filter((name) => name.endsWith(".bak")),
  };
}

const apalache = "apalache check --inv=OpensAtTop --length=4";
const broken = lift.replace("(floor < 2", "(floor < 2) (");
const passes = "reports no error here, because it reads only the translation";

test.each([
  ["tlc Lift", inDoubt, 12, "the translation is checked"],
  ["tlc Lift", stale, 12, `TLC ${passes}`],
  ["tlc -simulate num=20 -seed 1 Lift", stale, 12, `TLC ${passes}`],
  ["tlc Lift", withoutChecksums(stale), 12, `TLC ${passes}`],
  ["tlc Lift", broken, 150, `TLC ${passes}`],
  ["tlc Lift", lift.replace("(floor < 2", "(floor <= 1"), 0, "the stale translation is checked"],
  ["tlc --trust-translation Lift", stale, 0, "the stale translation is checked"],
  ["tlc --trust-translation Lift", broken, 0, "W211"],
  [`${apalache} Lift.tla`, stale, 12, `Apalache ${passes}`],
  [`${apalache} Lift.tla`, broken, 255, `Apalache ${passes}`],
  [`${apalache} --trust-translation Lift.tla`, stale, 0, "the stale translation is checked"],
])("talus %s checks the translation, and then a changed algorithm (row %#)", async (line, text, code, warning) => {
  const run = await start(line, project(text));
  expect([run.code, run.stdout.replace(/\s+/g, " ")]).toEqual([code, expect.stringContaining(warning)]);
});

test.each(["tlc Lift", `${apalache} Lift.tla`])("W207 of talus %s names the text that fails", async (line) => {
  const { stdout } = await start(line, project(stale));
  expect(stdout.replace(/\s+/g, " ").match(/(?<=translated; the )\w+ \w+/g)).toEqual(["current algorithm"]);
});

test("talus tlc accepts a translation that an edit or an option explains", async () => {
  const wrong = translated(stale);
  const edited = wrong.replace("IF floor < 1", "IF floor < 2");
  const counter = "---- MODULE Lift ----\n(* --algorithm c { variable x = 0; { A: x := 1 } } *)\n====";
  const fair = {
    "Lift.tla": translated(counter, { fairness: "weak" }),
    "Lift.cfg": "SPECIFICATION Spec PROPERTY Termination",
  };
  const codes = [project(wrong), project(edited), fair].map(async (files) => (await start("tlc Lift", files)).code);
  expect(await Promise.all(codes)).toEqual([12, 0, 0]);
});

test("talus test needs both texts, unless one is selected", async () => {
  const { code, run } = await start("test", project(inDoubt));
  expect(code).toBe(21);
  const selected = await run("test --pluscal algorithm");
  expect([selected.code, selected.stdout + selected.stderr]).toEqual([0, expect.stringContaining("W216")]);
});

test("jobs cover both texts", async () => {
  const { run } = await start("split Lift.tla jobs --engine explore --parts 1", project(inDoubt));
  await run("run-job jobs/job-1.json");
  expect((await run("merge jobs")).code).toBe(20);
  await run("run-job jobs/job-2.json");
  expect((await run("merge jobs")).code).toBe(12);
});

test("translate keeps a backup of an edit, and never replaces a backup", async () => {
  const { code, run, read } = await start("translate Lift.tla", { ...project(inDoubt), "Lift.tla.bak": "mine" });
  expect([code, read("Lift.tla")]).toEqual([64, inDoubt]);
  expect((await run("translate Lift.tla --force")).stderr).toContain("kept the previous Lift.tla as Lift.tla.2.bak");
  expect([read("Lift.tla.bak"), read("Lift.tla.2.bak")]).toEqual(["mine", inDoubt]);
  expect(read("Lift.tla")).toContain("IF floor < 2");
});

test.each([
  ["translate Lift.tla", project(stale), []],
  ["tlc -cp tla2tools.jar pcal.trans -nocfg Lift", project(inDoubt), ["Lift.tla.bak"]],
  ["init Lift.tla --force", project(lift), ["Lift.cfg.bak"]],
  ["split Lift.tla . --engine explore", { ...project(lift), "run.json": "{}" }, ["run.json.bak"]],
])("talus %s backs up only what may be the user's", async (line, files, expected) => {
  const { code, backups } = await start(line, files);
  expect([code, backups()]).toEqual([0, expected]);
});

test("a generated module is backed up once it has been edited", async () => {
  const { run, read, backups, directory } = await start("explore Lift.tla --workers 1 --out out", project(stale));
  const edited = read("out/Lift_Trace1.tla").replace("====", "Mine == 1\n====");
  writeFileSync(join(directory, "out/Lift_Trace1.tla"), edited);
  await run("explore Lift.tla --workers 1 --out out --inv floor=0");
  expect([backups("out"), read("out/Lift_Trace1.tla.bak")]).toEqual([["Lift_Trace1.tla.bak"], edited]);
});
