// Differential test of `keepGoing` and `witnesses` against a plain enumeration of a random graph.
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { engineNames } from "../../src/commands/answer/index.ts";
import { check, type CheckOptions } from "../../src/commands/api/check.ts";
import { isLong } from "../long-checks.ts";
import { modelOfLines } from "../soundness/model-of-lines.ts";
import { mostlyDecided } from "./mostly-decided.ts";

type Edge = readonly [from: number, to: number];

const node = fc.nat(5);
const edge = fc.tuple(node, node);
const inputs = fc.record({
  edges: fc.array(edge, { minLength: 4, maxLength: 10 }),
  forbidden: fc.uniqueArray(node, { minLength: 1, maxLength: 3 }),
  goals: fc.tuple(node, edge),
  outside: fc.option(node),
  cutStep: fc.option(edge),
  forbiddenStep: edge,
  method: fc.constantFrom<CheckOptions>(
    ...engineNames.map((name) => ({ engines: [name] })),
    { engines: ["explore"], workers: 3, eagerThreads: true },
    { engines: ["walks", "proof"], workers: 2 },
    { engines: ["bounded", "diagrams"], workers: 8 },
    { workers: 2 },
  ),
});

const step = ([from, to]: Edge): string => `(x = ${from} /\\ x' = ${to})`;

test("each check and each goal gets the answer of an enumeration", () =>
  mostlyDecided(
    inputs,
    isLong ? 1500 : 20,
    async ({ edges, forbidden, goals, outside, cutStep, forbiddenStep, method }) => {
      const isKept = ([from, to]: Edge): boolean => to !== outside && !(from === cutStep?.[0] && to === cutStep[1]);
      const reached = new Set(outside === 0 ? [] : [0]);
      for (const from of reached) for (const one of edges) if (one[0] === from && isKept(one)) reached.add(one[1]);
      const taken = edges.filter(([from]) => reached.has(from));
      // invariants are also checked on the states that a constraint cuts off
      const checked = new Set([0, ...taken.map(([, to]) => to)]);
      const fails = new Map<string, boolean>([
        ...forbidden.map((n) => [`Not${n}`, checked.has(n)] as const),
        ["Smooth", taken.some((one) => one[0] !== one[1] && step(one) === step(forbiddenStep))] as const,
        ["no deadlock", [...reached].some((n) => edges.every(([from]) => from !== n))] as const,
      ]);
      const isReachable = [reached.has(goals[0]), taken.some((one) => isKept(one) && step(one) === step(goals[1]))];
      const lines = [
        "VARIABLE x",
        "Init == x = 0",
        `Next == ${edges.map(step).join(" \\/ ")}`,
        ...forbidden.map((n) => `Not${n} == x # ${n}`),
        `Smooth == [][~${step(forbiddenStep)}]_x`,
        `Inside == x # ${outside ?? 9}`,
        `Allowed == ~${step(cutStep ?? [9, 9])}`,
      ];
      const constraints = `${outside === null ? "" : "CONSTRAINT Inside"} ${cutStep === null ? "" : "ACTION_CONSTRAINT Allowed"}`;
      const model = modelOfLines(
        lines,
        `INIT Init NEXT Next ${constraints} PROPERTY Smooth INVARIANTS ${forbidden.map((n) => `Not${n}`).join(" ")}`,
      );
      const options = { workers: 1, walks: 20, ...method };
      const witnesses = [`x = ${goals[0]}`, step(goals[1])];
      const answer = await check(model, { ...options, keepGoing: true, witnesses });
      const results = (answer.obligations ?? []).filter(({ name }) => fails.has(name));
      for (const { name, result } of results)
        if (result.status !== "unchecked")
          expect([name, result.status === "violated"]).toEqual([name, fails.get(name)]);
      const [{ name: firstName, result: together }] = results;
      const single = {
        ...model,
        request: { ...model.request, invariants: [firstName], properties: [], deadlock: false },
      };
      const alone = (await check(single, options)).obligations?.[0].result;
      if (alone?.status !== "unchecked" && together.status !== "unchecked")
        expect(together.status === "violated").toBe(alone?.status === "violated");
      const found = answer.details.witnesses ?? [];
      for (const [i, { status }] of found.entries())
        if (status !== "not reached")
          expect([witnesses[i], status === "reached"]).toEqual([witnesses[i], isReachable[i]]);
      return (
        results.every(({ result }) => result.status !== "unchecked") &&
        found.every(({ status }) => status !== "not reached")
      );
    },
  ));
