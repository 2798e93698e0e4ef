// Random graphs of Quint modules with clashing names, nested instances and re-exports. The specs are deterministic, and
// each step of the module `main` stores all values that it can name in the variable `out`.
//
// Quint's evaluator is no reference for two kinds of graphs, which are not generated. It keeps one copy of an instance
// even if the module around it is instantiated twice, and it forgets the constants of an instance that is exported.

interface Entry {
  /** "leaked": a constant of an instance, which importers see too. It only takes part in clashes. */
  readonly kind: "pure" | "operator" | "state" | "action" | "const" | "leaked";
  /** Equal for two imports of the same thing. */
  readonly origin: string;
}

interface Module {
  readonly name: string;
  readonly text: string;
  readonly exported: ReadonlyMap<string, Entry>;
  readonly constant: string | null;
  readonly hasInstance: boolean;
}

const pool = ["a", "b", "c", "d", "e", "f", "g"];

const namesOf = (scope: ReadonlyMap<string, Entry>, ...kinds: string[]): string[] =>
  [...scope].flatMap(([name, { kind }]) => (kinds.includes(kind) ? name : []));

/** Returns generators of numbers, of elements, and of integer expressions over the names of some kinds. */
function choices(random: () => number) {
  const below = (n: number): number => Math.floor(random() * n);
  const pick = <T>(all: readonly T[]): T => all[below(all.length)];
  const expression = (scope: ReadonlyMap<string, Entry>, kinds: string[], depth = 2): string => {
    const [values, operators] = [namesOf(scope, ...kinds), namesOf(scope, "operator")];
    const part = (inner = scope): string => expression(inner, kinds, depth - 1);
    const rule = depth === 0 ? 0 : below(5);
    if (rule === 0) return values.length > 0 && random() < 0.8 ? pick(values) : `${1 + below(99)}`;
    if (rule === 1 && operators.length > 0) return `${pick(operators)}(${part()})`;
    if (rule !== 2 || depth < 2) return `(${part()} + ${2 + below(5)} * ${part()})`;
    const local = pick(pool);
    const inner = new Map(scope).set(local, { kind: "pure", origin: "" });
    return `Set(${part()}).fold(0, (sum, ${local}) => ${part(inner)})`;
  };

  return { below, pick, expression };
}

/** Returns the text of a spec. */
export function randomModules(random: () => number): string {
  const { below, pick, expression } = choices(random);
  const modules: Module[] = [];
  const spent = new Set<Module>(); // modules with an instance are used once

  const moduleOf = (name: string): Module => {
    const scope = new Map<string, Entry>();
    const exported = new Map<string, Entry>();
    const lines: string[] = [];
    const [inits, steps]: string[][] = [[], []];
    const declare = (kind: Entry["kind"], line: (own: string) => string): string | null => {
      const own = pick(pool);
      if (scope.has(own)) return null;
      lines.push(line(own));
      for (const table of [scope, exported]) table.set(own, { kind, origin: name });
      return own;
    };
    const constant = name !== "main" && random() < 0.5 ? declare("const", (own) => `const ${own}: int`) : null;
    let hasInstance = false;
    for (let i = 0; i < (name === "main" ? 5 : 3) && modules.length > 0; i++) {
      const proto = pick(modules);
      if (spent.has(proto)) continue;
      const form = proto.constant === null ? pick(["*", "as", "name"]) : pick(["*", "as"]);
      const alias = `${name}_${i}`;
      const prefix = form === "as" ? `${alias}::` : "";
      const actions = [`init_${proto.name}`, `step_${proto.name}`];
      const chosen = [...new Set([pick(namesOf(proto.exported, "pure", "operator", "state", "action")), ...actions])];
      const added = [...proto.exported]
        .filter(([own]) => form !== "name" || chosen.includes(own))
        .map(([own, { kind, origin }]): [string, Entry] => [
          prefix + own,
          { kind, origin: proto.constant === null ? origin : alias },
        ]);
      if (added.some(([own, { origin }]) => (scope.get(own)?.origin ?? origin) !== origin)) continue;
      const value = proto.constant === null ? "" : `(${proto.constant} = ${expression(scope, ["pure", "const"], 1)})`;
      const tails = form === "name" ? chosen.map((own) => `.${own}`) : [form === "*" ? ".*" : ` as ${alias}`];
      const isExported = proto.constant === null && form !== "as" && random() < 0.5;
      for (const keyword of isExported ? ["import", "export"] : ["import"])
        lines.push(...tails.map((tail) => `${keyword} ${proto.name}${value}${tail}`));
      for (const [own, entry] of added) {
        scope.set(own, entry.kind === "const" ? { ...entry, kind: "pure" } : entry);
        if (entry.kind === "const" || entry.kind === "leaked") exported.set(own, { ...entry, kind: "leaked" });
        else if (isExported) exported.set(own, entry);
        else exported.delete(own); // an import hides an earlier export
      }
      inits.push(prefix + actions[0]);
      steps.push(prefix + actions[1]);
      if (proto.hasInstance) spent.add(proto);
      hasInstance ||= proto.hasInstance || proto.constant !== null;
    }
    const [pure, any] = [
      ["pure", "const"],
      ["pure", "const", "state"],
    ];
    declare("pure", (own) => `pure val ${own} = ${expression(scope, pure)}`);
    declare("operator", (own) => `pure def ${own}(n) = n + ${expression(scope, pure)}`);
    const variable = declare("state", (own) => `var ${own}: int`);
    declare("state", (own) => `val ${own} = ${expression(scope, any)}`);
    if (variable !== null) {
      inits.push(`${variable}' = ${expression(scope, pure)}`);
      steps.push(`${variable}' = ${expression(scope, any)}`);
    }
    if (name === "main") {
      const values = [...namesOf(scope, ...any), ...namesOf(scope, "operator").map((own) => `${own}(1)`)];
      lines.push("var out: List[int]", "var time: int", "val isEarly = time < 3");
      inits.push("out' = []", "time' = 0");
      steps.push(`out' = out.concat([${values.join(", ")}])`, "time' = time + 1");
    }
    for (const [action, parts] of [
      [`init_${name}`, inits],
      [`step_${name}`, steps],
    ] as const) {
      lines.push(`action ${action} = all { ${["true", ...parts].join(", ")} }`);
      exported.set(action, { kind: "action", origin: name });
    }
    return { name, text: `module ${name} {\n  ${lines.join("\n  ")}\n}\n`, exported, constant, hasInstance };
  };

  for (let i = 2 + below(4); i > 0; i--) modules.push(moduleOf(`m${i}`));
  return [...modules, moduleOf("main")].map(({ text }) => text).join("");
}
