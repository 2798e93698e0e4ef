import { invariant } from "../../base/invariant.ts";
import type { ListIndex } from "./list-index.ts";
import type { FunctionValue, ModelValue, RecordValue, Value } from "./value.ts";

/** Remembers the two hash lanes of a composite value; private, so that equal values also look equal to deep comparison
 *  and to JSON. Both are 0 until computed. */
export abstract class Hashed {
  #first = 0;
  #second = 0;
  #permuted: object | null = null;
  #outline: object | null = null;

  /** The cache of NOTE(every-order). */
  static outline(node: Hashed): object | null {
    return node.#outline;
  }

  static storeOutline(node: Hashed, outline: object): void {
    node.#outline = outline;
  }

  /** The hashes under symmetry, or the stable hash, that were stored last; the first number tells whose they are. */
  static permuted(node: Hashed): readonly number[] | null {
    return Array.isArray(node.#permuted) ? node.#permuted : null;
  }

  /** Returns whatever `storePermuted` has stored last. */
  static cached(node: Hashed): object | null {
    return node.#permuted;
  }

  static storePermuted(node: Hashed, lanes: object): void {
    node.#permuted = lanes;
  }

  /** Discards all cached facts about a value that several calls share. */
  static forget(node: Hashed): void {
    Hashed.store(node, 0, 0);
    node.#permuted = null;
    node.#outline = null;
  }

  static first(node: Hashed): number {
    return node.#first;
  }

  static second(node: Hashed): number {
    return node.#second;
  }

  static store(node: Hashed, first: number, second: number): void {
    node.#first = first;
    node.#second = second;
  }
}

export class ModelNode extends Hashed implements ModelValue {
  static #count = 0;
  readonly kind = "model";
  readonly name: string;
  readonly #place: number;
  readonly #type: string | null;

  static type(node: ModelNode): string | null {
    return node.#type;
  }

  constructor(name: string) {
    super();
    this.name = name;
    this.#type = name.charCodeAt(1) === 95 && name.length > 2 ? name[0] : null; // 95 is "_"
    this.#place = ModelNode.#count++;
  }

  static areAlike(a: ModelValue, b: ModelValue): boolean {
    return a instanceof ModelNode && b instanceof ModelNode && a.#type === b.#type;
  }

  /** Before (negative) or after: model values are ordered as they were made, which is the order in which the config
   *  names them. */
  static compare(a: ModelValue, b: ModelValue): number {
    if (a instanceof ModelNode && b instanceof ModelNode) {
      invariant(a === b || a.name !== b.name, "compared model values belong to one model");
      return a.#place - b.#place;
    }
    return a.name < b.name ? -1 : a.name > b.name ? 1 : 0;
  }
}

/** A set or a tuple. They share a class because V8 inlines a property access for at most four shapes. */
export class ListNode<Kind extends "set" | "tuple"> extends Hashed {
  readonly kind: Kind;
  readonly elements: readonly Value[];
  #index: ListIndex | null = null;
  static index(node: ListNode<"set">): ListIndex | null {
    return node.#index;
  }
  static keepIndex(node: ListNode<"set">, index: ListIndex): void {
    node.#index = index;
  }
  constructor(kind: Kind, elements: readonly Value[]) {
    super();
    this.kind = kind;
    this.elements = elements;
  }
}

export class RecordNode extends Hashed implements RecordValue {
  readonly kind = "record";
  readonly fields: readonly string[];
  readonly values: readonly Value[];
  constructor(fields: readonly string[], values: readonly Value[]) {
    super();
    this.fields = fields;
    this.values = values;
  }
}

export class FunctionNode extends Hashed implements FunctionValue {
  readonly kind = "function";
  readonly keys: readonly Value[];
  readonly values: readonly Value[];
  #index: ListIndex | null = null; // of the keys
  static index(node: FunctionNode): ListIndex | null {
    return node.#index;
  }
  static keepIndex(node: FunctionNode, index: ListIndex): void {
    node.#index = index;
  }
  constructor(keys: readonly Value[], values: readonly Value[]) {
    super();
    this.keys = keys;
    this.values = values;
  }
}
