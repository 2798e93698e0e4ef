import { checksOf } from "../../core/ir/checks-of.ts";
import type { Problem } from "../../core/ir/ir.ts";
import { mentionsPrime } from "../../core/ir/mentions-prime.ts";
import { NameSupply } from "../text/name-supply.ts";
import { expressionText, type Scope } from "./expression-text.ts";
import type { Monitor } from "./monitor.ts";
import { relationText } from "./relation-text.ts";

/** Definitions for a module with the lines of a monitor. */
export interface ProgressLines {
  readonly lines: readonly string[];
  /** The definition that says what values the variables have, by its name. */
  readonly types: string;
}

/** What is true of the remembered state and the present one where every step makes progress: an action property such as
 *  `[][count' < count]_vars` says it of two states in a row, and mostly it is so of any two. Null: there is no such
 *  property, or more than one thing has to happen again and again. `types`: texts of the sets of the spec's variables. */
export function progressLines(
  { content, pieces }: Monitor,
  problem: Problem,
  types: ReadonlyMap<string, string>,
  scope: Scope,
  taken: readonly string[],
): ProgressLines | null {
  const { names, conditions, chosen, throughout, persistent } = content;
  const [condition] = conditions;
  if (conditions.length !== 1 || condition.kind !== "once" || condition.keys.length > 0 || chosen.length > 0)
    return null;
  const supply = new NameSupply(new Set(taken));
  const earlier = { mark: names.mark, instance: supply.global("Earlier") };
  const steps = checksOf(problem, "required", "step").flatMap(({ expr }) => {
    const action = expr.kind === "box-action" ? expr.action : expr;
    const text = relationText(problem.program, action, scope.sources, earlier);
    return text === null ? [] : [`(${text})`];
  });
  if (steps.length === 0) return null;
  const { marked, mark, relevant, begun, ready } = names;
  const variables = [...types.keys()];
  const state = `[${variables.map((name) => `${name} |-> ${name}`).join(", ")}]`;
  const flags = [marked, relevant, begun, ready, condition.met].filter((name) => name !== null);
  // it may also have happened in a state that nothing leads out of
  const taking = pieces.find(({ name }) => name === condition.calls.taken)?.expr;
  const idle = (taking?.kind === "or" ? taking.items : []).filter((item) => !mentionsPrime(problem.program, item));
  const still = [...idle.map((item) => expressionText(scope, item)), throughout, ...persistent];
  const ended = idle.length === 0 ? "" : ` \\/ (${still.filter((text) => text !== null).join(" /\\ ")})`;
  const typing = supply.global("WatchedTypes");
  return {
    types: typing,
    lines: [
      "",
      `${earlier.instance} ==`,
      `  INSTANCE ${scope.lowered.program.name} WITH ${variables.map((name) => `${name} <- ${mark}.${name}`).join(", ")}`,
      `${typing} ==`,
      ...[...types].map(([name, set]) => `  /\\ ${name} \\in ${set}`),
      `  /\\ ${mark} \\in [${[...types].map(([name, set]) => `${name} : ${set}`).join(", ")}]`,
      ...flags.map((name) => `  /\\ ${name} \\in BOOLEAN`),
      // what the first state has to be is often so of all others
      ...(relevant === null
        ? []
        : [
            `${supply.global("Chosen")} == ${marked} => ${relevant}`,
            `${supply.global("Lasting")} == ${relevant} => ${content.first}`,
          ]),
      ...steps.flatMap((step) => [
        `${supply.global("Progress")} ==`,
        `  /\\ ${condition.met} => ${marked}`,
        `  /\\ ${marked} => ${mark} = ${state} \\/ ${step}`,
        `  /\\ ${condition.met} => ${step}${ended}`,
      ]),
    ],
  };
}
