// Random SMT-LIB scripts that are satisfiable: each assertion is evaluated in one random interpretation, and negated if
// it is false there. The evaluation shares no code with the prover.
type Sort = "U" | "E" | "Int" | "Bool";
type Values = Readonly<Record<string, number>>;
type Scope = Readonly<Record<string, Sort>>;

/** A term or formula with its meaning. Truth values are 0 and 1. */
interface Sample {
  readonly text: string;
  value(variables: Values): number;
}

type Signature = readonly [name: string, domain: readonly Sort[], range: Sort];
type Builtin = readonly [...Signature, meaning: (...operands: number[]) => number | boolean];

const declared: readonly Signature[] = [
  ["a", [], "U"],
  ["b", [], "U"],
  ["n", [], "Int"],
  ["p", [], "Bool"],
  ["next", ["U"], "U"],
  ["phase", ["U"], "E"],
  ["item", ["U", "Int"], "Int"],
  ["sees", ["U", "U"], "Bool"],
  ["allows", ["E", "Int"], "Bool"],
];

const remainder = (x: number, y: number): number => ((x % y) + y) % y;

const builtins: readonly Builtin[] = [
  ["not", ["Bool"], "Bool", (x) => !x],
  ["and", ["Bool", "Bool"], "Bool", (x, y) => x && y],
  ["or", ["Bool", "Bool"], "Bool", (x, y) => x || y],
  ["=>", ["Bool", "Bool", "Bool"], "Bool", (x, y, z) => !x || !y || z],
  ["<", ["Int", "Int"], "Bool", (x, y) => x < y],
  [">", ["Int", "Int"], "Bool", (x, y) => x > y],
  [">=", ["Int", "Int"], "Bool", (x, y) => x >= y],
  ["<=", ["Int", "Int", "Int"], "Bool", (x, y, z) => x <= y && y <= z],
  ["distinct", ["U", "U", "U"], "Bool", (x, y, z) => new Set([x, y, z]).size === 3],
  ["+", ["Int", "Int"], "Int", (x, y) => x + y],
  ["-", ["Int", "Int", "Int"], "Int", (x, y, z) => x - y - z],
  ["-", ["Int"], "Int", (x) => -x],
  ["* 2", ["Int"], "Int", (x) => 2 * x],
  ["abs", ["Int"], "Int", Math.abs],
  ...(["U", "E", "Int", "Bool"] as const).flatMap((sort): readonly Builtin[] => [
    ["=", [sort, sort], "Bool", (x, y) => x === y],
    ["ite", ["Bool", sort, sort], sort, (c, x, y) => (c ? x : y)],
  ]),
];

/** Returns a satisfiable script. `below(n)` is a random number less than n. */
export function trueFormulas(below: (n: number) => number): string {
  const pick = <T>(items: readonly T[]): T => items[below(items.length)];
  const sizes = { U: 1 + below(3), E: 2, Int: 3, Bool: 2 };
  const graphs = new Map<string, number>();
  const operators = [
    ...builtins,
    ...declared.map(([name, domain, range]): Builtin => {
      const meaning = (...at: number[]) => graphs.getOrInsertComputed(`${name} ${at}`, () => below(sizes[range]));
      return [name, domain, range, meaning];
    }),
    ...[0, 1].flatMap((i): Builtin[] => [
      [`e${i}`, [], "E", () => i],
      [`${i}`, [], "Int", () => i],
    ]),
  ];
  const sample = (sort: Sort, scope: Scope, depth: number): Sample => {
    const local = Object.keys(scope).filter((name) => scope[name] === sort);
    if (local.length > 0 && (depth <= 0 || below(3) === 0)) {
      const name = pick(local);
      return { text: name, value: (variables) => variables[name] };
    }
    if (depth > 1 && sort === "Bool" && below(2) === 0) return binder(scope, depth);
    if (depth > 0 && sort === "Int" && below(8) === 0) {
      const { text, value } = sample(sort, scope, depth - 1);
      if (below(2) === 0) return { text: `(mod ${text} 2)`, value: (at) => remainder(value(at), 2) };
      return { text: `(div ${text} 2)`, value: (at) => Math.floor(value(at) / 2) };
    }
    const fitting = operators.filter(([, domain, range]) => range === sort && depth > 0 === domain.length > 0);
    const [name, domain, , meaning] = pick(fitting);
    const operands = domain.map((own) =>
      sample(own, scope, own === "Bool" ? depth - 1 : Math.min(below(2), depth - 1)),
    );
    return {
      text: domain.length === 0 ? name : `(${name} ${operands.map(({ text }) => text).join(" ")})`,
      value: (variables) => Number(meaning(...operands.map(({ value }) => value(variables)))),
    };
  };
  // there are only three names, so binders shadow each other
  const binder = (scope: Scope, depth: number): Sample => {
    const [x, sort] = [pick(["x", "y", "z"]), pick(["U", "U", "U", "Int", "E", "Bool"] as const)];
    const body = sample("Bool", { ...scope, [x]: sort }, depth - 1);
    const kind = pick(["forall", "forall", "exists", "exists", "let"]);
    if (kind === "let") {
      const { text, value } = sample(sort, scope, 1);
      return { text: `(let ((${x} ${text})) ${body.text})`, value: (at) => body.value({ ...at, [x]: value(at) }) };
    }
    const guarded = sort === "Int" ? `(${kind === "forall" ? "=>" : "and"} (<= 0 ${x} 2) ${body.text})` : body.text;
    const values = (at: Values) => Array.from({ length: sizes[sort] }, (_, i) => body.value({ ...at, [x]: i }));
    const fold = kind === "forall" ? Math.min : Math.max;
    return { text: `(${kind} ((${x} ${sort})) ${guarded})`, value: (at) => fold(...values(at)) };
  };
  const macro = sample("Bool", { x: "U", y: "U" }, 3);
  operators.push(["related", ["U", "U"], "Bool", (x, y) => macro.value({ x, y })]);
  const facts = Array.from({ length: 16 }, () => binder({}, 4));
  const elements = Array.from({ length: sizes.U }, (_, i) => `u${i}`);
  return [
    "(declare-sort U 0) (declare-datatype E ((e0) (e1)))",
    ...declared.map(([name, domain, range]) => `(declare-fun ${name} (${domain.join(" ")}) ${range})`),
    ...elements.map((name) => `(declare-const ${name} U)`),
    `(define-fun related ((x U) (y U)) Bool ${macro.text})`,
    `(assert (forall ((x U)) (or false ${elements.map((name) => `(= x ${name})`).join(" ")})))`,
    ...facts.map(({ text, value }) => `(assert ${value({}) === 1 ? text : `(not ${text})`})`),
  ].join("\n");
}
