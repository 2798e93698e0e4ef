// The HTML page of `talus induct`, in Chromium.
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { expect, test } from "vitest";
import { module, talus } from "../cli/talus.ts";
import { hasBrowser, open } from "./browser.ts";

/** Copy preserves Y only with the help of X. Pass does not preserve Z, and Jump does not preserve X. */
const spec = module(
  "Chain",
  "EXTENDS Naturals",
  "VARIABLES x, y, z",
  "Init == x = 0 /\\ y = 0 /\\ z = 0",
  "Copy == y' = x /\\ UNCHANGED <<x, z>>",
  "Pass == z' = y + 1 /\\ UNCHANGED <<x, y>>",
  "Jump == x = 1 /\\ x' = 2 /\\ UNCHANGED <<y, z>>",
  "Next == Copy \\/ Pass \\/ Jump",
  "TypeOK == x \\in 0..3 /\\ y \\in 0..3 /\\ z \\in 0..4",
  "X == x < 2",
  "Y == y < 2",
  "Z == z < 2",
);

test.runIf(hasBrowser)("the table of a proof shows supports, and opens the counterexample of a cell", async () => {
  const { directory } = await talus.run(["induct", "Chain.tla", "--inv", "TypeOK,X,Y,Z", "--html"], {
    "Chain.tla": spec,
  });
  const { page, complaints } = await open(pathToFileURL(join(directory, "Chain_Induction.html")).href);
  expect(await page.locator("th[scope=col]").allInnerTexts()).toEqual(["Init", "Copy", "Pass", "Jump"]);
  await page.getByLabel("Copy => Y': proved").click();
  expect(await page.locator(".supports th").allInnerTexts()).toEqual(["X"]);
  for (const [action, lemma] of [
    ["Pass", "Z"],
    ["Jump", "X"],
  ]) {
    await page.getByLabel(`${action} => ${lemma}': fails`).click();
    expect(await page.textContent("[aria-current=step]")).toContain(action);
    await page.click("text=Back to the table");
  }
  expect(complaints).toEqual([]);
});
