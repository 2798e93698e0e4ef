// The results in specs/README.md are the recorded ones, which expect.test.ts checks.
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";

const read = (path: string): string => readFileSync(new URL(`../../specs/${path}`, import.meta.url), "utf8");

test("each of the five systems has its recorded violation", () => {
  const row = /specs\/([\w-]+)\/(\S+\.cfg)` \| `(\w+)` is violated after (\d+) steps/g;
  const rows = [...read("README.md").matchAll(row)];
  expect(rows).toHaveLength(5);
  for (const [, folder, config, property, steps] of rows)
    expect(JSON.parse(read(`${folder}/expect.json`))).toContainEqual(
      expect.objectContaining({ config, verdict: "violated", property, depth: Number(steps) }),
    );
});
