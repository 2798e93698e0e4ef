// The screenshot comparison itself must fail when a part of the page is not drawn.
import { readFileSync } from "node:fs";
import { PNG } from "pngjs";
import { expect, test } from "vitest";
import { expectPicture } from "./picture.ts";

const stored = readFileSync(new URL("pictures/trace.png", import.meta.url));

test.each<[region: string, leftPixel: number, rightPixel: number]>([
  ["the whole page", 0, 1280],
  ["the list of steps", 0, 290],
  ["the middle", 290, 880],
  ["the right side", 880, 1280],
])("a screenshot fails when %s is blank", (_, left, right) => {
  const image = PNG.sync.read(stored);
  // paints these columns white; a pixel has four bytes
  for (let y = 0; y < image.height; y++)
    image.data.fill(255, 4 * (y * image.width + left), 4 * (y * image.width + right));
  expect(() => expectPicture(PNG.sync.write(image), "trace", false)).toThrow("lost their ink");
});

test("a screenshot fails when its stored picture is missing", () => {
  expect(() => expectPicture(stored, "missing", false)).toThrow("ENOENT");
});
