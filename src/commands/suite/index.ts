// `talus test`: checks every model of a repository against its recorded expectation. Input: folders with configurations
// and `talus.json`. Output: a `Suite`, rendered as text, JSON, JUnit XML or GitHub annotations. A model without an
// error still fails if it checks less than before. Start reading at `test-models.ts`, then `differences.ts`.
export { suiteFiles } from "./find-cases.ts";
export { githubAnnotations, markdownSummary } from "./github.ts";
export { junitXml } from "./junit-xml.ts";
export { recordedFiles } from "./record.ts";
export { allWarnings, type Suite, type Tested } from "./suite.ts";
export { exitCodeOfSuite, suiteJson } from "./suite-json.ts";
export { suiteText } from "./suite-text.ts";
export { testModels, type TestOptions } from "./test-models.ts";
export { afterUpdate } from "./without-deadlock.ts";
