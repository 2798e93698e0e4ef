// Every case that `npm run bench` measures. To add some, write a table like the others here and name it below; each run
// is a process of its own.
import type { BenchCase } from "../case.ts";
import { checkCases } from "./check.ts";
import { editorCases } from "./editor.ts";
import { exploreCases } from "./explore.ts";
import { proveCases } from "./prove.ts";
import { raftCases } from "./raft.ts";
import { satCases } from "./sat.ts";
import { symbolicCases } from "./symbolic.ts";

export const cases: readonly BenchCase[] = [
  ...checkCases,
  ...symbolicCases,
  ...editorCases,
  ...exploreCases,
  ...proveCases,
  ...raftCases,
  ...satCases,
];
