// Differential test of comparisons between values of different kinds. The variable `wide` of `agreement.ts` is a wide
// integer, so the values that contain it stay symbolic. Both evaluators must fail in the same states.
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { check, explore } from "../../src/index.ts";
import { isLong } from "../long-checks.ts";
import { modelOfLines } from "../soundness/model-of-lines.ts";
import { disagreement } from "./agreement.ts";
import { mostlyDecided } from "./mostly-decided.ts";

const r = String.raw;

const scalar = fc.constantFrom(
  "wide",
  "wide",
  "(3 - wide)",
  "1",
  "2",
  '"a"',
  '"b"',
  "N",
  "(wide = 1)",
  '(IF wide = 1 THEN "a" ELSE 2)',
);

/** Each form has holes for three values. */
const forms = r`[k |-> $1] ;; [k |-> $1, v |-> $2] ;; <<$1>> ;; <<$1, $2>> ;; <<$1, $2, $3>> ;; {$1} ;; {$1, $2}
  ($1 :> $2) ;; (wide :> $1) ;; ((wide :> $1) @@ (2 :> $2)) ;; (IF wide = 1 THEN $1 ELSE $2) ;; {<<wide, $1>>, <<2, $2>>} ;; $1`;

/** The operations on three values. */
const operations = r`{$1, $2} ;; {$1, $2, $3} ;; {$1} \union {$2, $3} ;; {$1, $2} \ {$3} ;; {$1} \intersect {$2, $3}
  $1 = $2 ;; {$1} = {$2, $3} ;; {$1, $2} = {$1, $3} ;; $1 \in {$2, $3} ;; {$1, $2} \subseteq {$3} ;; UNION {{$1}, {$2}}
  Cardinality({$1, $2}) ;; CHOOSE e \in {$1, $2} : TRUE ;; ($1 :> 1) @@ ($2 :> 2) ;; [e \in {$1, $2} |-> 0][$3]
  [[e \in {$1, $2} |-> 0] EXCEPT ![$3] = 1] ;; [$1 EXCEPT ![$2] = 0] ;; [<<$1>> EXCEPT ![1][$2] = 0] ;; $1[$2]
  ($1 :> 1) = ($2 :> 1) ;; (($1 :> $2) @@ ($3 :> 1)) = (($3 :> $2) @@ ($1 :> "a")) ;; $1 \in Seq(Nat) ;; $1 \in wide..1
  $1 \in <<{$2, $3}>>[1] ;; $1 \in {$2} \union {$3} ;; SetToBag({$1}) (+) SetToBag({$2}) ;; BagIn($1, SetToBag({$2, $3}))
  $1 \in [k : Nat] ;; $1 \in Nat \X Nat ;; $1 \in [{$2} -> Nat] ;; $1 \in SUBSET {$2} ;; {<<e, $1>> : e \in {$2, $3}}`;

const oneOf = (list: string): fc.Arbitrary<string> => fc.constantFrom(...list.split(/\s*(?:;;|\n)\s*/));
const filled = (form: string, values: readonly string[]): string =>
  form.replaceAll(/\$(\d)/g, (_, hole) => values[Number(hole) - 1]);
const three = <T>(item: fc.Arbitrary<T>): fc.Arbitrary<T[]> => fc.array(item, { minLength: 3, maxLength: 3 });

/** Three values. Most have one form, since otherwise their comparison ends at once. */
function values(depth: number): fc.Arbitrary<string[]> {
  if (depth === 0) return three(scalar);
  const chosen = fc.oneof(
    { arbitrary: oneOf(forms).map((form) => [form, form, form]), weight: 2 },
    three(oneOf(forms)),
  );
  const parts = three(fc.oneof({ arbitrary: values(0), weight: 3 }, values(depth - 1)));
  return fc.tuple(chosen, parts).map(([own, holes]) =>
    own.map((form, i) =>
      filled(
        form,
        holes.map((hole) => hole[i]),
      ),
    ),
  );
}

const expression = fc.tuple(oneOf(operations), values(2)).map(([form, operands]) => filled(form, operands));

test("ill-typed expressions over a wide integer fail in both evaluators or in neither", async () => {
  await mostlyDecided(expression, isLong ? 20_000 : 400, async (text) => {
    const found = await disagreement(text, "INSTANCE Bags");
    if (found !== "unsupported") expect(found, text).toBe(null);
    return found !== "unsupported";
  });
}, 1_200_000);

test.each([
  r`([k |-> wide, v |-> 1] :> 1) \in [{wide :> 2} -> Nat]`,
  r`((wide :> 2) :> 1) \in [{[k |-> wide, v |-> 1]} -> Nat]`,
  r`([k |-> i, v |-> 1] :> 1) \in [{i :> 2} -> Nat]`,
  r`((i :> 2) :> 1) \in [{[k |-> i, v |-> 1]} -> Nat]`,
  r`{<<wide, 1>>, [k |-> wide]} \subseteq {[k |-> IF wide = 1 THEN "b" ELSE 2]}`,
  r`{wide :> 1, [k |-> wide, v |-> 1]} = {wide :> 1, <<wide>>}`,
  r`{[k |-> wide], <<wide, 1>>} = {[k |-> wide], <<wide>>}`,
  r`{<<wide, 1, 1>>, <<wide>>} \in SUBSET {<<"b">>}`,
])("the operands are compared in TLC's order: %s", async (text) => {
  expect(await disagreement(text)).toBe(null);
});

test("the bounded search finds a type error in a spec over a wide integer if the explicit search does", async () => {
  const updates = oneOf(r`s \union {$1} ;; s \ {$1} ;; IF $1 \in s THEN {} ELSE s ;; IF s = {$1} THEN {} ELSE s
    DOMAIN [[e \in s |-> 0] EXCEPT ![$1] = 1] ;; DOMAIN (($1 :> 0) @@ [e \in s |-> 0])`);
  for (const [steps, operands] of await fc.sample(fc.tuple(three(updates), values(1)), {
    numRuns: isLong ? 300 : 12,
  })) {
    const texts = [r`{$1}`, ...steps.slice(1)].map((step, i) => r`n = ${i} /\ s' = ${filled(step, [operands[i]])}`);
    const modelUpTo = (high: number) =>
      modelOfLines(
        [
          "CONSTANT N",
          "VARIABLES s, n",
          r`Init == s = {} /\ n = 0`,
          r`Next == \E wide \in 1..${high} : wide <= 2 /\ n' = n + 1 /\ ((${texts.join(r`) \/ (`)}))`,
        ],
        "INIT Init NEXT Next CONSTANT N = N CHECK_DEADLOCK FALSE",
      );
    const explicit = await explore(modelUpTo(2), { workers: 1 });
    const bounded = await check(modelUpTo(20_000), { engines: ["bounded"], length: 4, workers: 1, findVacuous: false });
    expect(bounded.verdict.kind, texts.join("\n")).toBe(explicit.verdict.kind);
  }
}, 1_200_000);
