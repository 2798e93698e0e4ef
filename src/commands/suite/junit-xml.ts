import { version } from "../report/index.ts";
import type { Suite, Tested } from "./suite.ts";
import { failingRun } from "./suite-text.ts";
import { escapeXml } from "../../base/escape.ts";
import { fileOf } from "./expectation.ts";

/** Renders the suite as JUnit XML: a test suite for each folder, and a test case for each model. */
export function junitXml({ models }: Suite): string {
  const counts = (list: readonly Tested[]): string => {
    const countOf = (status: Tested["status"]): number => list.filter((model) => model.status === status).length;
    const seconds = list.reduce((sum, model) => sum + model.seconds, 0).toFixed(3);
    const results = `failures="${countOf("failed")}" errors="${countOf("unknown")}" skipped="${countOf("skipped")}"`;
    return `tests="${list.length}" ${results} time="${seconds}"`;
  };
  const suites = [...Map.groupBy(models, folderName)].flatMap(([folder, inFolder]) => [
    `  <testsuite name="${escapeXml(folder)}" ${counts(inFolder)}>`,
    ...inFolder.map(testCase),
    "  </testsuite>",
  ]);
  return [
    '<?xml version="1.0" encoding="UTF-8"?>',
    `<testsuites name="talus ${version}" ${counts(models)}>`,
    ...suites,
    "</testsuites>",
    "",
  ].join("\n");
}

/** Returns the folder of a model's configuration; "." for the working directory. */
const folderName = ({ config }: Tested): string => config.replace(/\/?[^/]*$/, "") || ".";

function testCase(model: Tested): string {
  const { config, status, found, differences, seconds } = model;
  const name = config.replace(/^.*\//, "");
  const identity = `classname="${escapeXml(folderName(model))}" name="${escapeXml(name)}" file="${escapeXml(fileOf(config))}"`;
  const head = `    <testcase ${identity} time="${seconds.toFixed(3)}"`;
  const messages = differences.map(({ message }) => message);
  const body = escapeXml([...messages, failingRun(model).found.text].filter((text) => text !== "").join("\n"));
  switch (status) {
    case "passed":
      return `${head}/>`;
    case "skipped":
      return `${head}><skipped message="${escapeXml(found.headline)}"/></testcase>`;
    case "failed":
      return `${head}><failure message="${escapeXml(messages[0] ?? "")}">${body}</failure></testcase>`;
    case "unknown":
      return `${head}><error message="${escapeXml(messages[0] ?? "")}">${body}</error></testcase>`;
  }
}
