// All commands agree on the actions of a Next that nests them at random, and agree with an interpreter of that nesting.
import * as fc from "fast-check";
import { assert, expect, test } from "vitest";
import { check, follow, memoryHost, readModel, step, tests } from "../../src/index.ts";
import { isLong } from "../long-checks.ts";

const size = 3;
const states = [...Array(size).keys()];
const state = fc.nat(size - 1);

/** An action formula with a free number `n`. A leaf goes from one state to another, which is shifted by `n`. */
type Term =
  | { readonly kind: "own" | "instance" | "parameterized" | "unnamed"; readonly from: number; readonly to: number }
  | { readonly kind: "or" | "if" | "case"; readonly k: number; readonly left: Term; readonly right: Term }
  | { readonly kind: (typeof unaryKinds)[number]; readonly k: number; readonly body: Term };

const unaryKinds = ["guard", "after", "when", "let", "local operator", "helper", "exists", "each"] as const;

const { term } = fc.letrec<{ term: Term }>((tie) => ({
  term: fc.oneof(
    { maxDepth: 4, depthSize: "max" },
    fc.record({ kind: fc.constantFrom("own", "own", "instance", "parameterized", "unnamed"), from: state, to: state }),
    { weight: 3, arbitrary: fc.record({ kind: fc.constantFrom(...unaryKinds), k: state, body: tie("term") }) },
    {
      weight: 3,
      arbitrary: fc.record({
        kind: fc.constantFrom("or", "or", "if", "case"),
        k: state,
        left: tie("term"),
        right: tie("term"),
      }),
    },
  ),
}));

/** Returns the spec, and the name of each leaf. With `isComponent`, the leaves leave the variable y to Next. */
function specOf(root: Term, isComponent: boolean) {
  const [own, inner, names] = [[] as string[], [] as string[], new Map<Term, string>()];
  const rest = isComponent ? "" : " /\\ UNCHANGED y";
  let count = 0;
  const text = (t: Term, n: string): string => {
    const id = count++;
    if ("from" in t) {
      const body = (shift: string): string => `x = ${t.from} /\\ x' = (${t.to} + ${shift}) % ${size}${rest}`;
      if (t.kind === "unnamed") return `(${body(n)})`;
      const definition = t.kind === "parameterized" ? `A${id} == ${body("K")}` : `A${id}(n) == ${body("n")}`;
      (t.kind === "own" ? own : inner).push(definition);
      names.set(t, t.kind === "parameterized" ? `J!A${id}` : `A${id}`);
      return { own: `A${id}(${n})`, instance: `I!A${id}(${n})`, parameterized: `J(${n})!A${id}` }[t.kind];
    }
    if ("left" in t) {
      const [a, b] = [text(t.left, n), text(t.right, n)];
      if (t.kind === "or") return `(${a} \\/ ${b})`;
      return t.kind === "if" ? `(IF x = ${t.k} THEN ${a} ELSE ${b})` : `(CASE x = ${t.k} -> ${a} [] OTHER -> ${b})`;
    }
    const binds = ["local operator", "helper", "exists", "each"].includes(t.kind);
    const body = text(t.body, binds ? `v${id}` : n);
    if (t.kind === "helper") own.push(`H${id}(v${id}) == ${body}`);
    return {
      guard: `(x # ${t.k} /\\ ${body})`,
      after: `(${body} /\\ x' # ${t.k})`,
      when: `When(x # ${t.k}, ${body})`,
      let: `(LET a${id} == ${body} IN a${id})`,
      "local operator": `(LET a${id}(v${id}) == ${body} IN a${id}(${n}))`,
      helper: `H${id}(${n})`,
      exists: `(\\E v${id} \\in 0..1 : ${body})`,
      each: `Each(LAMBDA v${id} : ${body})`,
    }[t.kind];
  };
  const next = text(root, "0");
  const moduleOf = (name: string, lines: readonly string[]): string =>
    [`---- MODULE ${name} ----`, "EXTENDS Naturals", "VARIABLES x, y", ...lines, "===="].join("\n");
  const files = {
    "Inner.tla": moduleOf("Inner", ["CONSTANT K", ...inner]),
    "M.tla": moduleOf("M", [
      "I == INSTANCE Inner WITH K <- 0  J(k) == INSTANCE Inner WITH K <- k",
      "When(c, A) == c /\\ A  Each(Op(_)) == \\E i \\in 0..1 : Op(i)",
      ...own,
      `Init == x \\in 0..1 /\\ y = 0  Next == ${next}${isComponent ? " /\\ UNCHANGED y" : ""}`,
    ]),
    "M.cfg": "INIT Init NEXT Next CHECK_DEADLOCK FALSE",
  };
  return { files, names };
}

/** Returns the steps of a term from the state x. */
function stepsOf(t: Term, x: number, n: number): readonly { leaf: Term; n: number; to: number }[] {
  if ("from" in t) return x === t.from ? [{ leaf: t, n, to: (t.to + n) % size }] : [];
  if ("left" in t)
    return (t.kind === "or" ? [t.left, t.right] : [x === t.k ? t.left : t.right]).flatMap((one) => stepsOf(one, x, n));
  if (t.kind === "exists" || t.kind === "each") return [0, 1].flatMap((v) => stepsOf(t.body, x, v));
  if ((t.kind === "guard" || t.kind === "when") && x === t.k) return [];
  return stepsOf(t.body, x, n).filter(({ to }) => t.kind !== "after" || to !== t.k);
}

const withoutInstance = (name: string): string => name.replace(/^I!/, "");

async function compare(generated: Term, isComponent: boolean): Promise<void> {
  const root: Term = JSON.parse(JSON.stringify(generated)); // each leaf is an object of its own
  const { files, names } = specOf(root, isComponent);
  const model = await readModel({ spec: "M.tla" }, memoryHost(files));
  const reachable = new Set([0, 1]);
  for (const x of reachable) for (const { to } of stepsOf(root, x, 0)) reachable.add(to);
  const taken = new Set([...reachable].flatMap((x) => stepsOf(root, x, 0).map(({ leaf }) => names.get(leaf))));
  const accepts = (x: number, line: Parameters<ReturnType<typeof follow>["accepts"]>[0]): boolean => {
    const run = follow(model);
    return run.accepts({ action: "Init", x }).accepted && run.accepts(line).accepted;
  };

  // a log may name a leaf exactly where Next takes it
  for (const [leaf, action] of [...names].slice(0, 3))
    for (const [x, n] of [
      [0, 0],
      [0, 1],
      [1, 0],
      [1, 1],
    ]) {
      const isTaken = stepsOf(root, x, 0).some((one) => one.leaf === leaf && one.n === n);
      expect(accepts(x, { action, arguments: [n] }), `${action}(${n}) in ${x}`).toBe(isTaken);
    }

  const printed = new Set<string>();
  for (const x of states.slice(0, 2)) {
    const start = await step(model, { steps: [`x = ${x}`] });
    assert(start.kind === "stepped");
    for (const { action, state: to, step: text } of start.enabled) {
      assert(action !== null);
      printed.add(action.name);
      const args = action.arguments.map(({ value }) => value as number);
      expect(accepts(x, { action: action.name, arguments: args, x: to.values[0] as number }), text).toBe(true);
      expect(await step(model, { steps: [`x = ${x}`, text] })).toMatchObject({ stop: null });
    }
  }

  const options = { engines: ["explore"], workers: 1, coverage: true, witnesses: [...printed] } as const;
  const { details, warnings } = await check(model, options);
  expect(warnings.map(({ code }) => code)).not.toContain("W616");
  expect(details.witnesses?.map(({ status }) => status) ?? []).toEqual([...printed].map(() => "reached"));
  const listed = new Map(details.goals?.map(({ name, status }) => [name, status]));
  for (const name of printed) expect(listed.get(name), name).toBe("reached");

  const suite = await tests(model);
  assert(suite.kind === "covered");
  const covered = suite.report.behaviours.flatMap(({ covers }) => covers.map(({ name }) => name));
  expect(covered).toEqual(expect.arrayContaining([...printed]));
  for (const [name, status] of listed) {
    if (![...names.values()].includes(withoutInstance(name))) continue;
    const isTaken = taken.has(withoutInstance(name));
    expect([status, covered.includes(name)], name).toEqual([isTaken ? "reached" : "unreachable", isTaken]);
  }
  // a leaf that assigns every variable is no helper
  if (!isComponent)
    expect([...listed.keys()].map(withoutInstance)).toEqual(expect.arrayContaining([...names.values()]));
}

test("an operator that is nested within itself does not hide the actions inside", () => {
  const each = (body: Term): Term => ({ kind: "each", k: 0, body });
  const guarded = (to: number): Term => ({ kind: "guard", k: 0, body: { kind: "own", from: 1, to } });
  return compare(each(each({ kind: "or", k: 0, left: guarded(0), right: guarded(2) })), false);
});

test("every name that a trace prints is known to trace, step, --witness, --coverage and gen-tests", () =>
  fc.assert(fc.property(term, fc.boolean(), compare), { numRuns: isLong ? 400 : 25 }));
