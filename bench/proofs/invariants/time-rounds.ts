// When `induct` prints each part of its answer, on `LogShip.tla` with some of the lemmas of `LogShipProof.tla`.
import { copyFileSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { runProcess } from "../../run-process.ts";

/** The lemmas beside TypeOK and Agreement, in the order in which the rounds add them. */
const lemmas =
  "CommitChosen StartSafe LogsFollow OneEntry SyncedBelow SealedFollow SealedKeepsAcks AckKept OwnerStarted PrimaryHasAll".split(
    " ",
  );
/** The numbers of conjuncts. With all 12, the candidate is inductive. */
const sizes = [2, 4, 8];

/** The text that shows each part. */
const parts = {
  verdict: /inductive invariant/,
  rows: /Preserved is not proved|Failing obligations/,
  counterexample: /Failure in state/,
  conjectures: /Conjectures, true|search for conjectures/,
  end: /may only be weak/,
};
type Times = Partial<Record<keyof typeof parts, number>>;

/** Prints the wall seconds of each part: in a new process, and after a save under `--watch`. `before` is another build. */
export async function timeRounds(root: string, talus: string, before: string | undefined): Promise<number> {
  const [from, cwd] = [join(root, "bench/proofs/invariants"), join(root, "bench/results/invariants/rounds")];
  mkdirSync(cwd, { recursive: true });
  copyFileSync(join(from, "LogShip.tla"), join(cwd, "LogShip.tla"));
  copyFileSync(join(from, "LogShip.cfg"), join(cwd, "LogShipProof.cfg"));
  const save = (size: number): void =>
    writeFileSync(
      join(cwd, "LogShipProof.tla"),
      withLemmas(readFileSync(join(from, "LogShipProof.tla"), "utf8"), size),
    );
  const command = (build: string): readonly string[] => [
    process.execPath,
    build,
    "induct",
    "LogShipProof.tla",
    "--inv",
    "Inv",
  ];
  const print = (run: string, size: number, times: Times): void => {
    const cells = Object.keys(parts).map((name) =>
      Object.entries(times)
        .find(([part]) => part === name)?.[1]
        .toFixed(1),
    );
    console.log(`| ${[run, size, ...cells].join(" | ")} |`);
  };
  console.log(`| run | conjuncts | ${Object.keys(parts).join(" | ")} |\n|---|${"---:|".repeat(6)}`);
  for (const size of [...sizes, 12]) {
    save(size);
    for (const build of size === 12 && before !== undefined ? [talus, before] : [talus]) {
      const times: Times = {};
      const last = size === 12 ? "verdict" : "counterexample";
      const ran = await runProcess(command(build), {
        cwd,
        isOver: ({ seconds }, text) => last in noted(times, text, seconds),
      });
      noted(times, ran.stdout, ran.seconds); // a build may print everything at its end
      print(build === talus ? "new process" : "new process, other build", size, times);
    }
  }
  // the first round only warms the child
  const rounds = [3, ...sizes];
  let round = { index: 0, start: 0, offset: 0, times: {} as Times };
  save(rounds[0]);
  const isOver = ({ seconds }: { readonly seconds: number }, text: string, _?: number, errors = ""): boolean => {
    noted(round.times, text.slice(round.offset), seconds - round.start);
    if ((errors + text).split("Watching for changes").length - 1 <= round.index) return false;
    if (round.index > 0) print("after a save", rounds[round.index], round.times);
    round = { index: round.index + 1, start: seconds, offset: text.length, times: {} };
    if (round.index < rounds.length) save(rounds[round.index]);
    return round.index === rounds.length;
  };
  await runProcess([...command(talus), "--watch"], { cwd, isOver });
  return 0;
}

/** Records the time of the parts that are new in the text. */
function noted(times: Times, text: string, seconds: number): Times {
  const seen = Object.entries(parts).filter(([name, pattern]) => !(name in times) && pattern.test(text));
  return Object.assign(times, Object.fromEntries(seen.map(([name]) => [name, seconds])));
}

/** Defines `Inv` with so many conjuncts, and deletes the other lemmas, which `induct` would suggest. */
function withLemmas(module: string, size: number): string {
  const unused = new RegExp(`^(?:${[...lemmas.slice(size - 2), "Inv"].join("|")}) ==.*\\n(?:  .*\\n)*`, "gm");
  const conjuncts = ["TypeOK", "Agreement", ...lemmas.slice(0, size - 2)];
  return module.replace(unused, "").replace(/^====/m, `Inv == ${conjuncts.join(" /\\ ")}\n====`);
}
