/** Closed interval that an integer term is known to lie in; null where there is no bound on that side. */
export interface Range {
  readonly low: bigint | null;
  readonly high: bigint | null;
}
