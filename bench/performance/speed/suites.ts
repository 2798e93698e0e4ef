import { basename, dirname, join } from "node:path";
import type { Run } from "../../case.ts";
import { readTable } from "../../read-table.ts";
import { heldOut, type IndustryModel, messages, models } from "./industry-models.ts";
import type { Peer } from "./chart-figures.ts";
import { apalacheLines } from "./apalache-lines.ts";
import { apalacheBenchmarks, exampleModels, symmetricModels } from "./models.ts";

/** One question, as command lines of Talus and of the peer. */
export interface Pair {
  readonly name: string;
  /** Below `--checkouts`. */
  readonly folder: string;
  readonly args: (scratchFolder: string) => readonly string[];
  readonly peerArgs: (scratchFolder: string) => readonly string[];
  /** A command that prepares the peer's input, and then runs the peer's command line, which follows it. */
  readonly peerPrefix?: (scratchFolder: string) => readonly string[];
  readonly lacksPeer?: boolean;
  /** Translates Talus's exit code to the peer's. */
  readonly exitOf?: (ours: Run) => Run["exit"];
  /** The same question for plain `check`, without the command's name, given the peer's run. */
  readonly checkArgs?: (theirs: Run) => readonly string[];
  /** An earlier run of the peer. Talus runs on such a pair even if the peer has no answer. */
  readonly recorded?: Pick<Run, "exit" | "cpuSeconds">;
}

export interface Suite {
  readonly about: string;
  readonly pairs: (root: string) => readonly Pair[];
  /** A pair counts if the peer answers within this time. */
  readonly maxSeconds: number;
  /** Talus's limit; by default twice `maxSeconds`. */
  readonly ownSeconds?: number;
  /** The peer runs only where Talus has a verdict. */
  readonly skipsUnanswered?: boolean;
  /** The peer in the README's chart, if this suite is a part of it. Its pairs then have `checkArgs`. */
  readonly charted?: Peer;
  /** The part of an answer that must agree, besides the exit code. */
  readonly resultOf: (stdout: string) => string | undefined;
}

const bounded = (about: string, list: readonly IndustryModel[]): Suite => ({
  about: `${about}, cloned as OWNER+NAME; compare with --build`,
  pairs: () =>
    list.map(({ repository, spec, config, length }) => {
      const args = ["check", basename(spec), `--config=${config}`, "--engine=bounded", `--length=${length}`];
      const folder = join(repository.replace("/", "+"), dirname(spec));
      return { name: `${spec}, ${length} steps`, folder, args: () => args, peerArgs: () => args };
    }),
  maxSeconds: 120,
  resultOf: (stdout) => /(?:up to|after) \d+ steps?/.exec(stdout)?.[0],
});

const distinctStates = (stdout: string): string | undefined =>
  [...stdout.matchAll(/([\d,]+) distinct states found/g)].at(-1)?.[1].replaceAll(",", "");

/** Each line is the path of a spec, and options. */
const explicit = (about: string, lines: () => readonly (readonly string[])[]): Suite => ({
  about: `${about}; compare with --build`,
  pairs: () =>
    lines().map(([spec, ...options]) => {
      const args = ["explore", basename(spec), ...options, "--workers=2"];
      return { name: [spec, ...options].join(" "), folder: dirname(spec), args: () => args, peerArgs: () => args };
    }),
  maxSeconds: 150,
  resultOf: distinctStates,
});

/** For each held-out model, about the depth that release dd2316c reaches in half a minute with one thread. */
const heldOutDepths = [7, 8, 8, 22, 11, 14];

const ofApalacheUsers = (about: string, name: string): Suite => ({
  about: `${about}, cloned as OWNER+NAME; the peer is apalache-mc`,
  pairs: (root) => apalacheLines(name, root),
  maxSeconds: 100,
  ownSeconds: 90,
  resultOf: (stdout) => /^The outcome is: (\w+)/m.exec(stdout)?.[1],
});

export const suites: Readonly<Record<string, Suite>> = {
  bounded: bounded("industrial models", models),
  "held-out": bounded("six other models", heldOut),
  messages: bounded("four models with large messages", messages),
  apalache: {
    about: "the checkout apalache-tests; the peer is apalache-mc",
    pairs: () =>
      apalacheBenchmarks.map((name) => {
        const [spec, ...options] = name.split(" ");
        return {
          name,
          folder: join("apalache-tests/performance", dirname(spec)),
          args: () => ["check", basename(spec), "--engine=bounded", ...options],
          // these specs have records of several shapes in one set
          peerArgs: (out) => ["check", `--out-dir=${out}`, "--features=no-rows", ...options, basename(spec)],
        };
      }),
    maxSeconds: 100,
    resultOf: () => undefined,
  },
  users: { ...ofApalacheUsers("25 command lines of Apalache's users", "users"), charted: "Apalache" },
  hard: ofApalacheUsers("13 harder ones", "hard"),
  mixed: {
    ...ofApalacheUsers("30 lines of Apalache and Quint, with quint on the PATH", "mixed"),
    maxSeconds: 60,
    ownSeconds: 60,
    skipsUnanswered: true,
    resultOf: () => undefined,
  },
  inductive: {
    ...ofApalacheUsers("20 further ones, 12 of them inductive", "inductive"),
    maxSeconds: 60,
    ownSeconds: 60,
    resultOf: () => undefined,
  },
  ledgers: {
    ...ofApalacheUsers("ten ledgers, banks and token contracts", "ledgers"),
    maxSeconds: 20,
    ownSeconds: 20,
    resultOf: () => undefined,
  },
  tlc: {
    about: "the checkout Examples; the peer is TLC",
    pairs: () =>
      exampleModels.map(([spec, config, ...options]) => ({
        name: join(dirname(spec), config),
        folder: join("Examples/specifications", dirname(spec)),
        args: () => ["explore", basename(spec), `--config=${config}`, ...options, "--workers=2"],
        peerArgs: (out) => ["-workers", "2", "-metadir", out, "-config", config, basename(spec)],
        checkArgs: () => [basename(spec), `--config=${config}`],
      })),
    charted: "TLC",
    maxSeconds: 120,
    resultOf: distinctStates,
  },
  explicit: explicit("`explore` on the six held-out models, to a fixed depth", () =>
    heldOut.map(({ repository, spec, config }, i) => [
      join(repository.replace("/", "+"), spec),
      `--config=${config}`,
      `--depth=${heldOutDepths[i]}`,
    ]),
  ),
  everyday: {
    about: "plain `check` on 20 models that take seconds, cloned as OWNER+NAME; compare with --build",
    pairs: (root) =>
      readTable(join(root, "bench/performance/speed/everyday.tsv")).map(({ repository, config, spec }) => {
        const args = () => ["check", spec, `--config=${basename(config)}`];
        const folder = join(repository.replace("/", "+"), dirname(config));
        return { name: `${repository}/${basename(config)}`, folder, args, peerArgs: args };
      }),
    maxSeconds: 60,
    resultOf: () => undefined,
  },
  symmetry: explicit("`explore` under SYMMETRY, cloned as OWNER+NAME", () =>
    symmetricModels.map((line) => line.split(" ")),
  ),
  bundled: explicit("`explore` on two large specs of Talus; DIR is its checkout", () => [
    ["specs/cluster-membership/ClusterMembership.tla"],
    ["specs/multi-paxos/MultiPaxos.tla", "--config=MultiPaxos_1round.cfg"],
  ]),
};
