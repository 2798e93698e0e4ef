import type { BenchCase, Measure } from "../case.ts";

const figure = (what: string, unit: string, target: number, name: string): Measure => ({
  what,
  unit,
  target,
  bound: "most",
  of: ({ report }) => report?.stats?.[name] ?? null,
});

/** The latency of `talus lsp`, as seen from an editor. */
export const editorCases: readonly BenchCase[] = [
  {
    topic: "editor",
    name: "talus lsp, typing in etcd-raft",
    command: ["bench/run.js", "lsp"],
    expected: { exit: 0 },
    measures: [
      figure("start to the first answer", "s", 0.3, "startSeconds"),
      figure("key press to findings, median", "ms", 50, "keyMilliseconds"),
      figure("key press to findings, 95 %", "ms", 50, "slowKeyMilliseconds"),
    ],
    limitSeconds: 120,
  },
];
