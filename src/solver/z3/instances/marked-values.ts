import { remember } from "../../../base/remember.ts";
import type { Marked } from "../quantified.ts";
import type { Candidates } from "./candidates.ts";
import type { Node } from "./kernel/formula-table.ts";
import type { PartialModel } from "./partial-model.ts";

/** These bound the search through nested quantifiers. */
const limits = { markers: 200, visits: 1e6 };

const isMarker = ({ symbol }: Node): boolean => symbol !== null && /^shown\d+$/.test(symbol.name);

/** Returns the markers of a formula that the model reaches. The formula is built from conjunctions, disjunctions and
 *  existential quantifiers, and a marker is reached if the conjuncts beside it are true. */
export function markedValues(shown: Node, model: PartialModel, candidates: Candidates): readonly Marked[] {
  const maxVisits = model.visits + limits.visits;
  const hasMarker: (node: Node) => boolean = remember((node: Node) => {
    const body = node.symbol?.quantifier?.body;
    return isMarker(node) || (body === undefined ? node.operands.some(hasMarker) : hasMarker(body));
  });
  function* reached(node: Node, wanted: boolean, variables: readonly number[]): Generator<Marked> {
    const { operator, operands, symbol } = node;
    const evaluate = model.evaluator(variables);
    if (operator === "not") yield* reached(operands[0], !wanted, variables);
    else if (symbol === null) {
      if (wanted && operands.some((guard) => !hasMarker(guard) && evaluate(guard) !== 1)) return;
      for (const operand of operands.filter(hasMarker)) yield* reached(operand, wanted, variables);
    } else {
      const values = operands.map(evaluate);
      if (isMarker(node)) yield { marker: symbol.name, values };
      else if (symbol.quantifier !== null)
        for (const { value } of candidates.of(symbol, values))
          if (model.visits < maxVisits) yield* reached(symbol.quantifier.body, wanted, [...values, value]);
    }
  }
  return reached(shown, true, []).take(limits.markers).toArray();
}
