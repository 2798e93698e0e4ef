import * as fc from "fast-check";

/** A counter from 0 to N with at most one error, so the right verdict is known by construction. */
export interface TinyModel {
  readonly error: "none" | "invariant" | "action property" | "deadlock" | "liveness";
  /** The value of N. */
  readonly size: number;
  /** The temporal property, which a liveness error requires; null: only safety is checked. */
  readonly goal: string | null;
  readonly fairness: string;
  /** Without a temporal property: an invariant violation that only a CONSTRAINT or an ACTION_CONSTRAINT excludes. */
  readonly constraint: "none" | "state" | "step";
  /** The last state has no successor. That is an error unless the deadlock check is off. */
  readonly stops: boolean;
  /** The size of a set of model values that Advance chooses from; 0: there is none. */
  readonly nodes: number;
}

const goals = ["<>(x = Limit)", "(x = 0) ~> (x = Limit)", "\\A i \\in 1..2 : <>[](x >= i)"];

export const tinyModel: fc.Arbitrary<TinyModel> = fc
  .record({
    error: fc.constantFrom("none", "none", "invariant", "action property", "deadlock", "liveness"),
    size: fc.integer({ min: 2, max: 3 }),
    goal: fc.oneof(fc.constant(null), fc.constant(null), fc.constant(null), fc.constantFrom(...goals)),
    fairness: fc.constantFrom("WF_vars(Advance)", "SF_vars(Advance)", "WF_x(Advance)"),
    constraint: fc.constantFrom("none", "none", "state", "step"),
    stops: fc.boolean(),
    // a proof for any size needs Z3, which is slow
    nodes: fc.oneof({ weight: 100, arbitrary: fc.constant(0) }, { weight: 1, arbitrary: fc.constantFrom(2, 5) }),
  })
  .map((model) => {
    const goal = model.goal ?? (model.error === "liveness" ? goals[0] : null);
    const constraint = goal === null && model.error === "none" ? model.constraint : "none";
    return { ...model, goal, constraint, stops: model.stops || model.error === "deadlock" };
  });

export interface TinyDefinition {
  readonly name: string;
  readonly parameters?: string;
  readonly body: string;
  /** Another body, which tends to change the verdict. An override can restore the right one. */
  readonly decoy?: string;
}

/**
 * Returns the definitions over the variables x and y and the constants N and Node, each before its uses. Advance counts
 * x up, Reset sets it back, Fail sets y and so violates Safe, and Stay stutters at the end. `Steps` is the next-state
 * relation. None says `UNCHANGED vars`, which TLC cannot evaluate if `vars` comes from an INSTANCE.
 */
export function definitionsOf(model: TinyModel): readonly TinyDefinition[] {
  const { error, goal, fairness, constraint, stops, nodes } = model;
  const flag = (name: string, value: boolean): TinyDefinition => ({
    name,
    body: value ? "TRUE" : "FALSE",
    decoy: value ? "FALSE" : "TRUE",
  });
  const advance = "x < Limit /\\ x' = Up(x) /\\ y' = y";

  /** With five nodes, Fail needs more than three of them, so that a model with smaller constants lacks the error. */
  const crowd = nodes > 4 ? "(\\E a, b, c \\in Node : a # b /\\ a # c /\\ b # c /\\ Node # {a, b, c}) /\\ " : "";
  return [
    { name: "vars", body: "<<x, y>>" },
    { name: "Limit", body: "N", decoy: "1" },
    { name: "Up", parameters: "(a)", body: "a + 1", decoy: "a" },
    flag("MayFail", error === "invariant" || constraint !== "none"),
    flag("MayReset", error === "liveness" || error === "action property"),
    { name: "Start", body: "x = 0 /\\ y = FALSE", decoy: "x = Limit /\\ y = FALSE" },
    { name: "Advance", body: nodes === 0 ? advance : `\\E n \\in Node : ${advance}` },
    { name: "Reset", body: "MayReset /\\ x = 1 /\\ x' = 0 /\\ y' = y", decoy: "x = Limit /\\ UNCHANGED <<x, y>>" },
    {
      name: "Fail",
      body: `${crowd}MayFail /\\ x = 2 /\\ y' = TRUE /\\ x' = x`,
      decoy: "x = 1 /\\ y' = TRUE /\\ x' = x",
    },
    { name: "Stay", body: `x = ${stops ? "Limit + 1" : "Limit"} /\\ UNCHANGED <<x, y>>` },
    { name: "Steps", body: "Advance \\/ Reset \\/ Fail \\/ Stay", decoy: "Advance \\/ Stay" },
    { name: "Types", body: "x \\in 0..N /\\ y \\in BOOLEAN" },
    { name: "Safe", body: "~y", decoy: "x >= 0" },
    { name: "Small", body: "x < 2", decoy: "x < 9" },
    { name: "Slow", body: "x' < 2", decoy: "x' < 9" },
    { name: "AlwaysSafe", body: "[]Safe" },
    { name: "Grows", body: `[][x' ${error === "liveness" ? "+ 1 " : ""}>= x]_vars` },
    { name: "Goal", body: goal ?? goals[0] },
    { name: "Behaviours", body: `Start /\\ [][Steps]_vars /\\ ${fairness}` },
  ];
}
