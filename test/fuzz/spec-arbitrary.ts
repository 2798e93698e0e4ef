import * as fc from "fast-check";

/** Ways in which a variable is given its value by another name. */
const operators = [
  "Is(v, e) == v = e",
  "To(v, e) == v' = e",
  "All(v, S) == \\A e \\in S : v = e",
  "Do(A(_), v) == A(v)",
  "RECURSIVE Late(_, _, _)",
  "Late(v, e, n) == IF n = 0 THEN v = e ELSE Late(v, e, n - 1)",
];

/** Further assignments by variable: integers beyond 2^53, empty sets, optional members, mixed domains, and strings of
 *  model values. */
export const edgeCases: Readonly<Record<string, readonly string[]>> = {
  x: [
    "\\E t \\in (2^60 + x)..(2^60 + 2) : x' = t - 2^60",
    "x' = Cardinality((2^53 - 1)..(2^53 + y - 2))",
    'x\' = IF ToString(p) = "p2" THEN 2 ELSE 0',
  ],
  y: [
    'y\' = IF f @@ ("db" :> x) = [r \\in P \\union {"db"} |-> 0] THEN 1 ELSE 2',
    "y' = Cardinality([s -> {}])",
    "y' = IF (IF h = N THEN N ELSE h.o) \\in s THEN 1 ELSE 0",
  ],
  s: ["s' = UNION {{r} : r \\in {}}", "\\E o \\in s \\union {N} : s' = {o, p} \\ {N}"],
  h: ["h' = [o |-> p, n |-> x] @@ (IF s = {} THEN <<>> ELSE [more |-> s])", "h' \\in [o : s, n : {y}] \\union {N}"],
};

/** Random small specs: a few variables of different kinds with finite ranges, actions that read and change them in the
 *  ways that specs do. */
export function specArbitrary(more: typeof edgeCases = {}): fc.Arbitrary<string> {
  const int = fc.constantFrom(
    "x",
    "y",
    "0",
    "1",
    "2",
    "x + 1",
    "(x + y) % 3",
    "f[p]",
    "Len(q)",
    "Cardinality(s)",
    "f[q2]",
    "x - y",
  );
  const guard = fc.oneof(
    fc.tuple(int, fc.constantFrom("<", "=", "#", ">="), int).map(([a, op, b]) => `${a} ${op} ${b}`),
    fc.constantFrom(
      "p \\in s",
      "s = {}",
      "p \\notin s",
      "\\E r \\in s : r # p",
      "\\A r \\in P : f[r] > 0 => r \\in s",
      "q # <<>>",
      "h = N",
      "h # N",
      "TRUE",
      "h # N /\\ h.o = p",
      "q # <<>> /\\ Head(q) = p",
    ),
  );
  const assignments: Readonly<Record<string, fc.Arbitrary<string>>> = {
    x: fc.oneof(
      fc.constantFrom(
        "x' = (x + 1) % 3",
        "x' = f[p]",
        "x' \\in {0, 1}",
        "x' = x",
        "x' = IF p \\in s THEN 0 ELSE y",
        "UNCHANGED x",
        "x' \\in 0..y",
        "x' = CHOOSE v \\in 0..2 : v # x",
        "To(x, y)",
        "Is(x', f[p])",
      ),
    ),
    y: fc.oneof(
      fc.constantFrom(
        "y' = x",
        "y' = 2",
        "y' = IF x > y THEN x ELSE y",
        "UNCHANGED y",
        "y' = x'",
        "\\/ y' = 0 \\/ (x > 0 /\\ y' = 1)",
        "\\E v \\in 0..x : y' = v",
        "IF x = 0 THEN y' = 1 ELSE y' \\in {0, 2}",
        "All(y', {x})",
        "Late(y', x, 1)",
      ),
    ),
    s: fc.oneof(
      fc.constantFrom(
        "s' = s \\union {p}",
        "s' = s \\ {p}",
        "s' = {r \\in P : f[r] = x}",
        "s' \\in SUBSET s",
        "UNCHANGED s",
        "s' = {q2}",
        "s' = s",
        "s' = P \\ s",
        "Do(LAMBDA v : v' = {p}, s)",
        "All(s', {s, {q2}})",
      ),
    ),
    f: fc.oneof(
      fc.constantFrom(
        "f' = [f EXCEPT ![p] = (@ + 1) % 3]",
        "f' = [r \\in P |-> IF r \\in s THEN 1 ELSE f[r]]",
        "UNCHANGED f",
        "f' = [f EXCEPT ![p] = x, ![q2] = y]",
        "\\E g \\in [P -> {0, 1}] : f' = g",
        "f' \\in [P -> {f[p]}]",
        "f' = (p :> y) @@ f",
      ),
    ),
    q: fc.oneof(
      fc.constantFrom(
        "q' = IF Len(q) < 2 THEN Append(q, p) ELSE Tail(q)",
        "UNCHANGED q",
        "q' = <<>>",
        "Len(q) < 2 /\\ q' = <<p>> \\o q",
        "q # <<>> /\\ q' = Tail(q)",
        "q' = SelectSeq(q, LAMBDA r : r # p)",
      ),
    ),
    h: fc.oneof(
      fc.constantFrom(
        "h' = N",
        "h' = [o |-> p, n |-> x]",
        "UNCHANGED h",
        "h' = IF h = N THEN [o |-> p, n |-> y] ELSE N",
        "h # N /\\ h' = [h EXCEPT !.n = x]",
        "h' \\in {h, N}",
      ),
    ),
  };
  const updates = Object.entries(assignments).map(([name, usual]) =>
    name in more ? fc.oneof({ arbitrary: usual, weight: 2 }, fc.constantFrom(...more[name])) : usual,
  );
  const action = fc
    .tuple(fc.array(guard, { maxLength: 2 }), fc.tuple(...updates))
    .map(([guards, sets]) => [...guards, ...sets].map((c) => `  /\\ ${c}`).join("\n"));
  const header = [
    "---- MODULE Spec ----",
    "EXTENDS Integers, Sequences, FiniteSets, TLC",
    "CONSTANTS P, N",
    "VARIABLES x, y, s, f, q, h",
    "vars == <<x, y, s, f, q, h>>",
    "q2 == CHOOSE r \\in P : TRUE",
    ...operators,
  ];
  const init = "Init == Is(x, 0) /\\ y \\in {0, 1} /\\ All(s, {{}}) /\\ f = [p \\in P |-> 0] /\\ q = <<>> /\\ h = N";
  return fc
    .tuple(fc.array(action, { minLength: 1, maxLength: 3 }), fc.constantFrom("", "x < 2", "Len(q) < 2"))
    .map(([actions, constraint]) =>
      [
        ...header,
        init,
        ...actions.map((a, i) => `A${i}(p) ==\n${a}`),
        `Next == \\E p \\in P : ${actions.map((_, i) => `A${i}(p)`).join(" \\/ ")}`,
        `Bound == ${constraint === "" ? "TRUE" : constraint}`,
        "====",
      ].join("\n"),
    );
}
