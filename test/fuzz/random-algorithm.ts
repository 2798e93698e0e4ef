// Generates random PlusCal algorithms for `random-algorithms.test.ts`, which compares their translations with stored
// results of the standard translator. Any change to the order or number of random draws invalidates those results.

/** A seeded random generator (Mulberry32), which is the same on all platforms. */
class Dice {
  #state: number;

  constructor(seed: number) {
    this.#state = Math.imul(seed + 1, 0x9e3779b1);
  }

  /** Returns an integer from 0 to `count` - 1. */
  below(count: number): number {
    this.#state = (this.#state + 0x6d2b79f5) | 0;
    let mixed = Math.imul(this.#state ^ (this.#state >>> 15), 1 | this.#state);
    mixed = (mixed + Math.imul(mixed ^ (mixed >>> 7), 61 | mixed)) ^ mixed;
    return ((mixed ^ (mixed >>> 14)) >>> 0) % count;
  }

  chance(percent: number): boolean {
    return this.below(100) < percent;
  }

  one<T>(items: readonly T[]): T {
    return items[this.below(items.length)];
  }

  /** Returns between `min` and `max` items. */
  many<T>(max: number, make: (index: number) => T, min = 0): readonly T[] {
    return Array.from({ length: min + this.below(max - min + 1) }, (_, i) => make(i));
  }
}

/** The names that statements may use. */
interface UsableNames {
  readonly variables: readonly string[];
  readonly labels: readonly string[];
  /** Whether the statements are in a procedure, and so may return. */
  readonly procedure: boolean;
  /**
   * Null, except inside a macro or a `with`. There, labels and loops are not allowed, so each variable can be assigned
   * only once, and this lists those that are still available.
   */
  readonly assignable: string[] | null;
}

/** Returns a module with a random PlusCal algorithm in either syntax. Names repeat across scopes, statements nest, and
 *  some algorithms are invalid. */
export function randomAlgorithm(seed: number): string {
  return new AlgorithmWriter(new Dice(seed)).module();
}

class AlgorithmWriter {
  readonly #dice: Dice;
  readonly #braces: boolean; // C-syntax rather than P-syntax
  readonly #shared: readonly string[];
  readonly #macros: string[] = [];
  readonly #procedures: string[] = []; // as "name/arity"
  #label = 0; // the number of the next label

  constructor(dice: Dice) {
    this.#dice = dice;
    this.#braces = dice.chance(50);
    this.#shared = ["x", "y", "seen"].slice(0, 1 + dice.below(3));
  }

  module(): string {
    const dice = this.#dice;
    const options = ["-noDoneDisjunct", "-termination"].filter(() => dice.chance(15));
    if (dice.chance(20)) options.push(dice.one(["-wf", "-sf", "-wfNext", "-nof"]));
    if (dice.chance(80)) options.push("-label");
    const parts = [
      this.#variables(this.#shared),
      dice.chance(30)
        ? this.#block("define", "Small(n) == n < 3\n  Both == /\\ Small(x)\n          /\\ x # 1", "define")
        : "",
      ...dice.many(2, (i) => this.#macro(`change${i}`)),
      ...dice.many(2, (i) => this.#procedure(dice.chance(20) ? "Work" : `run${i}`)),
      dice.chance(70) ? dice.many(3, (i) => this.#process(i), 1).join("\n") : this.#body(this.#scope([]), null),
    ];
    const text = parts.filter((part) => part !== "").join("\n");
    const head = `${dice.chance(10) ? "--fair algorithm" : "--algorithm"} random`;
    const algorithm = this.#braces ? `${head} {\n${text}\n}` : `${head}\n${text}\nend algorithm;`;
    return `---- MODULE Random ----\nEXTENDS Integers, Sequences, TLC\n\\* PlusCal options (${options.join(", ")})\n(* ${algorithm} *)\n====\n`;
  }

  #scope(own: readonly string[], procedure = false): UsableNames {
    return { variables: [...this.#shared, ...own], labels: [], procedure, assignable: null };
  }

  #variables(names: readonly string[], word = "variables"): string {
    if (names.length === 0) return "";
    const dice = this.#dice;
    const first = (name: string): string =>
      `${name}${dice.one([" = 0", " = 0", " = <<1, 2>>", "", " \\in {0, 1}", " = [a |-> 1, x |-> 2]"])}`;
    return `${word} ${names.map(first).join(dice.one([", ", "; "]))};`;
  }

  #block(before: string, text: string, end: string): string {
    return this.#braces ? `${before} {\n  ${text}\n}` : `${before}\n  ${text}\nend ${end};`;
  }

  #macro(name: string): string {
    const parameter = this.#dice.one(["a", "x"]);
    const scope = { ...this.#scope([parameter]), assignable: [parameter] };
    const text = this.#statements(scope, 2);
    this.#macros.push(name);
    return this.#block(`macro ${name}(${parameter})${this.#braces ? "" : " begin"}`, text, "macro");
  }

  #procedure(name: string): string {
    const dice = this.#dice;
    const own = ["n", "m"].filter(() => dice.chance(50));
    const parameters = own.map((one) => (dice.chance(30) ? `${one} = 1` : one)).join(", ");
    const locals = dice.chance(30) ? ["rest"] : [];
    this.#procedures.push(`${name}/${own.length}`);
    const words = this.#variables(locals).replace(/ \\in \{0, 1\}/g, " = 1");
    return `procedure ${name}(${parameters})\n${words}${this.#body(this.#scope([...own, ...locals], true), "procedure")}`;
  }

  #process(index: number): string {
    const dice = this.#dice;
    const name = dice.one(["client", "server", "Work"]) + index;
    const set = dice.chance(70) ? ` \\in {${10 * index}, ${10 * index + 1}}` : ` = ${10 * index}`;
    const fair = dice.one(["", "", "fair ", "fair+ "]);
    const own = ["n", "mine"].filter(() => dice.chance(40));
    const head = this.#braces ? `process (${name}${set})` : `process ${name}${set}`;
    return `${fair}${head}\n${this.#variables(own)}${this.#body(this.#scope(own), "process")}`;
  }

  #body(scope: UsableNames, word: string | null): string {
    const labels = ["A", "B", "C"].map((letter) => `${letter}${this.#dice.one(["", this.#label++])}`);
    const used = labels.slice(0, 1 + this.#dice.below(3));
    const inner = { ...scope, labels: used };
    const text = used
      .map((label) => `${label}:${this.#dice.one(["", "", "", "", "+", "-"])} ${this.#statements(inner, 3)}`)
      .join("\n  ");
    if (this.#braces) return `{\n  ${text}\n}`;
    return `begin\n  ${text}${word === null ? "" : `\nend ${word};`}`;
  }

  #statements(scope: UsableNames, depth: number): string {
    return this.#dice.many(3, (i) => this.#statement(scope, depth, i > 0), 1).join("\n  ");
  }

  #statement(scope: UsableNames, depth: number, mayHaveLabel: boolean): string {
    const dice = this.#dice;
    const label = scope.assignable === null && mayHaveLabel && dice.chance(12) ? `L${this.#label++}: ` : "";
    const simple = depth === 0 || dice.chance(55);
    return `${label}${simple ? this.#simple(scope) : this.#compound(scope, depth - 1)}`;
  }

  #simple(scope: UsableNames): string {
    const dice = this.#dice;
    const value = (): string => this.#value(scope);
    const variable = (): string =>
      scope.assignable === null ? dice.one(scope.variables) : (scope.assignable.pop() ?? "");
    const assigned = variable();
    if (assigned === "") return `await ${this.#test(scope)};`;
    switch (dice.below(12)) {
      case 0:
        return `await ${this.#test(scope)};`;
      case 1:
        return "skip;";
      case 2:
        return `print <<"at", ${value()}>>;`;
      case 3:
        return `assert ${this.#test(scope)};`;
      case 4:
        return `${assigned}[${value()}] := ${value()};`;
      case 5:
        return `${assigned}[1] := ${value()} || ${variable() || assigned}[2] := ${value()};`;
      case 6:
        return this.#macros.length > 0
          ? `${dice.one(this.#macros)}(${dice.one([assigned, `${assigned}[1]`])});`
          : "skip;";
      case 7:
        return this.#jump(scope);
      default:
        return `${assigned} := ${value()};`;
    }
  }

  #jump(scope: UsableNames): string {
    const dice = this.#dice;
    if (scope.assignable !== null) return "skip;";
    const target = dice.one([...scope.labels, "Done"]);
    const [name, count] = dice.one([...this.#procedures, ""]).split("/");
    if (name === "" || dice.chance(40)) return scope.procedure && dice.chance(70) ? "return;" : `goto ${target};`;
    const call = `call ${name}(${Array.from({ length: Number(count) }, () => this.#value(scope)).join(", ")});`;
    return `${call}${dice.one(["", "", scope.procedure ? " return;" : "", ` goto ${target};`])}`;
  }

  #compound(scope: UsableNames, depth: number): string {
    const dice = this.#dice;
    const inner = (within = scope): string => this.#statements(within, depth);
    const braces = (text: string): string => `{ ${text} }`;
    switch (dice.below(scope.assignable === null ? 4 : 3)) {
      case 0: {
        const other = dice.chance(50) ? inner() : null;
        if (this.#braces)
          return `if (${this.#test(scope)}) ${braces(inner())}${other === null ? "" : ` else ${braces(other)}`};`;
        const middle = dice.chance(25) ? `\n  elsif ${this.#test(scope)} then ${inner()}` : "";
        return `if ${this.#test(scope)} then ${inner()}${middle}${other === null ? "" : `\n  else ${other}`}\n  end if;`;
      }
      case 1: {
        const branches = dice.many(3, () => inner(), 2);
        if (this.#braces) return `either ${branches.map(braces).join(" or ")};`;
        return `either ${branches.join("\n  or ")}\n  end either;`;
      }
      case 2: {
        const bound = { ...scope, assignable: scope.assignable ?? [...this.#shared] };
        const [name, relation] = [dice.one(["z", "w"]), dice.one([" \\in {1, 2}", ` = ${this.#value(scope)}`])];
        if (this.#braces) return `with (${name}${relation}) ${braces(inner(bound))};`;
        return `with ${name}${relation} do ${inner(bound)}\n  end with;`;
      }
      default: {
        const test = dice.chance(30) ? "TRUE" : this.#test(scope);
        return this.#braces ? `while (${test}) ${braces(inner())};` : `while ${test} do ${inner()}\n  end while;`;
      }
    }
  }

  #test(scope: UsableNames): string {
    const value = (): string => this.#value(scope);
    return this.#dice.one([
      `${value()} < 3`,
      `${value()} = ${value()}`,
      `\\E i \\in 1..2 : ${value()} # i`,
      `~(${value()} > 1)`,
    ]);
  }

  #value(scope: UsableNames): string {
    const dice = this.#dice;
    const variable = dice.one(scope.variables);
    return dice.one([
      variable,
      variable,
      `${variable} + 1`,
      "1",
      `Len(${variable})`,
      `[x |-> ${variable}]`,
      `${variable}.x`,
      "self",
    ]);
  }
}
