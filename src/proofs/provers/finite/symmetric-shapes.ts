import { joinAll } from "../../certificate/invariant/join-shapes.ts";
import type { Program } from "../../../core/ir/ir.ts";
import type { Value } from "../../../core/value/value.ts";
import { stringSets } from "../../../semantics/problem/string-sets.ts";
import type { Ground } from "../../../../encodings/tla/values/sym.ts";
import type { SymTable } from "../../../../encodings/tla/values/sym-table.ts";
import { tuning } from "../../../runtime/index.ts";
import { grownVariables } from "../../../../encodings/finite-domains/growth-history.ts";
import { type Shape, totalBits } from "../../../../encodings/finite-domains/shape.ts";
import { rename } from "../../circuits/symmetry/rename.ts";
import { interchangeable } from "../../../engines/shared/symmetry/interchangeable.ts";

/** Closes the shapes under the guessed symmetries that preserve `initial`, the shapes of the initial states. A sample
 *  lacks some images of its rare values, and a search can use only the symmetries of its state bits. A wrong guess adds
 *  unreachable values, which is sound. Returns `shapes` if the result would have too many bits. */
export function symmetricShapes(
  m: SymTable,
  program: Program,
  initial: readonly Shape[],
  shapes: readonly Shape[],
): readonly Shape[] {
  const joinImage = (all: readonly Shape[], swap: Swap): readonly Shape[] =>
    all.map((shape) => joinAll([shape, imageOf(m, shape, swap)]));
  const swaps = [...interchangeable(program), ...stringSets(program).map(({ elements }) => elements)]
    .map((group) => group.slice(1).map((v, i): Swap => new Map<Value, Value>().set(group[i], v).set(v, group[i])))
    .filter((generators) => grownVariables(initial, generators.reduce(joinImage, initial)).length === 0)
    .flat();
  for (let current = shapes; totalBits(current) <= tuning.domains.limits.bits;) {
    const wider = swaps.reduce(
      (all, swap) => (totalBits(all) > tuning.domains.limits.bits ? all : joinImage(all, swap)),
      current,
    );
    if (grownVariables(current, wider).length === 0) return current;
    current = wider;
  }
  return shapes;
}

type Swap = ReadonlyMap<Value, Value>;

/** The parts of the image are not sorted: a join sorts them. */
function imageOf(m: SymTable, { scalars, set, function: f }: Shape, swap: Swap): Shape {
  const image = ({ value }: Ground): Ground => m.ground(rename(swap, value));
  const cells = f?.cells.map((cell) => ({ ...cell, key: image(cell.key), value: imageOf(m, cell.value, swap) })) ?? [];
  const elements = set?.elements.map((e) => ({ ...e, element: image(e.element) })) ?? [];
  return {
    scalars: scalars.map(image),
    set: set && { elements },
    function: f && { ...f, cells },
  };
}
