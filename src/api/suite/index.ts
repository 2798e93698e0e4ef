// suite: all models of a repository, checked against what is expected of them. Input: folders with configurations and
// `talus.json`. Output: a `Suite`, and its forms for people, programs and CI. A model that passes and checks less than it
// did is a failure. Start reading at `test-models.ts`, then `differences.ts`.
export { filesBelow, kindOf } from "./find-files.ts";
export { githubAnnotations, markdownSummary } from "./github.ts";
export { junitXml } from "./junit-xml.ts";
export { isRecordable, type RecordedFile, recordedFiles } from "./record.ts";
export { allWarnings, type Suite, type Tested } from "./suite.ts";
export { exitCodeOfSuite, suiteJson } from "./suite-json.ts";
export { suiteText } from "./suite-text.ts";
export { testModels, type TestOptions } from "./test-models.ts";
