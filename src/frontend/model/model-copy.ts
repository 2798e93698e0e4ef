import type { DefId, Expr, Problem, Program } from "../../core/ir/ir.ts";
import { reachable } from "../../core/ir/reachable.ts";
import type { Lowered } from "../lower/lowered.ts";
import type { Model } from "./model.ts";
import { modelValueOrder } from "../../core/value/construct.ts";
import { formulasOf } from "../config/assemble.ts";

type Literal = Extract<Expr, { kind: "literal" }>;

/** A model as plain data, so that another thread need not read it again. `reviveModel` turns it back into a model. */
export interface ModelCopy {
  readonly model: Omit<Model, "host" | "lowered" | "problem">;
  readonly problem?: Omit<Problem, "program"> & Pick<LoweredCopy, "program">;
  readonly lowered: LoweredCopy | null;
  /** The texts of the files that the sending thread holds in memory. */
  readonly texts: ReadonlyMap<string, string>;
  /** Whether other files are read from the disk. */
  readonly disk: boolean;
  readonly environment: ReadonlyMap<string, string> | undefined;
}

/** `Lowered` without its functions, which cannot be cloned. */
interface LoweredCopy extends Omit<Lowered, "program" | "find"> {
  readonly program: Omit<Program, "outside">;
  /** CHOOSE depends on the order of model values, so the receiving thread first creates them in this order. */
  readonly order: readonly string[];
  /** The id of each name, from which the receiver rebuilds `Lowered.find`. */
  readonly definitions: ReadonlyMap<string, DefId>;
  /** The literals with composite values, which lose their class when they are cloned. */
  readonly composite: readonly Literal[];
}

/**
 * Returns a copy to send to another thread; null if only this thread can read the model's files. It costs one traversal
 * of the program here, and one clone of it per thread.
 */
export function copyOf({ host: { shared, environment }, lowered, problem, ...model }: Model): ModelCopy | null {
  if (shared === undefined) return null;
  return {
    model,
    lowered: lowered === null ? null : copyOfLowered(lowered, problem),
    ...(problem && { problem: { ...problem, program: withoutOutside(problem.program) } }),
    texts: shared.texts,
    disk: shared.disk,
    environment,
  };
}

const withoutOutside = ({ outside, ...program }: Program): LoweredCopy["program"] => program;

function copyOfLowered({ program, find, ...lowered }: Lowered, problem: Problem | undefined): LoweredCopy {
  const definitions = lowered.names.flatMap((name) => {
    const definition = find(name);
    return definition === null ? [] : [[name, definition.id] as const];
  });
  const bodies = [
    ...[...program.definitions, ...lowered.instances.definitions].map((d) => d.body),
    ...program.assumptions.map((a) => a.expr),
    ...(problem === undefined ? [] : [...formulasOf(problem), ...problem.program.definitions.map((d) => d.body)]),
  ];
  const literals = bodies.flatMap((body) =>
    [...reachable(body)].filter((e): e is Literal => e.kind === "literal" && typeof e.value === "object"),
  );
  const composite = [...new Set(literals)];
  return {
    ...lowered,
    program: withoutOutside(program),
    definitions: new Map(definitions),
    composite,
    order: modelValueOrder(),
  };
}
