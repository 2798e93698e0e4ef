/** A safe spec in `specs`. The module with an I before its name has an inductive invariant, which `prove` does not see. */
export interface IntegerModel {
  readonly name: string;
  readonly constantInit?: string;
  /** Replacing the first text by the second makes Safe false in a reachable state. */
  readonly defect: readonly [string, string];
}

export const models: readonly IntegerModel[] = [
  { name: "Bucket", defect: ["last' = now", "last' = last"] },
  { name: "Lease", defect: ["now + 29000", "now + 30001"] },
  { name: "Ledger", defect: ["a # b /\\ n <= bal[a]", "a # b"] },
  { name: "Offsets", defect: ["n > high", "n >= high"] },
  { name: "Stamps", defect: ["t > clock[n]", "t # clock[n]"] },
  { name: "Thresh", constantInit: "CInit", defect: ["N > 3 * T", "N >= 3 * T"] },
  { name: "Ticket", defect: ["t[p] = serving", "t[p] >= serving"] },
  { name: "Auction", defect: ["Close == ~closed /\\", "Close =="] },
  { name: "Bakery", defect: ["n > num[q]", "n >= num[q]"] },
  { name: "Paxos", defect: ["(top.vbal >= 0 => top.val = v)", "TRUE"] },
  { name: "Shares", defect: ["(n * shares) \\div assets", "(n * shares) \\div assets + 1"] },
  { name: "Window", defect: ["{expected'}", "{Head(data) + 1}"] },
];
