// Reading models from the launch files of the TLA+ Toolbox.
import { expect, test } from "vitest";
import { bundleHost, bundleOf } from "../../../src/commands/jobs/bundle.ts";
import { explore, filesOf, prove, readModel } from "../../../src/index.ts";
import { modelOf, type Project, run } from "./project.ts";

type Settings = Readonly<Record<string, string | readonly string[]>>;

const config = "M.toolbox/M___Model 1.launch";
/** The Toolbox's format is `name;parameters;value;isModelValue;isSymmetric`, with a colon after each parameter. */
const constants = ["Job;;{j1, j2, j3};1;0", "Max;;1 + 2;0;0", "Fits;S:n:;Cardinality(S) <= n;0;0", "None;;None;1;0"];
const modules: Project = {
  "M.tla": [
    "EXTENDS Naturals, FiniteSets",
    "CONSTANTS Job, Max, Fits(_, _), None",
    "VARIABLE done",
    "P == INSTANCE Pool",
    "Init == done = {}",
    "Next == P!Add /\\ Fits(done', Max)",
    "Spec == Init /\\ [][Next]_done /\\ WF_done(Next)",
    "TypeOK == None \\notin done",
    "Few == Cardinality(done) < 3",
  ],
  "Pool.tla": [
    "CONSTANT Job",
    "VARIABLE done",
    "Ready == Job",
    "S ++ T == S \\cup T",
    "With(S, j) == S ++ {j}",
    "Add == \\E j \\in Ready : done' = With(done, j)",
  ],
};

/** Returns the modules with a launch file, in which `settings` override those of a valid default model. */
function project(settings: Settings): Project {
  const value = (text: string): string => `value="${text.replace(/[&<>"\r\n]/g, (c) => `&#${c.charCodeAt(0)};`)}"`;
  const all: Settings = {
    modelBehaviorSpecType: "1",
    modelBehaviorSpec: "Spec",
    modelParameterConstants: constants,
    ...settings,
  };
  const typeOf = (text: string): string =>
    /^\d+$/.test(text) ? "int" : /^(true|false)$/.test(text) ? "boolean" : "string";
  const lines = Object.entries(all).map(([key, setting]) =>
    typeof setting === "string"
      ? `<${typeOf(setting)}Attribute key="${key}" ${value(setting)}/>`
      : `<listAttribute key="${key}">${setting.map((entry) => `<listEntry ${value(entry)}/>`).join("")}</listAttribute>`,
  );
  const head = '<?xml version="1.0"?>\n<launchConfiguration type="org.lamport.tla.toolbox.tool.tlc.modelCheck">';
  return { ...modules, [config]: [head, ...lines, "</launchConfiguration>"].join("\n") };
}

/** Init and Next instead of a formula. This Next cannot stutter, so it deadlocks when all jobs are done. */
const stuck = { modelBehaviorSpecType: "2", modelBehaviorInit: "Init", modelBehaviorNext: "Next /\\ done' # done" };

// An invariant or property starts with 1 if it is enabled, and with 0 if not. The summary is the exit code (10: false
// ASSUME, 11: deadlock, 12: invariant, 13: property, 151: wrong configuration), then the codes of the diagnostics.
test.each<[settings: Settings, summary: string]>([
  [{ modelCorrectnessInvariants: ["1TypeOK", "0Few"] }, "0"],
  [{ modelCorrectnessInvariants: ["1TypeOK", "1Few"] }, "12"],
  [{ modelCorrectnessInvariants: ["1/\\ TRUE \\/ TypeOK\r\n/\\ j2 \\notin done"] }, "12"],
  [{ modelCorrectnessProperties: ["1<>(done = Job)"] }, "0"],
  [{ modelCorrectnessProperties: ["1<>[]Few"] }, "13"],
  [stuck, "11"],
  [{ ...stuck, modelCorrectnessCheckDeadlock: "false" }, "0"],
  [{ modelBehaviorSpecType: "0", modelCorrectnessInvariants: ["1Few"] }, "0 W601"],
  [{ modelExpressionEval: "1 \\div 0" }, "10 E515"],
  [{ TLCCmdLineParameters: "-continue", mcMode: "false" }, "0 W350 W350"],
  [{ modelParameterConstants: constants.with(1, "Max;;;0;0") }, "151 E390"],
  [{ modelCorrectnessInvariants: ["Few"] }, "151 E350"],
])("the result of %j", async (settings, expected) => {
  expect((await run(project(settings), { config })).summary).toBe(expected);
});

// Without restrictions, the states are the 8 subsets of three jobs. Under symmetry, only their 4 sizes differ.
test.each<[settings: Settings, distinctStates: number]>([
  [{}, 8],
  [{ modelBehaviorSpecType: "", modelBehaviorSpec: "done = Job /\\ [][Next]_done" }, 1],
  [{ modelParameterConstants: constants.with(0, "Job;;{j1, j2, j3};1;1") }, 4],
  [{ modelParameterContraint: "Few" }, 7],
  [{ modelParameterActionConstraint: "j1 \\notin done'" }, 4],
  [{ view: "done" }, 8],
  [{ modelParameterDefinitions: ["P!With;S:j:;{j};0;0"] }, 4],
  [{ modelParameterDefinitions: ["Cardinality;S:;IF S = Job THEN 9 ELSE 0;0;0"] }, 7],
  [{ modelParameterDefinitions: ["P!++;S:T:;T;0;0"] }, 4],
  [{ modelParameterModelValues: "{}" }, 8],
  [{ modelParameterConstants: constants.with(0, "Job;;{J_1, J_2};1;0") }, 4],
  [{ modelParameterDefinitions: ["Init;;done = Job;0;0"] }, 1],
  [
    {
      modelParameterModelValues: "{extra}",
      modelParameterNewDefinitions: "One == {extra}",
      modelParameterDefinitions: ["P!Ready;;One;0;0"],
    },
    2,
  ],
])("states of %j", async (settings, distinct) => {
  const answer = await explore(await modelOf(project(settings), { config }), { workers: 1 });
  expect(answer).toMatchObject({ verdict: { kind: "holds" }, details: { search: { distinct } } });
});

test("the model's view is completed, unless it is trusted", async () => {
  const model = await modelOf(project({ view: "Cardinality(done)" }), { config });
  const counts = [];
  for (const trustView of [true, false]) counts.push((await explore(model, { workers: 1, trustView })).stats.distinct);
  expect(counts).toEqual([4, 8]);
});

test.each(["", "<launchConfiguration>\n<a></b>", '<launchConfiguration type="java"/>'])(
  "%j is rejected",
  async (text) => {
    expect((await run({ ...modules, [config]: text }, { config })).summary).toBe("151 E350");
  },
);

test("a job reads the model, and its written certificate needs no launch file", async () => {
  const model = await modelOf(project({ modelCorrectnessInvariants: ["1done \\subseteq Job"] }), { config });
  const job = bundleHost(bundleOf(model));
  expect([(await readModel(model.request, job.host)).config, job.missing()]).toEqual([model.config, null]);
  const files = filesOf(await prove(model, { workers: 1 }), new Date(0), new Date(0));
  const written = Object.fromEntries(files.map(({ name, text }) => [name, text]));
  expect((await run({ ...modules, ...written }, { spec: files[0].name })).summary).toBe("0");
});

test("a run without a configuration names the Toolbox models", async () => {
  const { warnings } = await explore(await modelOf(project({})));
  expect(warnings.find(({ code }) => code === "N701")?.hint).toContain(config);
});
