// `prove` on specs whose finite domains contain unreachable states that cannot be evaluated.
import { expect, test } from "vitest";
import { provingOf } from "./prove-text.ts";

/** Returns the verdict of `prove`, with the reason if it is unknown, and the certificate's conjuncts about `p`. */
async function check(
  definitions: readonly string[],
  next: string,
): Promise<{ readonly verdict: string; readonly lines: readonly string[] }> {
  const spec = [
    "---- MODULE Spec ----",
    "EXTENDS Integers",
    "VARIABLE p",
    ...definitions,
    `Next == ${next}`,
    "====",
    "",
  ];
  const {
    details: { certificate },
    verdict,
  } = await provingOf(spec.join("\n"), "INIT Init\nNEXT Next\nINVARIANT Inv\n").prove();
  const text = certificate?.text.split("Shape ==")[1] ?? "";
  return {
    verdict: verdict.kind === "unknown" ? `unknown: ${verdict.detail}` : verdict.kind,
    lines: [...text.matchAll(/\/\\ (.*)/g)].map(([, line]) => line).filter((line) => line.startsWith("p")),
  };
}

// p is a linked list; mixing the values of two reachable states gives a cycle
const linkedList = [
  "Init == p = <<2, 3, 0>>",
  "RECURSIVE End(_)",
  "End(n) == IF p[n] = 0 THEN n ELSE End(p[n])",
  "Inv == End(2) \\in {1, 3}",
];

test("a recursion that ends in all reachable states does not prevent a proof", async () => {
  const { verdict, lines } = await check(linkedList, "p' = IF p[1] = 2 THEN <<0, 1, 2>> ELSE <<2, 3, 0>>");
  expect(verdict).toBe("proved");
  expect(lines).toEqual(expect.arrayContaining(["p[1] = 2 => p[2] = 3", "p[2] = 3 => p[3] = 0"]));
});

test("a recursion that does not end in a reachable state gives unknown", async () => {
  const { verdict } = await check(linkedList, "p' = IF p[1] = 2 THEN <<2, 1, 0>> ELSE <<2, 3, 0>>");
  expect(verdict).toBe(
    "unknown: recursive operators may be nested more than 8 levels deep (talus explore goes deeper)",
  );
});

test("CHOOSE from a set of sets, whose elements the encoding merges, does not prevent a proof", async () => {
  // a piece of a puzzle moves to the right
  const move = [
    "Init == p = {{<<r, c>> : c \\in 1..2} : r \\in 1..3}",
    "At(place) == CHOOSE piece \\in p : place \\in piece",
    "Moved(piece) == {<<x[1], x[2] + 1>> : x \\in piece}",
    "Move(place) == place \\in UNION p /\\ place[2] < 4 /\\ p' = (p \\ {At(place)}) \\union {Moved(At(place))}",
    "Inv == \\A piece \\in p : \\E place \\in piece : place[2] % 2 = 0",
  ];
  const { verdict } = await check(move, "p' = p \\/ \\E r \\in 1..3, c \\in 1..4 : Move(<<r, c>>)");
  expect(verdict).toBe("proved");
});

test("a complete search is the answer if no certificate can be written", async () => {
  // p[3] is 0 or "a", which TLC cannot compare, so no certificate can state the type of p
  const verdict = async (limit: number): Promise<string> => {
    const claim = ["Init == p = <<0, 0, 0>>", `Inv == p[1] < ${limit}`];
    const next = 'p\' = IF p[2] = 0 THEN <<p[1] + 1, 1, "a">> ELSE <<p[1] - 1, 0, 0>>';
    return (await check(claim, next)).verdict;
  };
  expect(await verdict(2)).toBe("holds");
  expect(await verdict(1)).toBe("violated");
});

test("a second attempt keeps the result of a complete search", async () => {
  const tagged = ["Init == p = <<2, 3, 0, 0>>", ...linkedList.slice(1)]; // TLC cannot compare 0 with "a"
  const { verdict } = await check(tagged, 'p\' = IF p[1] = 2 THEN <<0, 1, 2, "a">> ELSE <<2, 3, 0, 0>>');
  expect(verdict).toBe("holds");
});
