import { existsSync } from "node:fs";
import { resolve } from "node:path";
import type { Case } from "./case.ts";

/** Returns the case, marked as excluded if the checkout lacks its spec or its configuration. Otherwise the error about
 *  the missing file would count as Talus's verdict. */
export function withFiles(testCase: Case): Case {
  const config = testCase.options.indexOf("--config");
  const needed = config < 0 ? [testCase.spec] : [testCase.spec, testCase.options[config + 1]];
  const missing =
    testCase.excluded === null ? needed.find((path) => !existsSync(resolve(testCase.directory, path))) : undefined;
  return missing === undefined ? testCase : { ...testCase, excluded: `there is no file ${missing}` };
}
