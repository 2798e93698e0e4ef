/** Keeps idle threads or processes for reuse. The pool does not keep the program alive. */
export class IdlePool<Item> {
  readonly #idle: { readonly item: Item; readonly key: string; readonly timer: NodeJS.Timeout }[] = [];
  readonly #capacity: number;
  readonly #idleSeconds: number;
  readonly #end: (item: Item) => void;

  /** `end` is called for an item that was idle for `idleSeconds`, or is the oldest in a full pool. */
  constructor(capacity: number, idleSeconds: number, end: (item: Item) => void) {
    this.#capacity = capacity;
    this.#idleSeconds = idleSeconds;
    this.#end = end;
  }

  /** Adds an item. `key` stands for the settings with which it was started. */
  keep(item: Item, key: string): void {
    const timer = setTimeout(() => this.drop(item), this.#idleSeconds * 1000).unref();
    this.#idle.push({ item, key, timer });
    if (this.#idle.length > this.#capacity) this.drop(this.#idle[0].item);
  }

  /** Hands over the item with this key that was kept last. */
  take(key: string): Item | undefined {
    return this.#remove(this.#idle.findLastIndex((idle) => idle.key === key));
  }

  /** Ends an item, if it is in the pool. */
  drop(item: Item): void {
    if (this.#remove(this.#idle.findIndex((idle) => idle.item === item)) !== undefined) this.#end(item);
  }

  /** Ends all items. */
  clear(): void {
    for (const { item } of [...this.#idle]) this.drop(item);
  }

  #remove(index: number): Item | undefined {
    if (index < 0) return undefined;
    const [{ item, timer }] = this.#idle.splice(index, 1);
    clearTimeout(timer);
    return item;
  }
}
