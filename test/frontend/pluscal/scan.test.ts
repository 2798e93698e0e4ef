import { expect, test } from "vitest";
import { scan } from "../../../src/frontend/pluscal/scan.ts";

test("a comment may have any character", () => {
  const text = "x (* \u{1d538} \ud800 \u{1f600}*) y *) z";
  expect(scan(text, "", 0).map((token) => token.text)).toEqual(["x", "y"]);
});
