// Layout changes no answer. All forms of a random protocol agree in their verdicts, untaken actions and goals, and each
// claim for other sizes is compared with complete searches at those sizes.
import * as fc from "fast-check";
import { expect, test } from "vitest";
import type { Checked } from "../../../src/commands/answer/index.ts";
import { check, explore, prove } from "../../../src/index.ts";
import { isLong } from "../../long-checks.ts";
import { formNames, modelIn, type Protocol } from "./forms.ts";

const r = String.raw;
const allNodes = ["n1", "n2", "n3", "n4"];
const options = { workers: 1, crossCheck: false };

const protocols = fc.record<Protocol>({
  size: fc.constantFrom(2, 3),
  assumption: fc.constantFrom(
    "N > 0",
    "Node # {}",
    r`Second \in Node`,
    "Cardinality(Node) > 1",
    "Cardinality(Node) >= N",
    "Cardinality(Node) < 4",
    "N = Cardinality(Node)",
  ),
  start: fc.constantFrom("TRUE", "On = {}", "n # First", r`n \notin {First, Second}`, "Cardinality(On) < N - 1"),
  reset: fc.constantFrom("TRUE", "N = 0", "On = Node", "Cardinality(On) > 1"),
  invariant: fc.constantFrom(
    r`\A a, b \in On : a = b`,
    r`\E a, b \in Node \ On : a # b`,
    r`\E a \in Node : ~on[a]`,
    "Cardinality(On) <= N",
    "on[First] => ~on[Second]",
  ),
  goal: fc.constantFrom("On = Node", "on[First]", "Cardinality(On) = 2"),
});

/** The parts of a search's answer that no layout may change. Names lose the prefix of their instance. */
function summaryOf({ verdict, details, warnings }: Checked): object {
  if (verdict.kind === "violated") return { verdict: verdict.kind };
  return {
    verdict: verdict.kind,
    untaken: warnings.flatMap(({ code, message }) => (code === "W603" ? message.match(/Start|Stop|Reset/g) : [])),
    goals: details.goals?.map(({ kind, name, status }) => [kind === "action" ? name.split("!").at(-1) : kind, status]),
    witnesses: details.witnesses?.map(({ status }) => status),
  };
}

/** Returns a set of nodes for each size up to 4 that a proof claims. */
function claimedNodes({ verdict }: Checked): readonly (readonly string[])[] {
  const { sets = [], claim } = (verdict.kind === "proved" && verdict.anySize) || {};
  const { minSize = Infinity, contains = [] } = claim?.sets[0] ?? {};
  const nodes = [...new Set([...contains, ...allNodes])];
  return [1, 2, 3, 4].filter((size) => sets.length > 0 || size >= minSize).map((size) => nodes.slice(0, size));
}

/** Returns the contradictions among the forms of a protocol, and the number of claimed sizes that were searched. */
async function compareForms(protocol: Protocol): Promise<{ faults: readonly string[]; searches: number }> {
  const faults: string[] = [];
  let searches = 0;
  let expected: string | undefined;
  for (const form of formNames(protocol)) {
    const model = modelIn(form, protocol, allNodes.slice(0, protocol.size));
    const searched = await check(model, { ...options, engines: ["explore"], coverage: true, witnesses: ["Goal"] });
    const summary = JSON.stringify(summaryOf(searched));
    expected ??= summary;
    if (summary !== expected) faults.push(`${form}: ${summary}, but plain: ${expected}`);
    const proof = await prove(model, options);
    if (proof.verdict.kind !== (searched.verdict.kind === "violated" ? "violated" : "proved"))
      faults.push(`${form}: prove says ${proof.verdict.kind}`);
    for (const nodes of claimedNodes(proof)) {
      // only the plain form checks the ASSUME
      const { verdict } = await explore(modelIn("plain", protocol, nodes), options);
      if (verdict.kind !== "holds") faults.push(`${form}: {${nodes}} is claimed, but explore says ${verdict.kind}`);
      searches++;
    }
  }
  return { faults, searches };
}

const exclusive = { assumption: "N > 0", start: "On = {}", invariant: r`\A a, b \in On : a = b` };

// Columns: a family of protocols, its fixed parts, and whether some form must get a claim.
test.each<[string, Partial<Protocol>, boolean]>([
  ["any parts", {}, false],
  ["an error below its size", { ...exclusive, invariant: r`\E a \in Node : ~on[a]` }, false],
  ["an error above its size", { assumption: "N > 0", start: "TRUE", invariant: "Cardinality(On) <= N" }, false],
  ["a constant that is tied to its size", { ...exclusive, assumption: "N = Cardinality(Node)" }, false],
  ["named nodes and a dead action", { ...exclusive, invariant: "on[First] => ~on[Second]", reset: "N = 0" }, true],
])("layout changes no answer for a protocol with %s", { timeout: 3_600_000 }, async (_, parts, isClaimed) => {
  const family = protocols.map((protocol) => ({ ...protocol, ...parts }));
  await fc.assert(
    fc.property(family, async (protocol) => {
      const { faults, searches } = await compareForms(protocol);
      expect(faults).toEqual([]);
      if (isClaimed) expect(searches).toBeGreaterThan(0);
    }),
    { numRuns: isLong ? 40 : 1, endOnFailure: true },
  );
});
