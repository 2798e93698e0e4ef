// Trace validation against a brute-force oracle, on valid logs with one changed field.
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { validate } from "./validate.ts";
import { isLong } from "../../long-checks.ts";

const spec = `VARIABLES holder, count
Node == {"a", "b", "c"}
Init == holder = {} /\\ count = 0
Take(n) == holder = {} /\\ holder' = {n} /\\ count' = (count + 1) % 3
Pass(n, to) == holder = {n} /\\ n # to /\\ holder' = {to} /\\ UNCHANGED count
Drop(n) == holder = {n} /\\ holder' = {} /\\ UNCHANGED count
Next == \\E n \\in Node : Take(n) \\/ Drop(n) \\/ \\E to \\in Node : Pass(n, to)`;

const nodes = ["a", "b", "c"];

const exitCodes = { accepted: 0, rejected: 21, invalid: 64 };

interface State {
  readonly holder: readonly string[];
  readonly count: number;
}

interface Step extends State {
  readonly action: string;
  readonly arguments: readonly string[];
}

/** A log line. It may leave out any field of its step, and its clock is a vector clock. */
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

/** Whether the clock of `a` is at most that of `b` in every component. */
const isAtMost = (a: Line, b: Line): boolean => a.clock.every((time, i) => time <= b.clock[i]);

const happensBefore = (a: Line, b: Line): boolean => isAtMost(a, b) && !isAtMost(b, a);

/** Whether the step has the line's process, and the value of every field that the line gives. */
function matches(line: Line, step: Step, actor: number): boolean {
  const fields = ["action", "arguments", "holder", "count"] as const;
  const process = step.arguments[step.action === "Pass" ? actor : 0];
  return process === line.process && fields.every((field) => `${line[field] ?? step[field]}` === `${step[field]}`);
}

/** Tries every interleaving with every step. `actor`: the index of the argument of Pass that is the process. */
function fits(logs: readonly (readonly Line[])[], state: State, actor: number): boolean {
  if (logs.flat().length === 0) return true;
  return logs.some(([line, ...rest], i) => {
    if (line === undefined) return false;
    const otherLines = logs.with(i, []).flat();
    if (otherLines.some((other) => happensBefore(other, line))) return false;
    return stepsFrom(state).some((step) => matches(line, step, actor) && fits(logs.with(i, rest), step, actor));
  });
}

/** Returns the expected exit code. `actors` are the arguments of Pass that may be its process. */
function oracle(logs: readonly (readonly Line[])[], actors: readonly number[]): number {
  const runsBackwards = (log: readonly Line[]): boolean => log.slice(1).some((line, i) => !isAtMost(log[i], line));
  if (logs.length > 1 && logs.some(runsBackwards)) return exitCodes.invalid;
  return actors.some((actor) => fits(logs, initial, actor)) ? exitCodes.accepted : exitCodes.rejected;
}

/** The clock formats. Some differ only in digits that a floating-point number would lose. */
const formats: readonly (readonly [components: number, write: (clock: readonly number[]) => string])[] = [
  [1, ([t]) => `${t}`],
  [1, ([t]) => `1772359200.0000000${10 + t}`],
  [1, ([t]) => `17723592000000000${10 + t}`],
  [1, ([t]) => `"2026-03-01T1${t % 3}:00:00.0000000${10 + t}+0${t % 3}:00"`],
  [2, (clock) => JSON.stringify(clock)],
  [2, ([p, q]) => JSON.stringify({ p: p || undefined, q })],
];

/** Picks a random element. */
type Choose = <T>(options: readonly T[]) => T;

/** Returns the log of a random behaviour, with ascending clocks and some fields left out. */
function validLines(choose: Choose, components: number): readonly Line[] {
  let state = initial;
  let clock = Array<number>(components).fill(0);
  return Array.from({ length: choose([3, 5, 7]) }, () => {
    const step = choose(stepsFrom(state));
    state = step;
    clock = clock.map((time) => time + choose([0, 1, 2]));
    const hidden = ["arguments", "holder", "count"]
      .filter(() => choose([true, false]))
      .map((field) => [field, undefined]);
    return { ...step, ...Object.fromEntries(hidden), process: step.arguments[0], clock };
  });
}

/** Changes one field of a line at random. The line may still be valid. */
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
  const property = fc.property(fc.gen(), async (generate) => {
    const choose: Choose = (options) => options[generate(fc.nat, { max: options.length - 1 })];
    const [components, write] = choose(formats);
    const valid = validLines(choose, components);
    const groups = choose([["abc"], ["a", "bc"], nodes]); // the nodes of each group share a log
    const split = (lines: readonly Line[]): readonly (readonly Line[])[] =>
      groups.map((group) => lines.filter((_, i) => group.includes(valid[i].process))).filter((log) => log.length > 0);
    expect(oracle(split(valid), [0])).toBe(exitCodes.accepted);
    const target = choose(valid);
    const logs = split(valid.map((line) => (line === target ? mutate(line, choose) : line)));
    const texts = logs.map((log) =>
      log
        .map(({ clock, ...rest }) => `{"level":30,"clock":${write(clock)},${JSON.stringify(rest).slice(1)}`)
        .join("\n"),
    );
    const isStated = choose([true, false]); // whether the options say which argument of Pass is the process
    const { outcome } = await validate(
      spec + choose(["", "\nFromLog(e) == e"]),
      texts,
      isStated ? { actors: { Pass: ["n"] } } : {},
    );
    const expected = oracle(logs, isStated ? [0] : [0, 1]);
    expect(Number.parseInt(outcome, 10), texts.join("\n\n")).toBe(expected);
    verdicts.add(expected);
  });
  await fc.assert(property, { numRuns: isLong ? 3000 : 250 });
  expect(verdicts).toEqual(new Set(Object.values(exitCodes)));
});
