import { spend, ticks } from "../../../../runtime/index.ts";
import { nodeKind, type Term, type TermTable } from "../../../../solver/term/term-table.ts";
import { coneOf, operandsOf } from "./cone.ts";

export interface Substitution<Atom> {
  /** Precondition: the term is older than the substitution. */
  readonly dependsOnAtoms: (term: Term) => boolean;
  /** Returns the roots with a term in the place of each atom. */
  readonly with: (termOf: (atom: Atom) => Term) => readonly Term[];
}

/** Prepares to replace the variables in `atoms`, by their nodes, many times over. A call builds only the gates whose
 *  operands differ from those of the call before. */
export function substitution<Atom>(
  terms: TermTable,
  roots: readonly Term[],
  atoms: ReadonlyMap<number, Atom>,
): Substitution<Atom> {
  const depends = new Uint8Array(terms.size);
  for (let node = 1; node < terms.size; node++)
    depends[node] = Number(atoms.has(node) || operandsOf(terms, node).some((term) => depends[term >> 1] === 1));
  const nodes = coneOf(terms, roots).filter((node) => depends[node] === 1);
  const images = Int32Array.from({ length: terms.size }, (_, node) => 2 * node);
  const hasChanged = new Uint8Array(terms.size);
  const imageOf = (term: Term): Term => (images[term >> 1] ^ (term & 1)) as Term; // the image of a term is a term
  const rebuilt = (node: number): number => {
    const [a, b, c] = [terms.first(node), terms.second(node), terms.third(node)];
    if ((hasChanged[a >> 1] | hasChanged[b >> 1] | hasChanged[c >> 1]) === 0) return images[node];
    if (terms.kind(node) === nodeKind.and) return terms.and(imageOf(a), imageOf(b));
    if (terms.kind(node) === nodeKind.xor) return terms.xor(imageOf(a), imageOf(b));
    return terms.ite(imageOf(a), imageOf(b), imageOf(c));
  };
  return {
    dependsOnAtoms: (term) => depends[term >> 1] === 1,
    with(termOf) {
      spend(nodes.length * ticks.gates);
      for (const node of nodes) {
        const atom = terms.kind(node) === nodeKind.variable ? atoms.get(node) : undefined;
        const image = atom === undefined ? rebuilt(node) : termOf(atom);
        hasChanged[node] = Number(image !== images[node]);
        images[node] = image;
      }
      return roots.map(imageOf);
    },
  };
}
