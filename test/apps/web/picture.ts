import { readFileSync, writeFileSync } from "node:fs";
import pixelmatch from "pixelmatch";
import { PNG } from "pngjs";
import { expect } from "vitest";

/** Share of pixels that may differ: fonts are not the same everywhere. */
const tolerance = 0.03;

/** A picture is divided into this many rows and columns of regions, whose "ink" is compared: the number of pixels at
 *  the edges of letters and lines. */
const grid = 3;

/** The difference in the green channel, out of 255, above which neighbouring pixels form an edge. */
const minContrast = 48;

/** Compares a screenshot with `pictures/NAME.png`, which must exist. `TALUS_PICTURES=update` writes it first. */
export function expectPicture(
  screenshot: Buffer,
  name: string,
  update = process.env.TALUS_PICTURES === "update",
): void {
  const path = new URL(`pictures/${name}.png`, import.meta.url);
  if (update) writeFileSync(path, screenshot);
  const [stored, taken] = [readFileSync(path), screenshot].map((bytes) => PNG.sync.read(bytes));
  const pixels = stored.width * stored.height;
  expect([taken.width, taken.height]).toEqual([stored.width, stored.height]);
  // All the text of a page covers fewer pixels than the tolerance, so each region must also keep its ink.
  const [before, now] = [stored, taken].map(inkByRegion);
  const filled = [...before.keys()].filter((region) => before[region] > pixels / 1000);
  expect(filled, "regions with ink in the stored picture").not.toEqual([]);
  expect(
    filled.filter((region) => now[region] < before[region] / 2),
    "regions that lost their ink",
  ).toEqual([]);
  const different = pixelmatch(stored.data, taken.data, undefined, stored.width, stored.height, { threshold: 0.3 });
  expect(different / pixels).toBeLessThan(tolerance);
}

/** Counts the pixels that contrast with their left neighbour. */
function inkByRegion({ width, height, data }: Pick<PNG, "width" | "height" | "data">): readonly number[] {
  const ink = new Array<number>(grid * grid).fill(0);
  for (let y = 0; y < height; y++)
    for (let x = 1; x < width; x++) {
      const green = 4 * (y * width + x) + 1; // a pixel has four bytes: red, green, blue, alpha
      const region = grid * Math.floor((grid * y) / height) + Math.floor((grid * x) / width);
      if (Math.abs(data[green] - data[green - 4]) > minContrast) ink[region]++;
    }
  return ink;
}
