// The hint for a spec without a configuration names only what works.
import { expect, test } from "vitest";
import { module, talus } from "../../apps/cli/talus.ts";
import { temporaryFolder } from "../../temporary-folder.ts";

const spec = module("Spec", "CONSTANT N", "VARIABLE x", "Init == x = N", "Next == UNCHANGED x");
const small = { "Small.cfg": "CONSTANT N = 1 INIT Init NEXT Next" };
const modelIn = (folder: string) => ({
  [`${folder}Spec.tla`]: spec,
  [`${folder}MC.tla`]: module("MC", "EXTENDS Spec", "const_1 == 3"),
  [`${folder}MC.cfg`]: "CONSTANT N <- const_1 INIT Init NEXT Next",
});
const toolbox = modelIn("Spec.toolbox/Model_1/");

test.each([
  [modelIn(""), "check a model of the spec: talus check MC.tla"],
  [toolbox, "check a model of the spec: talus check Spec.toolbox/Model_1/MC.tla"],
  [
    { ...toolbox, "Spec.toolbox/Spec___Model_1.launch": "" },
    "give one with --config: Spec.toolbox/Spec___Model_1.launch",
  ],
  [{ ...small, ...modelIn("") }, "give one with --config: Small.cfg; or check a model of the spec: talus check MC.tla"],
  [modelIn("Spec.toolbox/Model_1_SnapShot_17/"), "talus init Spec.tla writes one"],
  [{ "Other.tla": module("Other", "(* unlike Spec *)"), "Other.cfg": "" }, "talus init Spec.tla writes one"],
  [
    {
      ...modelIn(""),
      "Base.tla": module("Base", "EXTENDS Spec"),
      "MC.tla": module("MC", "EXTENDS Base", "const_1 == 3"),
    },
    "check a model of the spec: talus check MC.tla",
  ],
])("row %#", async (files, hint) => {
  const directory = temporaryFolder({ "Spec.tla": spec, ...files });
  const run = (line: string) => talus.run(line.split(" "), {}, { directory });
  expect(/hint: (.*)/.exec((await run("check Spec.tla")).stderr)?.[1]).toBe(hint);
  for (const [command] of hint.matchAll(/(?<=talus )check \S+/g)) expect((await run(command)).code).toBe(0);
});
