import { spend, ticks } from "../../../runtime/index.ts";
import type { Formula } from "../../../semantics/temporal/formula.ts";
import { type Acceptance, type EdgeTest, satisfying } from "./acceptance.ts";
import type { AtomSummary } from "./atom-summary.ts";

/** A strongly connected component of the product with several vertices. */
export interface Component {
  someVertex(test: (node: number, state: number) => boolean): boolean;
  /** Tests the edges that leave one of its vertices for another, if a fair cycle may take them. */
  someEdge(node: number, state: number, test: EdgeTest): boolean;
}

/** Returns the ENABLED of each strongly fair action that the component enables and never takes. If there is none, a cycle
 *  through all its edges is fair. Null: no cycle in it is fair. Throws AtomFails. */
export function starvedActions(
  { product, recurring, strong }: Acceptance,
  component: Component,
): readonly Formula[] | null {
  const { tableau, valuation } = product;
  if (!tableau.promises.every((promise) => component.someVertex((_, state) => !tableau.owes(state, promise))))
    return null;
  if (recurring.length + strong.length === 0) return [];
  spend((recurring.length + strong.length) * ticks.productVertex);
  const { summary } = valuation;
  summarize(component, summary);
  const isMet = (f: Formula): boolean => {
    const known = summary.isSatisfiable(f);
    if (typeof known === "boolean") return known;
    const test = satisfying(product, f);
    return component.someVertex((node, state) => known(node) && component.someEdge(node, state, test));
  };
  const isEnabled = (f: Formula): boolean => {
    const known = summary.isSatisfiable(f);
    if (typeof known === "boolean") return known;
    return component.someVertex((node) => known(node) && valuation.holds(f, node, null));
  };
  if (!recurring.every(isMet)) return null;
  return strong.filter(({ enabled, taken }) => isEnabled(enabled) && !isMet(taken)).map(({ enabled }) => enabled);
}

/** Each vertex is the source of an edge, so this covers all states too. */
function summarize(component: Component, summary: AtomSummary): void {
  summary.clear();
  const add: EdgeTest = (node, _, edge) => {
    summary.add(node, edge);
    return false;
  };
  component.someVertex((node, state) => component.someEdge(node, state, add));
}
