import { readdirSync, readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";
import { findAlgorithm, linesOf, translate } from "../../../src/frontend/pluscal/index.ts";

const folder = fileURLToPath(new URL("samples/", import.meta.url));

/** Strips comments and white space. */
const tokens = (text: string): string => text.replace(/\(\*.*?\*\)/g, "").replace(/\s+/g, "");

// The translations and checksums in these files were written by the translator of TLA+ (pcal.trans 1.12).
test.each(readdirSync(folder))("%s has the same translation and checksum as with pcal.trans", (name) => {
  const text = readFileSync(`${folder}${name}`, "utf8").replace(/\r\n/g, "\n");
  const found = findAlgorithm(text);
  if (found?.translation?.body == null) throw new Error("each sample has a translation");
  const { head, body } = found.translation;
  const { translation, diagnostics } = translate(text, name, found, { standard: true });
  // the recursive Factorial of Calls.tla ends in a tail call
  expect([...diagnostics, ...(translation?.traps ?? [])].map(({ code }) => code)).toEqual(
    name === "Calls.tla" ? ["W141"] : [],
  );
  if (translation === null) throw new Error("a translation without errors");
  const written = [...translation.report, ...linesOf(translation.definitions)].join("\n");
  expect(tokens(written)).toBe(tokens(text.slice(body.start, body.end)));
  expect(head.text).toContain(`chksum(pcal) = "${translation.checksums()[0]}"`);
});
