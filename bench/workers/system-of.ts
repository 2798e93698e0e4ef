import { diskHost } from "../../src/frontend/model/disk-host.ts";
import { pose } from "../../src/frontend/model/index.ts";
import { readModel } from "../../src/frontend/model/read-model.ts";
import { Ic3 } from "../../src/engines/ic3/ic3.ts";
import type { Program } from "../../src/core/ir/ir.ts";
import { createMachine } from "../../src/eval/symbolic/index.ts";
import { buildSystem } from "../../src/transforms/finite-domains/build-system.ts";
import { openSystem } from "../../src/transforms/finite-domains/open-system.ts";
import type { Shape } from "../../src/transforms/finite-domains/shape.ts";
import type { TransitionSystem } from "../../src/transforms/finite-domains/transition-system.ts";
import { not } from "../../src/solver/term/term-table.ts";
import { bitOf, isPositive } from "../../src/transforms/finite-domains/cube.ts";
import type { Model } from "./proved-models.ts";

export interface Subject {
  readonly program: Program;
  readonly system: TransitionSystem;
}

/** The system that `prove` would find the proof on: the last one, where shapes grow by what is reachable. Throws if
 *  there is none. */
export async function systemOf(model: Model): Promise<Subject> {
  const { problem, diagnostics } = pose(readModel({ spec: model.spec, config: model.config }, diskHost()));
  if (problem === null) throw new Error(diagnostics.map((d) => d.message).join("\n"));
  const { program } = problem;
  const machine = createMachine(program, "bits", {}, null);
  const safe = { ...problem, liveness: [] };
  const built = await buildSystem(machine, safe, () => false);
  if (built.kind === "system") return { program, system: built.system };
  if (built.kind === "stopped" || built.growth === null) throw new Error(`${model.name} has shapes`);
  const { initial } = built.growth;
  let shapes: readonly Shape[] = built.growth.start;
  for (;;) {
    const { system, widen } = openSystem(machine, safe, initial, shapes, false);
    const result = await new Ic3(system, { images: (cube) => [cube], stop: () => Promise.resolve(false) }).run();
    if (result.kind === "proved") return { program, system };
    if (result.kind !== "reachable") throw new Error(result.kind);
    const terms = system.bits.map((b) => b.term);
    shapes = await widen(
      result.excluded.map((cube) =>
        not(system.table.all(cube.map((l) => (isPositive(l) ? terms[bitOf(l)] : not(terms[bitOf(l)]))))),
      ),
    );
  }
}
