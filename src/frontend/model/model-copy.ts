import type { DefId, Expr, Program } from "../../core/ir/ir.ts";
import { reachable } from "../../core/ir/reachable.ts";
import type { Lowered } from "../lower/lowered.ts";
import type { Model } from "./model.ts";
import { modelValueOrder } from "../../core/value/construct.ts";

type Literal = Extract<Expr, { kind: "literal" }>;

/** A model as plain data, so that another thread need not read it again. `reviveModel` makes a model of it. */
export interface ModelCopy {
  readonly model: Omit<Model, "host" | "lowered">;
  readonly lowered: LoweredCopy | null;
  /** Texts of files that the first thread has in memory. */
  readonly texts: ReadonlyMap<string, string>;
  /** Whether other files are read from the disk. */
  readonly disk: boolean;
  readonly environment: ReadonlyMap<string, string> | undefined;
}

interface LoweredCopy extends Omit<Lowered, "program" | "find"> {
  readonly program: Omit<Program, "outside">;
  /** CHOOSE depends on the order of model values, so the other thread makes them in this order before any other. */
  readonly order: readonly string[];
  /** What `find` knows. */
  readonly definitions: ReadonlyMap<string, DefId>;
  /** The literals of the program whose values a copy loses the class of. */
  readonly composite: readonly Literal[];
}

/** What to send to another thread; null where only this thread can read the model's files. Cost: a walk over the
 *  program here, and a copy of it in each thread. */
export function copyOf({ host: { shared, environment }, lowered, ...model }: Model): ModelCopy | null {
  if (shared === undefined) return null;
  return {
    model,
    lowered: lowered === null ? null : copyOfLowered(lowered),
    texts: shared.texts,
    disk: shared.disk,
    environment,
  };
}

function copyOfLowered({ program: { outside, ...program }, find, ...lowered }: Lowered): LoweredCopy {
  const definitions = lowered.names.flatMap((name) => {
    const definition = find(name);
    return definition === null ? [] : [[name, definition.id] as const];
  });
  const bodies = [
    ...[...program.definitions, ...lowered.instances.definitions].map((d) => d.body),
    ...program.assumptions.map((a) => a.expr),
  ];
  const composite = bodies.flatMap((body) =>
    [...reachable(body)].filter((e): e is Literal => e.kind === "literal" && typeof e.value === "object"),
  );
  return { ...lowered, program, definitions: new Map(definitions), composite, order: modelValueOrder() };
}
