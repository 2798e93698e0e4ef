// Actions with the debugging idiom `condition \/ PrintT(..)`. Whether it prints, and how many successors it generates,
// depends on whether the explicit evaluator knows that all variables are assigned.
import * as fc from "fast-check";
import { model } from "../engines/bfs/compiled/models.ts";

const r = String.raw;

/** Each reads at most the next value of x. */
const conditions = fc.oneof(
  fc.constantFrom("x < 9", "x # 2"),
  fc.constantFrom("x # 2", "x' # y", r`x' > 0 \/ y > 0`, r`6 \div (3 - x) > 2`, "s = {}"),
);
const prints = fc.constantFrom("PrintT(<<x, y>>)", "Print(x', FALSE)", "Print(s, y = 1)", "~PrintT(y)", "y < 2");

const tests = fc
  .tuple(conditions, prints, conditions)
  .chain(([holds, print, other]) =>
    fc.constantFrom(
      r`(${holds} \/ ${print})`,
      r`(${print} \/ ${holds})`,
      r`Either(${holds}, ${print})`,
      r`Warn(${holds})`,
      r`(LET ok == ${holds} \/ ${print} IN ok)`,
      r`(LET Ok(c) == c \/ ${print} IN Ok(${holds}) /\ Ok(${other}))`,
      r`(\A i \in 0..1 : i = y \/ ${holds} \/ ${print})`,
      r`(\E i \in 0..2 : i = y \/ (i > y /\ ${print}))`,
      r`(\E p \in P : p \in s \/ ${print})`,
      r`(IF ${other} THEN ${holds} \/ ${print} ELSE TRUE)`,
      r`((${other}) => ${holds} \/ ${print})`,
      r`[i \in 0..2 |-> i = y \/ ${print}][x % 3]`,
      r`Repeat(1, ${holds} \/ ${print})`,
    ),
  );

/** Each assigns y and s; some only on some paths, or so that the explicit evaluator cannot know. */
const assignments = fc.constantFrom(
  "UNCHANGED <<y, s>>",
  r`y' \in {y, (y + 1) % 3} /\ s' = s`,
  r`(y' = 0 \/ y' = 1) /\ \E p \in P : s' = s \union {p}`,
  r`(IF x = 1 THEN UNCHANGED <<y, s>> ELSE y' = 1 /\ s' = {})`,
  r`(IF x < 9 THEN UNCHANGED <<y, s>> ELSE TRUE)`,
  r`(\A i \in 1..2 : y' = y) /\ s' = s`,
  r`Repeat(1, y' = y) /\ s' = s`,
);

/** `Step` has a test of its own, which is last in some of its uses only. */
const actions = fc
  .tuple(assignments, tests, tests)
  .chain(([rest, test, other]) =>
    fc.constantFrom(
      r`(${rest}) /\ x' = (x + 1) % 4 /\ ${test}`,
      r`x' = (x + 1) % 4 /\ (${rest}) /\ ${test} /\ ${other}`,
      r`x' \in {0, y} /\ ${test} /\ (${rest})`,
      r`(${rest}) /\ (x' = y /\ ${test}) /\ ${other}`,
      r`(${rest}) /\ ((x' = y /\ ${test}) \/ (x' = 3 /\ ${other}))`,
      r`(${rest}) /\ Step`,
      r`Step /\ (${rest})`,
    ),
  );

/** One action that prints traps the whole state, so with several, few states are left to the kernel. */
const someActions = fc
  .constantFrom(1, 1, 1, 2)
  .chain((count) => fc.array(actions, { minLength: count, maxLength: count }));

export const printingTestArbitrary = fc
  .tuple(someActions, tests, fc.constantFrom("", "", "SYMMETRY Sym"))
  .map(([chosen, test, config]) =>
    model(
      r`Either(a, b) == a \/ b
Warn(c) == c \/ Print(<<"warning", x>>, FALSE)
RECURSIVE Repeat(_, _)
Repeat(k, A) == IF k = 0 THEN A ELSE Repeat(k - 1, A)
Step == x' = (x + 2) % 4 /\ ${test}
Next == Usual ${chosen.map((action) => r`\/ (${action})`).join(" ")}`,
      config,
    ),
  );
