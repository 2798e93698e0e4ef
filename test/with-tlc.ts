import { readFileSync, writeFileSync } from "node:fs";
import { expect, test } from "vitest";
import { tlcJar } from "../bench/tlc-jar.ts";
import { installed } from "./installed.ts";

export const hasTlc = installed(tlcJar !== undefined, "Java, and the path of tla2tools.jar in TLA2TOOLS_JAR");

/** Inputs and answers must be plain JSON. */
interface Comparison<Input, Answer> {
  /** A file with one input and TLC's answer per line. */
  readonly recording: URL;
  readonly inputs: () => readonly Input[] | Promise<readonly Input[]>;
  readonly askTlc: (input: Input, jar: string) => Answer | Promise<Answer>;
  readonly judge: (input: Input, answer: Answer) => void | Promise<void>;
}

/** Defines two tests: one on recorded answers, which always runs, and one on new inputs if TLC is there. With
 *  TALUS_TLC_ANSWERS=update, the second renews the recording. */
export function testWithTlc<Input, Answer>(name: string, comparison: Comparison<Input, Answer>): void {
  const { recording, inputs, askTlc, judge } = comparison;
  test.runIf(hasTlc)(`${name}: live`, { timeout: 3_600_000 }, async () => {
    let lines = "";
    for (const input of await inputs()) {
      const answer = await askTlc(input, tlcJar ?? "");
      await judge(input, answer);
      lines += `${JSON.stringify({ input, answer })}\n`;
    }
    if (process.env.TALUS_TLC_ANSWERS === "update") writeFileSync(recording, lines);
  });
  test(`${name}: recorded`, async () => {
    const lines = readFileSync(recording, "utf8").match(/.+/g) ?? [];
    expect(lines).not.toEqual([]);
    for (const { input, answer } of lines.map((line) => JSON.parse(line))) await judge(input, answer);
  });
}
