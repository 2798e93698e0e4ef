import { spend, ticks } from "../../../runtime/index.ts";
import type { BitLiteral, Cube } from "../../../../encodings/finite-domains/cube.ts";

interface TrieNode {
  /** How many of the cubes end here. */
  count: number;
  readonly children: Map<BitLiteral, TrieNode>;
}

/** A multiset of cubes in a trie, which tells whether a clause follows from one of theirs. */
export class Cover {
  readonly #root: TrieNode = { count: 0, children: new Map() };

  constructor(cubes: readonly Cube[] = []) {
    for (const cube of cubes) this.add(cube);
  }

  add(cube: Cube): void {
    this.#nodeOf(cube).count++;
  }

  /** Precondition: the cube was added. */
  remove(cube: Cube): void {
    this.#nodeOf(cube).count--;
  }

  /** Whether one of the cubes subsumes this one. */
  covers(cube: Cube): boolean {
    const search = (node: TrieNode, from: number): boolean => {
      if (node.count > 0) return true;
      spend((cube.length - from) * ticks.subsumption);
      for (let i = from; i < cube.length; i++) {
        const child = node.children.get(cube[i]);
        if (child !== undefined && search(child, i + 1)) return true;
      }
      return false;
    };
    return search(this.#root, 0);
  }

  #nodeOf(cube: Cube): TrieNode {
    spend(ticks.clause);
    let node = this.#root;
    for (const literal of cube) {
      const child = node.children.get(literal) ?? { count: 0, children: new Map() };
      node.children.set(literal, child);
      node = child;
    }
    return node;
  }
}
