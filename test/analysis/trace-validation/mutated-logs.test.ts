// Trace validation against a brute-force oracle, on valid logs with one changed field.
import fc from "fast-check";
import { expect, test } from "vitest";
import { validate } from "./validate.ts";
import { isNightly } from "../../nightly.ts";

const spec = `VARIABLES holder, count
Node == {"a", "b", "c"}
Init == holder = {} /\\ count = 0
Take(n) == holder = {} /\\ holder' = {n} /\\ count' = (count + 1) % 3
Pass(n, to) == holder = {n} /\\ n # to /\\ holder' = {to} /\\ UNCHANGED count
Drop(n) == holder = {n} /\\ holder' = {} /\\ UNCHANGED count
Next == \\E n \\in Node : Take(n) \\/ Drop(n) \\/ \\E to \\in Node : Pass(n, to)`;

const nodes = ["a", "b", "c"];

interface State {
  readonly holder: readonly string[];
  readonly count: number;
}

interface Step extends State {
  readonly action: string;
  readonly arguments: readonly string[];
}

interface Line extends Partial<Step> {
  readonly process: string;
  readonly clock: readonly number[];
}

const initial: State = { holder: [], count: 0 };

/** The spec's Next in TypeScript, so that the oracle shares no code with Talus. */
function stepsFrom({ holder: [n], count }: State): readonly Step[] {
  if (n === undefined)
    return nodes.map((p) => ({ action: "Take", arguments: [p], holder: [p], count: (count + 1) % 3 }));
  const passes = nodes
    .filter((to) => to !== n)
    .map((to) => ({ action: "Pass", arguments: [n, to], holder: [to], count }));
  return [{ action: "Drop", arguments: [n], holder: [], count }, ...passes];
}

const isAtMost = (a: Line, b: Line): boolean => a.clock.every((time, i) => time <= b.clock[i]);

/** Tries every interleaving with every step. `actor`: the index of the argument of Pass that is the process. */
function fits(logs: readonly (readonly Line[])[], state: State, actor: number): boolean {
  if (logs.flat().length === 0) return true;
  return logs.some(([line, ...rest], i) => {
    if (line === undefined) return false;
    if (
      logs
        .with(i, [])
        .flat()
        .some((other) => isAtMost(other, line) && !isAtMost(line, other))
    )
      return false;
    return stepsFrom(state).some(
      (step) =>
        (["action", "arguments", "holder", "count"] as const).every((f) => `${line[f] ?? step[f]}` === `${step[f]}`) &&
        step.arguments[step.action === "Pass" ? actor : 0] === line.process &&
        fits(logs.with(i, rest), step, actor),
    );
  });
}

function oracle(logs: readonly (readonly Line[])[], actors: readonly number[]): number {
  if (logs.length > 1 && logs.some((log) => log.slice(1).some((line, i) => !isAtMost(log[i], line)))) return 64;
  return actors.some((actor) => fits(logs, initial, actor)) ? 0 : 21;
}

/** The number of components of a clock, and how it is written. */
const formats: readonly (readonly [number, (clock: readonly number[]) => string])[] = [
  [1, ([t]) => `${t}`],
  [1, ([t]) => `1772359200.0000000${10 + t}`],
  [1, ([t]) => `17723592000000000${10 + t}`],
  [1, ([t]) => `"2026-03-01T1${t % 3}:00:00.0000000${10 + t}+0${t % 3}:00"`],
  [2, (clock) => JSON.stringify(clock)],
  [2, ([p, q]) => JSON.stringify({ p: p || undefined, q })],
];

type Choose = <T>(options: readonly T[]) => T;

function validLines(choose: Choose, components: number): readonly Line[] {
  let [state, clock] = [initial, Array<number>(components).fill(0)];
  return Array.from({ length: choose([3, 5, 7]) }, () => {
    const step = choose(stepsFrom(state));
    [state, clock] = [step, clock.map((time) => time + choose([0, 1, 2]))];
    const hidden = ["arguments", "holder", "count"]
      .filter(() => choose([true, false]))
      .map((field) => [field, undefined]);
    return { ...step, ...Object.fromEntries(hidden), process: step.arguments[0], clock };
  });
}

function mutate(line: Line, choose: Choose): Line {
  const change = choose<Partial<Line>>([
    { action: choose(["Take", "Pass", "Drop"]), arguments: undefined },
    { arguments: line.arguments?.map(() => choose(nodes)) },
    { holder: choose([[], [choose(nodes)], nodes]) },
    { count: choose([0, 1, 2]) },
    { process: choose(nodes) },
    ...[-1, 1].map((sign) => ({ clock: line.clock.map((time) => Math.max(0, time + sign * choose([-1, 2, 5]))) })),
  ]);
  return { ...line, ...change };
}

test("a log with one changed field has the verdict of a brute-force search", async () => {
  const verdicts = new Set<number>();
  const property = fc.asyncProperty(fc.gen(), async (generate) => {
    const choose: Choose = (options) => options[generate(fc.nat, { max: options.length - 1 })];
    const [components, write] = choose(formats);
    const valid = validLines(choose, components);
    const groups = choose([["abc"], ["a", "bc"], nodes]);
    const split = (lines: readonly Line[]): readonly (readonly Line[])[] =>
      groups.map((group) => lines.filter((_, i) => group.includes(valid[i].process))).filter((log) => log.length > 0);
    expect(oracle(split(valid), [0])).toBe(0);
    const target = choose(valid);
    const logs = split(valid.map((line) => (line === target ? mutate(line, choose) : line)));
    const texts = logs.map((log) =>
      log
        .map(({ clock, ...rest }) => `{"level":30,"clock":${write(clock)},${JSON.stringify(rest).slice(1)}`)
        .join("\n"),
    );
    const isStated = choose([true, false]);
    const { outcome } = await validate(
      spec + choose(["", "\nFromLog(e) == e"]),
      texts,
      isStated ? { actors: { Pass: ["n"] } } : {},
    );
    const expected = oracle(logs, isStated ? [0] : [0, 1]);
    expect(Number.parseInt(outcome, 10), texts.join("\n\n")).toBe(expected);
    verdicts.add(expected);
  });
  await fc.assert(property, { numRuns: isNightly ? 3000 : 250 });
  expect(verdicts).toEqual(new Set([0, 21, 64]));
});
