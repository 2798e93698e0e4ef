import { existsSync } from "node:fs";
import { expect, test } from "vitest";
import { areas } from "../../bench/assurance/trusted-code/areas.ts";

test("the mutation benchmark names only files that exist", () => {
  const paths = Object.values(areas).flat();
  expect(paths.filter((path) => !existsSync(new URL(`../../src/${path}`, import.meta.url)))).toEqual([]);
});
