import * as fc from "fast-check";
import { expect, test } from "vitest";
import { disagreement, inputs } from "./agreement.ts";
import { expressionArbitrary } from "./expression-arbitrary.ts";
import { mostlyDecided } from "./mostly-decided.ts";
import { isLong } from "../long-checks.ts";

const runs = isLong ? 5000 : 150;

test("random expressions mean the same to both evaluators", async () => {
  await mostlyDecided(
    expressionArbitrary().filter((text) => text.length < 160),
    runs,
    async (text) => {
      // every combination of inputs is a solver query
      fc.pre(new Set(text.split(/\W+/).filter((word) => word in inputs)).size <= 5);
      const found = await disagreement(text);
      if (found !== "unsupported") expect(found, text).toBe(null);
      return found !== "unsupported";
    },
  );
}, 1_200_000);
