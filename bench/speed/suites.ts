import { basename, dirname, join } from "node:path";
import type { Run } from "../case.ts";
import { heldOut, type IndustryModel, models } from "../industry/models.ts";
import { apalacheBenchmarks, exampleModels } from "./models.ts";

/** One question, as command lines of Talus and of the peer. */
export interface Pair {
  readonly name: string;
  /** Below `--checkouts`. */
  readonly folder: string;
  readonly args: readonly string[];
  readonly peerArgs: (scratchFolder: string) => readonly string[];
}

export interface Suite {
  readonly about: string;
  readonly pairs: readonly Pair[];
  /** A pair counts if the peer answers within this range. */
  readonly minSeconds: number;
  readonly maxSeconds: number;
  /** The part of an answer that must agree, besides the exit code. */
  readonly resultOf: (run: Run) => string | undefined;
}

const bounded = (about: string, list: readonly IndustryModel[]): Suite => ({
  about: `${about}, cloned as OWNER+NAME; the peer is bin/talus.js of another build`,
  pairs: list.map(({ repository, spec, config, length }) => {
    const args = ["check", basename(spec), `--config=${config}`, "--engine=bounded", `--length=${length}`];
    const folder = join(repository.replace("/", "+"), dirname(spec));
    return { name: `${spec}, ${length} steps`, folder, args, peerArgs: () => args };
  }),
  minSeconds: 0,
  maxSeconds: 120,
  resultOf: ({ stdout }) => /(?:up to|after) \d+ steps?/.exec(stdout)?.[0],
});

export const suites: Readonly<Record<string, Suite>> = {
  bounded: bounded("industrial models", models),
  "held-out": bounded("six other models", heldOut),
  apalache: {
    about: "the checkout apalache-tests; the peer is apalache-mc",
    pairs: apalacheBenchmarks.map((name) => {
      const [spec, ...options] = name.split(" ");
      return {
        name,
        folder: join("apalache-tests/performance", dirname(spec)),
        args: ["check", basename(spec), "--engine=bounded", ...options],
        // these specs have records of several shapes in one set
        peerArgs: (out) => ["check", `--out-dir=${out}`, "--features=no-rows", ...options, basename(spec)],
      };
    }),
    minSeconds: 0,
    maxSeconds: 100,
    resultOf: () => undefined,
  },
  tlc: {
    about: "the checkout Examples; the peer is a script that starts TLC",
    pairs: exampleModels.map(([spec, config]) => ({
      name: join(dirname(spec), config),
      folder: join("Examples/specifications", dirname(spec)),
      args: ["explore", basename(spec), `--config=${config}`, "--workers=2"],
      peerArgs: (out) => ["-workers", "2", "-noGenerateSpecTE", "-metadir", out, "-config", config, basename(spec)],
    })),
    minSeconds: 10,
    maxSeconds: 120,
    resultOf: ({ stdout }) => [...stdout.matchAll(/([\d,]+) distinct states found/g)].at(-1)?.[1].replaceAll(",", ""),
  },
};
