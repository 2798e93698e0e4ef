// The figures of the README's chart: wall seconds of plain `check` and of a peer. `figures` has a file for each peer.
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Run } from "../../case.ts";
import { readTable } from "../../read-table.ts";
import { isApalacheDeadlock } from "./apalache-lines.ts";

export type Peer = "TLC" | "Apalache";

export interface Figure {
  readonly model: string;
  readonly peerSeconds: number;
  /** Null if `check` does not give the peer's answer. */
  readonly checkSeconds: number | null;
}

const fileOf = (root: string, peer: Peer): string =>
  join(root, "bench/performance/speed/figures", `${peer.toLowerCase()}.tsv`);

/** `check` ran with `--json`. TLC's success covers all states, so a bounded one is not the same answer. */
export function figureOf(model: string, peer: Peer, theirs: Run, check: Run): Figure {
  const exit = isApalacheDeadlock(theirs) ? 11 : theirs.exit;
  const isWeaker = peer === "TLC" && check.exit === 0 && check.report?.complete !== true;
  return {
    model,
    peerSeconds: theirs.seconds,
    checkSeconds: check.exit !== exit || isWeaker ? null : check.seconds,
  };
}

export function writeFigures(root: string, peer: Peer, figures: readonly Figure[]): void {
  const rows = figures.map((one) => [one.model, one.peerSeconds.toFixed(1), one.checkSeconds?.toFixed(1) ?? "-"]);
  writeFileSync(fileOf(root, peer), [["model", "peer", "check"], ...rows].map((row) => `${row.join("\t")}\n`).join(""));
}

export const readFigures = (root: string, peer: Peer): readonly Figure[] =>
  readTable(fileOf(root, peer)).map((row) => ({
    model: row.model,
    peerSeconds: Number(row.peer),
    checkSeconds: row.check === "-" ? null : Number(row.check),
  }));
