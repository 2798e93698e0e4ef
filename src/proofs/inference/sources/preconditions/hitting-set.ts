import { spend, ticks } from "../../../../runtime/index.ts";
import { costs } from "../cost.ts";

/** An item has a price, and a bit for each variable that it needs. A choice pays once for each of those. */
export interface Item {
  readonly cost: number;
  readonly variables: number;
}

export interface Choice {
  readonly items: readonly number[];
  readonly cost: number;
  /** No cheaper choice exists. */
  readonly isOptimal: boolean;
}

interface Row {
  readonly items: readonly number[];
  readonly bits: Int32Array;
}

const hasItem = ({ bits }: Row, item: number): boolean => (bits[item >> 5] & (1 << item)) !== 0;

function countBits(mask: number): number {
  let count = 0;
  for (let rest = mask; rest !== 0; rest &= rest - 1) count++;
  return count;
}

/** Finds cheap sets of items that meet each of a growing list of rows, by branch and bound. */
export class HittingSets {
  /** In ascending order of cost. */
  readonly #items: readonly Item[];
  /** The shortest first. None contains an earlier one. */
  #rows: Row[] = [];
  readonly #banned: (readonly number[])[] = [];
  /** No choice is cheaper than this. */
  #floor = 0;

  constructor(items: readonly Item[]) {
    this.#items = items;
  }

  addRow(items: readonly number[]): void {
    const bits = new Int32Array((this.#items.length + 31) >> 5);
    for (const item of items) bits[item >> 5] |= 1 << item;
    spend(this.#rows.length * ticks.subsumption);
    this.#rows = this.#rows.filter((row) => bits.some((word, i) => (word & ~row.bits[i]) !== 0));
    const longer = this.#rows.findIndex((row) => row.items.length > items.length);
    this.#rows.splice(longer < 0 ? this.#rows.length : longer, 0, { items, bits });
  }

  /** Rules out these items, together. */
  ban(items: readonly number[]): void {
    this.#banned.push(items);
  }

  /** Returns the cheapest choice that a search of about `maxNodes` finds; null if it finds none within `costs.max`. */
  cheapest(maxNodes: number): Choice | null {
    const isExcluded = new Uint8Array(this.#items.length);
    const chosen: number[] = [];
    let best: readonly number[] | null = null;
    let [limit, nodes]: number[] = [costs.max, 0];
    const search = (open: readonly Row[], cost: number, variables: number): void => {
      if (this.#banned.some((items) => items.every((item) => chosen.includes(item)))) return;
      if (open.length === 0) {
        [best, limit] = [[...chosen], cost - 1e-6];
        return;
      }
      if (++nodes > (best === null ? 10 : 1) * maxNodes) return;
      const options = this.#options(open, limit - cost, variables, isExcluded);
      for (const { item, price } of options) {
        if (limit >= this.#floor && cost + price <= limit) {
          chosen.push(item);
          search(
            open.filter((row) => !hasItem(row, item)),
            cost + price,
            variables | this.#items[item].variables,
          );
          chosen.pop();
        }
        isExcluded[item] = 1;
      }
      for (const { item } of options) isExcluded[item] = 0;
    };
    search(this.#rows, 0, 0);
    const isOptimal = nodes <= maxNodes;
    if (best !== null && isOptimal) this.#floor = limit;
    return best && { items: best, cost: limit, isOptimal };
  }

  /** Returns the affordable items of the shortest row, first those that meet the most rows for their price. */
  #options(
    open: readonly Row[],
    affordable: number,
    variables: number,
    isExcluded: Uint8Array,
  ): readonly { readonly item: number; readonly price: number }[] {
    const options: { item: number; price: number; gain: number }[] = [];
    let visits = 0;
    for (const item of open[0].items) {
      const price = this.#items[item].cost + costs.variable * countBits(this.#items[item].variables & ~variables);
      if (isExcluded[item] === 1 || price > affordable) continue;
      const mustMeetAll = price + this.#items[0].cost > affordable;
      let [met, row] = [0, 0];
      for (; row < open.length && (met === row || !mustMeetAll); row++) if (hasItem(open[row], item)) met++;
      visits += row;
      if (met === open.length || !mustMeetAll) options.push({ item, price, gain: met / price });
    }
    spend(ticks.hittingNode + open[0].items.length + (visits >> 3));
    return options.sort((a, b) => b.gain - a.gain);
  }
}
