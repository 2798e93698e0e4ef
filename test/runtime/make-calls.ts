// A program for `call-state.test.ts`: makes the library calls on its standard input, and prints their results.
import { readFileSync } from "node:fs";
import { check, dfs, diskHost, explore, memoryHost, prove, readModel, simulate, toJson } from "../../src/index.ts";
import type { Answer } from "../../src/index.ts";
import { workwatch } from "../../src/runtime/index.ts";

const commands = { check, dfs, explore, prove, simulate };

export interface Call {
  readonly command: keyof typeof commands;
  readonly options: object;
  readonly files: Readonly<Record<string, string>>;
}

const isTimed = (key: string): boolean => /^(?!work).*(Seconds?|Megabytes)$/.test(key);

async function makeCalls(calls: readonly Call[]): Promise<void> {
  const made: { answer: Answer; exactWork: number }[] = [];
  for (const { command, options, files } of calls) {
    const model = await readModel({ spec: "M.tla" }, memoryHost(files, diskHost()));
    const worked = workwatch();
    made.push({ answer: await commands[command](model, options), exactWork: worked() });
  }
  // the answers are printed last, since later calls must not change them either
  const results = made.map(({ answer, exactWork }) => ({ ...toJson(answer), exactWork }));
  process.stdout.write(JSON.stringify(results, (key, value) => (isTimed(key) ? undefined : value)));
}

void makeCalls(JSON.parse(readFileSync(0, "utf8")));
