// The symbolic evaluator cannot enumerate a set such as `1..n` if the static range of n is too wide. It unwinds the set
// up to a limit instead, and orders its elements symbolically. For random expressions over such sets, it must agree
// with the explicit evaluator in every state, errors included.
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { disagreementIn } from "./agreement.ts";
import { problemOf } from "./problem-of.ts";
import { isLong } from "../long-checks.ts";

const lines = (text: string): string[] => text.trim().split("\n");

const sets = lines(String.raw`
1..n
n..k
(k - n)..(k + 1)
n..(n + 2)
(n - 1)..(n - 2)
(0..n) \ {k}
(n..(n + 1)) \cup (k..2)
{n, k, 2 - n}
`);

/** `S` and `T` stand for sets. */
const forms = lines(String.raw`
\A i \in S : <<3, 1, 2>>[i] > k
\E i \in S, j \in T : 6 \div i = j
\E i \in S : 2 * i = k + 1
\A i \in S : 3 * i # n - 2 * k /\ -2 * i < k + 3
{i \in S : i % 2 = 0}
{i + j : i \in S, j \in {0, k}}
[i \in S |-> i + k]
Len([i \in S |-> 0])
CHOOSE i \in S : i \notin T
Sum(S) + Down(n)
2^(n - k)
IF k = 0 THEN 0^n ELSE (-3)^k
CHOOSE x \in {{i : i \in S}, {i : i \in T}} : TRUE
CHOOSE x \in {[i \in S |-> k - i], [i \in T |-> n - i], [i \in S |-> i % 2]} : TRUE
CHOOSE x \in {[a |-> {n, k}], [a |-> {2 - n, 1}], [a |-> {k}]} : x.a # T
`);

/** Init first gives n and k wide ranges, which the encoding sees, and then restricts them to a few values. */
const spec = (out: string): string => String.raw`---- MODULE Spec ----
EXTENDS Integers, Sequences, FiniteSets
VARIABLES n, k
RECURSIVE Sum(_), Down(_)
Sum(X) == IF X = {} THEN 0 ELSE LET e == CHOOSE e \in X : TRUE IN e + 2 * Sum(X \ {e})
Down(i) == IF i <= 0 THEN k ELSE i + Down(i - 1)
Init == n \in -20000..20000 /\ n \in -1..3 /\ k \in -20000..20000 /\ k \in 0..2
Next == UNCHANGED <<n, k>>
Out == ${out}
Shown == Out = Out
====`;

const numRuns = isLong ? 12 : 3;

test.each(forms)("both evaluators agree on %s", { timeout: numRuns * 60_000 }, async (form) => {
  const set = fc.constantFrom(...sets);
  for (const [s, t] of await fc.sample(fc.tuple(set, set), { numRuns: /\b[ST]\b/.test(form) ? numRuns : 1 })) {
    const out = form.replaceAll(/\bS\b/g, `(${s})`).replaceAll(/\bT\b/g, `(${t})`);
    const problem = problemOf(spec(out), "INIT Init NEXT Next INVARIANT Shown");
    expect(await disagreementIn(problem, { unwinding: 5, unfoldings: 8 }, "mixed"), out).toBeNull();
  }
});
