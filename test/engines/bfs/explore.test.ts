import { expect, test } from "vitest";
import { explore } from "../../../src/engines/bfs/explore.ts";
import type { ExploreOptions } from "../../../src/engines/bfs/explore-options.ts";
import { silentReporter } from "../../../src/semantics/verdict/report.ts";
import { problemOf } from "../../fuzz/problem-of.ts";
import { cases, moduleText } from "./cases.ts";
import { told } from "./told.ts";
import { plainOptions } from "./plain-options.ts";

const options: ExploreOptions = plainOptions;

test.each(cases)("$name", async (c) => {
  const report = await explore(problemOf(moduleText(c), c.config), options, silentReporter);
  expect(told(report)).toBe(c.expected);
});
