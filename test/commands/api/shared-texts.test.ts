// A page or a job has no data file and no Java code that the user did not ask for.
import { expect, test } from "vitest";
import { traceHandlers } from "../../../src/apps/web/trace-answers.ts";
import { bundleHost, bundleOf, packedFiles } from "../../../src/commands/jobs/bundle.ts";
import { pagesOf } from "../../../src/commands/report/page-files.ts";
import type { TracePage } from "../../../src/commands/report/index.ts";
import { readModel } from "../../../src/frontend/model/read-model.ts";
import { explore, memoryHost } from "../../../src/index.ts";
import { module } from "../../apps/cli/talus.ts";

const files = {
  "M.tla": module(
    "M",
    'EXTENDS Naturals, Json, CSV\nDeploy == JsonDeserialize("deploy.json")\nHash(n) == 0',
    "VARIABLE up\nInit == up = Deploy.replicas\nNext == up' = up - 1\nQuorum == 2 * up > Deploy.replicas",
  ),
  "M.cfg": "INIT Init NEXT Next INVARIANT Quorum",
  "deploy.json": '{"replicas": 3, "password": "canary-data"}',
  "M.java": 'class M { static String KEY = "canary-code"; }',
};
const request = { spec: "M.tla" };

async function pageOf(embedsData: boolean): Promise<TracePage> {
  return pagesOf(await explore(readModel({ ...request, embedsData }, memoryHost(files)), { workers: 1 }))[0];
}

async function evaluate(page: TracePage, expression: string): Promise<string> {
  expect(await traceHandlers.open(page)).toEqual([]);
  return (
    await traceHandlers.values({ expression, trace: { variables: ["up"], states: [{ values: [3], action: null }] } })
  )[0];
}

test("a page has only the modules and the configuration, and says which file it lacks", async () => {
  const page = await pageOf(false);
  expect(Object.keys(page.files).sort()).toEqual(["M.cfg", "M.tla"]);
  expect(JSON.stringify(page)).not.toContain("canary");
  expect(await evaluate(page, "up + 1")).toBe("4");
  expect(await evaluate(page, 'CSVRecords("deploy.json")')).toContain("--embed-data");
});

test("a page has the data files on request", async () => {
  const page = await pageOf(true);
  expect(Object.keys(page.files).sort()).toEqual(["M.cfg", "M.tla", "deploy.json"]);
  expect(await evaluate(page, "Deploy.replicas")).toBe("3");
});

test.each([
  ["M.java", files["M.java"], 0],
  ["M.java", 'import tlc2.value.*; class M { static Value Hash(Value n) { return of("canary-code"); } }', 1],
  ["M.class", "tlc2/value\x01\x00\x04Hash canary-code", 1],
  ["tlc2/overrides/O.java", 'package tlc2; @TLAPlusOperator(identifier = "Hash", module = "M") // canary-code', 1],
])("a job has the overrides of %s, without its code", (path, text, overrides) => {
  const model = readModel(request, memoryHost({ ...files, [path]: text }));
  const bundle = bundleOf(model);
  expect(bundle.text).not.toContain("canary-code");
  expect(packedFiles(model)).toEqual(["M.cfg", "M.tla", "deploy.json"]);
  const { diagnostics } = readModel(request, bundleHost(bundle).host);
  expect(diagnostics).toEqual(model.diagnostics);
  expect(diagnostics.filter(({ message }) => message.includes("Hash"))).toHaveLength(overrides);
});
