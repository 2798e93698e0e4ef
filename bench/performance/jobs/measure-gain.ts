// The most that further machines can gain on each kind of job: no run is shorter than its longest job.
import { join } from "node:path";
import { invariant } from "../../../src/base/invariant.ts";
import { mutateWith } from "../../../src/commands/api/mutate.ts";
import type { Options } from "../../../src/commands/api/options.ts";
import type { Combination } from "../../../src/commands/api/sweep.ts";
import { runEngine } from "../../../src/commands/jobs/answer-job.ts";
import { type Job, newJob, readJob, splitRun } from "../../../src/commands/jobs/index.ts";
import { hasTimedOut } from "../../../src/commands/jobs/join-answers.ts";
import type { MutantChecker } from "../../../src/commands/jobs/mutant-checkers.ts";
import { type Checked, type Model, readModel } from "../../../src/index.ts";

/** The work seconds of each job, and of the same run as one job, if the jobs repeat some of its work. */
interface Measured {
  readonly jobs: readonly number[];
  readonly unsplit?: number;
}

interface Row {
  readonly kind: string;
  readonly name: string;
  /** Relative to `specs`. */
  readonly spec: string;
  readonly config?: string;
  readonly measure: (model: Model) => Promise<Measured>;
}

const parts = 16;
/** A job of guided search is cut to this many walks. */
const walks = 500;

const sizes = [1, 2, 3, 4].flatMap((n) => [0, 1, 2, 3].map((r) => [`NumProposals=${n}`, `MaxRestarts=${r}`]));

const rows: readonly Row[] = [
  {
    kind: "obligations",
    name: "`induct` on Multi-Paxos",
    spec: "multi-paxos/MultiPaxosProof.tla",
    measure: (model) => besideUnsplit(model, { candidate: ["Inv"] }),
  },
  {
    kind: "invariants",
    name: "6 steps of etcd's Raft",
    spec: "etcd-raft/Invariants.tla",
    config: "etcd-raft/Invariants_Static.cfg",
    measure: (model) => besideUnsplit(model, { engines: ["bounded"], length: 6 }),
  },
  {
    kind: "sweep",
    name: "12 steps of µONOS's controller",
    spec: "onos-config/Config.tla",
    measure: async (model) => ({
      jobs: await workOfJobs(model, { engines: ["bounded"], length: 12, parts: 1 }, sizes),
    }),
  },
  {
    kind: "seeds",
    name: `${walks} walks each of cluster membership`,
    spec: "cluster-membership/ClusterMembership.tla",
    measure: async (model) => ({ jobs: await workOfJobs(model, { engines: ["walks"], parts }) }),
  },
  {
    kind: "mutants",
    name: "two-phase commit",
    spec: "classics/TwoPhaseCommit.tla",
    measure: workOfMutants,
  },
];

/** Runs the jobs of each row whose kind matches, one at a time, and prints their counted work. */
export async function measureGain(root: string, only: RegExp): Promise<void> {
  console.log("| jobs | run | count | total work, s | longest, s | total over longest | unsplit over longest |");
  console.log("|---|---|--:|--:|--:|--:|--:|");
  for (const { kind, name, spec, config, measure } of rows.filter((row) => only.test(row.kind))) {
    const files = { spec: join(root, "specs", spec), ...(config && { config: join(root, "specs", config) }) };
    const { jobs, unsplit } = await measure(await readModel(files));
    const [total, longest] = [jobs.reduce((sum, work) => sum + work, 0), Math.max(...jobs)];
    const ratios = [total, unsplit ?? total].map((work) => (work / longest).toFixed(1));
    console.log(`| ${[kind, name, jobs.length, total.toFixed(2), longest.toFixed(2), ...ratios].join(" | ")} |`);
  }
}

async function besideUnsplit(model: Model, options: Options): Promise<Measured> {
  const [unsplit] = await workOfJobs(model, { ...options, parts: 1 });
  return { jobs: await workOfJobs(model, { ...options, parts }), unsplit };
}

async function workOfJobs(model: Model, options: Options, sweep?: readonly Combination[]): Promise<number[]> {
  const files = new Map(splitRun(model, options, sweep).map(({ name, text }) => [name, text]));
  const work: number[] = [];
  for (const name of files.keys().filter((file) => file.startsWith("job-"))) {
    const found = readJob(name, (file) => files.get(file) ?? null);
    invariant(!("code" in found), "a new job can be read");
    const { job } = found;
    const answer = await finished(job.engine === "walks" ? { ...job, options: { ...job.options, walks } } : job);
    work.push(answer.stats.workSeconds);
  }
  return work;
}

/** A mutant that the trace of another kills needs no job. */
async function workOfMutants(model: Model): Promise<Measured> {
  const jobs: number[] = [];
  const checker: MutantChecker = async ({ request, lead, workSeconds }) => {
    const options = { workSeconds, timeoutSeconds: 600 };
    const answer = await finished(newJob({ bundle: "", request, engine: lead, options }));
    jobs.push(answer.stats.workSeconds);
    return answer;
  };
  await mutateWith(model, { workers: 1 }, [checker]);
  return { jobs };
}

/** An unsplit induction would go on to its advice, which a split one leaves to `merge`. */
async function finished(job: Job): Promise<Checked> {
  const answer = await runEngine(job, await readModel(job.request), { advice: "none" });
  invariant(answer.verdict.kind !== "error" && !hasTimedOut(answer), "a measured job runs to its end");
  return answer;
}
