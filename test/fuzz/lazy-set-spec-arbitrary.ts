// Specs that store lazy sets in a variable, and use them in later steps. The sets depend on the state and may be
// empty, so their elements have guards.
import * as fc from "fast-check";

/** Sets whose elements can be compared with each other. `$` is a set of numbers, and `size` maps an element `e` to one. */
interface Family {
  readonly finite: readonly string[];
  readonly infinite: readonly string[];
  readonly size: string;
}

const families: readonly Family[] = [
  { finite: ["[a : $, b : $]", "{[a |-> x, b |-> 1]}"], infinite: ["[a : Nat \\ $, b : Int]"], size: "e.a" },
  { finite: ["$ \\X $", "{<<x, 1>>}"], infinite: ["Seq($)", "Nat \\X $"], size: "e[2]" },
  { finite: ["SUBSET $", "{$}"], infinite: ["SUBSET (Nat \\ $)"], size: "Cardinality(e)" },
  { finite: ["{t \\in SUBSET $ : Cardinality(t) <= 1}", "SUBSET $"], infinite: ["SUBSET Nat"], size: "Cardinality(e)" },
  { finite: ["[$ -> $]"], infinite: ["[$ -> Nat]"], size: "Cardinality(DOMAIN e)" },
  { finite: ["[{1} -> [a : $]]", "{<<[a |-> x]>>}"], infinite: ["Seq([a : $])"], size: "e[1].a" },
  { finite: ["[a : (SUBSET $) \\ {{}}]", "[a : {$}]"], infinite: ["[a : SUBSET Nat]"], size: "Cardinality(e.a)" },
  { finite: ["$", "UNION (SUBSET $)"], infinite: ["{n \\in Nat : n > x}", "Nat \\cap (Int \\ $)"], size: "e" },
  { finite: ['[a : $, b : {"s"}]'], infinite: ["[a : $, b : STRING]"], size: "e.a" },
];

const numbers = fc.constantFrom("{}", "{x}", "{1, 2}", "(1..x)", "({1} \\ {x})", "(IF x = 1 THEN {} ELSE {0})");

/** The forms of the variable `v`: how it holds a set `$`, and how that set is read. */
const holders = [
  { hold: "$", held: "v" },
  { hold: "[f |-> $]", held: "v.f" },
  { hold: "<<$>>", held: "Head(v)" },
];

/** Replaces each `$` of a form by its own random operand. */
function filled(forms: readonly string[], operand: fc.Arbitrary<string>): fc.Arbitrary<string> {
  return fc.tuple(fc.constantFrom(...forms), operand, operand).map(([form, first, second]) => {
    return form.replace("$", first).replace("$", second);
  });
}

function actionsOf({ finite, infinite }: Family): fc.Arbitrary<string> {
  const enclosed = (forms: readonly string[]): fc.Arbitrary<string> => filled(forms, numbers).map((set) => `(${set})`);
  const set = enclosed(finite);
  const stores = ["$", "Held \\cup $", "$ \\ Held", "$ \\ $", "UNION {Held, $}", "IF x = 1 THEN $ ELSE Held"];
  const stored = fc.oneof(
    { arbitrary: filled(stores, set), weight: 3 },
    filled(["Held \\ $", "Held \\cap $"], enclosed([...finite, ...infinite])),
  );
  const uses = [
    "\\E e \\in Held : Put(Held \\ {e}, Size(e))",
    "\\E e \\in Held \\ $ : Put(Held, Size(e))",
    "\\E t \\in SUBSET (Held \\cap $) : Put(t, x)",
    "\\E g \\in [1..x -> Held] : Put({g[i] : i \\in DOMAIN g}, x)",
    "Put({e \\in Held : Size(e) # x}, Cardinality(Held))",
    "(\\A e \\in Held : Size(e) # x) /\\ Put(Held, x + 1)",
    "Held # {} /\\ Put(Held, Size(CHOOSE e \\in Held : \\A d \\in Held : Size(d) <= Size(e)))",
    "(Held = $ \\/ $ \\subseteq Held) /\\ Put({}, x + 1)",
  ];
  const some = (one: fc.Arbitrary<string>): fc.Arbitrary<string[]> => fc.array(one, { minLength: 1, maxLength: 2 });
  return fc
    .tuple(some(stored.map((value) => `Put(${value}, x + 1)`)), some(filled(uses, set)))
    .map((actions) => actions.flat().join("\n  \\/ "));
}

/** Returns random specs with Init and Next. */
export function lazySetSpecArbitrary(): fc.Arbitrary<string> {
  return fc
    .constantFrom(...families)
    .chain((family) =>
      fc
        .tuple(fc.constantFrom(...holders), actionsOf(family))
        .map(([{ hold, held }, actions]) =>
          [
            "---- MODULE Spec ----",
            "EXTENDS Integers, Sequences, FiniteSets",
            "VARIABLES x, v",
            `Held == ${held}`,
            `Size(e) == ${family.size}`,
            `Put(S, n) == v' = ${hold.replace("$", "S")} /\\ x' = n % 3`,
            `Init == x \\in 0..1 /\\ v = ${hold.replace("$", "{}")}`,
            `Next ==\n  \\/ ${actions}`,
            "====",
          ].join("\n"),
        ),
    );
}
