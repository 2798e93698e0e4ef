import { mkdtempSync, readdirSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { outputOf } from "../../run-process.ts";

/** Typical runs for a cluster. None finds an error, so every job has to finish. */
const runs: readonly { readonly name: string; readonly words: readonly string[] }[] = [
  {
    name: "random walks of a large raft",
    words: ["etcd-raft/Invariants.tla", "--config", "etcd-raft/Invariants_Static.cfg", "--engine", "walks"],
  },
  {
    name: "13 invariants of it, 9 steps",
    words: [
      ...["etcd-raft/Invariants.tla", "--config", "etcd-raft/Invariants_Static.cfg"],
      ...["--engine", "bounded", "--length", "9"],
    ],
  },
  {
    name: "one step of it from any state of an invariant, by action",
    words: ["etcd-raft/Induction.tla", "--engine", "bounded", "--length", "1"],
  },
  {
    name: "32 sizes of a configuration controller, 14 steps",
    words: [
      ...["onos-config/Configurations.tla", "--engine", "bounded", "--length", "14"],
      ...["--sweep", "NumProposals=1..8,MaxRestarts=0..3"],
    ],
  },
  {
    name: "10 steps of a membership protocol, by first actions",
    words: ["cluster-membership/ClusterMembership.tla", "--engine", "bounded", "--length", "10"],
  },
];

const workerCounts = [2, 4, 8, 16, 32, 64, 128, 256];
const target = { workers: 32, efficiency: 0.7 };

/** The seconds that a queue adds to each job; see `measure-queue.ts`. */
const latency = 0.01;

/** Times a sample of each run's jobs, one at a time, and computes the parallel efficiency for each number of workers:
 *  total job time / (workers * makespan). A job outside the sample is assumed to take as long as the preceding sampled
 *  one. If the run can also be a single job, prints the speed-up with 32 workers too. Returns the exit code. */
export async function measureWorkers(root: string, parts: number, sample: number, only: RegExp): Promise<number> {
  const talus = (...words: readonly string[]): number => {
    const began = performance.now();
    outputOf([process.execPath, join(root, "bin/talus.js"), ...words], { cwd: join(root, "specs") });
    return (performance.now() - began) / 1000;
  };
  let isMissed = false;
  console.log(`| run | whole | jobs | measured | all | longest | faster | ${workerCounts.join(" | ")} |`);
  console.log(`|---|${"---:|".repeat(6 + workerCounts.length)}`);
  for (const { name, words } of runs.filter((run) => only.test(run.name))) {
    const folder = mkdtempSync(join(tmpdir(), "talus-bench-"));
    /** Splits the run into `count` parts and returns the seconds of each job, measuring at most `maxMeasured`. */
    const secondsOf = (count: number, maxMeasured: number): readonly number[] => {
      const jobs = join(folder, `${count}`);
      talus("split", words[0], jobs, ...words.slice(1), "--parts", `${count}`);
      const { length } = readdirSync(jobs).filter((file) => file.startsWith("job-"));
      const step = Math.max(1, length / maxMeasured);
      const measured = new Map<number, number>();
      return Array.from({ length }, (_, i) => {
        const job = Math.floor(Math.floor(i / step) * step);
        const seconds = measured.get(job) ?? talus("run-job", join(jobs, `job-${job + 1}.json`));
        measured.set(job, seconds);
        return seconds;
      });
    };
    const canBeOneJob = !words.includes("walks") && !words.includes("--sweep");
    const whole = canBeOneJob ? secondsOf(1, 1)[0] : null;
    const seconds = secondsOf(words.includes("--sweep") ? 4 : parts, sample);
    rmSync(folder, { recursive: true, force: true });
    const all = seconds.reduce((sum, one) => sum + one, 0);
    const efficiencies = workerCounts.map((workers) => all / (workers * makespan(seconds, workers)));
    isMissed ||= efficiencies[workerCounts.indexOf(target.workers)] < target.efficiency;
    const row = [
      name,
      whole === null ? "" : `${whole.toFixed(1)} s`,
      seconds.length,
      Math.min(sample, seconds.length),
      `${all.toFixed(0)} s`,
      `${Math.max(...seconds).toFixed(1)} s`,
      whole === null ? "" : `${(whole / makespan(seconds, target.workers)).toFixed(1)} times`,
      ...efficiencies.map((one) => `${Math.round(one * 100)} %`),
    ];
    console.log(`| ${row.join(" | ")} |`);
  }
  console.log(
    `\nTarget: ${target.efficiency * 100} % at ${target.workers} workers. No run is shorter than its longest job.`,
  );
  return isMissed ? 1 : 0;
}

/** Returns the seconds until all jobs are done, if each worker takes the next job as soon as it is free. */
function makespan(jobs: readonly number[], workers: number): number {
  const free = Array.from({ length: workers }, () => 0);
  for (const seconds of jobs) {
    const next = free.indexOf(Math.min(...free));
    free[next] += seconds + latency;
  }
  return Math.max(...free);
}
