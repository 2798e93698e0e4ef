import type { Value } from "../../core/value/index.ts";
import { tuning } from "../../runtime/index.ts";
import type { Atom } from "./atoms.ts";
import type { SpecLanguage } from "./spec-language.ts";

/** The truth values of an atom, by the values of the binders that it uses. */
interface Node {
  truth?: boolean;
  below?: Map<Value, Node>;
}

/** Remembers the truth values of atoms within one state. An atom that searches a set is costly, and has the same value
 *  in all instances of a prefix that agree on the binders that it uses. */
export class AtomMemo {
  readonly #firstSlot: number;
  readonly #isOn: boolean;
  #roots: Node[] = [];
  #count = 0;

  constructor({ glossary, isAdvice }: SpecLanguage) {
    this.#firstSlot = glossary.variables.length;
    this.#isOn = isAdvice && tuning.lemmas.suggest.remembersAtoms === 1;
  }

  /** Returns the atoms of a prefix with so many binders. They may be evaluated in only one state until `clear`. */
  wrap(atoms: readonly Atom[], binders: number): readonly Atom[] {
    return atoms.map((atom) => {
      const used = Array.from({ length: binders }, (_, i) => i).filter((i) => (atom.uses >> i) & 1);
      const isCostly = atom.expr.kind === "exists" || atom.expr.kind === "apply";
      if (!this.#isOn || !isCostly || used.length === binders) return atom;
      const index = this.#count++;
      const holds: Atom["holds"] = (row) => {
        let node = (this.#roots[index] ??= {});
        for (const i of used) {
          const below = (node.below ??= new Map<Value, Node>());
          const value = row[this.#firstSlot + i];
          const known = below.get(value);
          node = known ?? {};
          if (known === undefined) below.set(value, node);
        }
        return (node.truth ??= atom.holds(row));
      };
      return { ...atom, holds };
    });
  }

  clear(): void {
    this.#roots = new Array<Node>(this.#count);
  }
}
