// The meaning of a log line does not depend on how Next is written, on the current state, or on the names of variables.
import { expect, test } from "vitest";
import { validate } from "./validate.ts";

const accepted = "0";
const rejected = "21";

/** Validates one log against the body of a module, and returns the exit code. */
const exitCode = async (body: string, log: readonly unknown[] | string, fields = {}): Promise<string> =>
  (await validate(`INSTANCE Sequences\n${body}`, [log], { fields })).outcome.split(" ")[0];

test.each([
  "LET big == 10 IN Add(big)",
  "LET A == Add(10) IN A",
  "LET A(n) == Add(n) IN A(10)",
  "Do(Add(10))",
  "With(Add)",
  "[Add(10)]_x",
])("the step of %s is found beside another Add", async (disjunct) => {
  const body = `VARIABLE x
Init == x = 0
Add(n) == x' = x + n
Do(A) == A
With(A(_)) == A(10)
Next == Add(1) \\/ ${disjunct}`;
  expect(await exitCode(body, [{ action: "Add", x: 10 }])).toBe(accepted);
  expect(await exitCode(body, [{ action: "Add", x: 11 }])).toBe(rejected);
});

// The processes 1 and 2 are also indices of `q`. A line must still give the whole sequence, not the element at its
// process.
test.each<[put: string, finalSequence: number[]]>([
  ["q' = Append(q, p)", [2, 1]],
  ["q' = <<p>> \\o q", [1, 2]],
  ["q' = Push(q, p)", [2, 1]],
  ["LET old == q IN q' = [i \\in 1..Len(old) + 1 |-> p]", [1, 1]],
  ["IF q = <<>> THEN q' = <<p>> ELSE q' = <<q[1], p>>", [2, 1]],
])("a process is not an index of the sequence in %s", async (put, last) => {
  const body = `VARIABLE q
Init == q = <<>>
Push(s, e) == Append(s, e)
Put(p) == ${put}
Next == \\E p \\in 1..2 : Put(p)`;
  const log = (q: unknown) => [
    { action: "Put", process: 2, q: [2] },
    { action: "Put", process: 1, q },
  ];
  expect(await exitCode(body, log(last))).toBe(accepted);
  expect(await exitCode(body, log(last[0]))).toBe(rejected);
});

test("a numbered process selects its own sequence from a function of processes", async () => {
  const body = `VARIABLE q
Init == q = [p \\in 1..2 |-> <<>>]
Put(p) == q' = [q EXCEPT ![p] = Append(q[p], 7)]
Next == \\E p \\in 1..2 : Put(p)`;
  expect(await exitCode(body, [{ action: "Put", process: 2, q: [7] }])).toBe(accepted);
  expect(await exitCode(body, [{ action: "Put", process: 2, q: [] }])).toBe(rejected);
});

test.each(["constructor", "toString", "valueOf", "__proto__"])("a variable may be called %s", async (name) => {
  const body = `VARIABLES ${name}, x\nInit == ${name} = 0 /\\ x = 0\nNext == x' = x + 1 /\\ UNCHANGED ${name}`;
  const fields = { [name]: "variable" };
  expect(await exitCode(body, '{"x":1}')).toBe(accepted);
  expect(await exitCode(body, `{"x":1,"${name}":0}`, fields)).toBe(accepted);
  expect(await exitCode(body, `{"x":1,"${name}":5}`, fields)).toBe(rejected);
});
