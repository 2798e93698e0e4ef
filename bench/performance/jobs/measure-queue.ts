import { type Bundle, newJob, unanswered } from "../../../src/commands/jobs/index.ts";
import { joinQueue } from "../../../src/commands/cluster/join-queue.ts";
import { work } from "../../../src/commands/cluster/work.ts";
import { hashOf } from "../../../src/commands/suite/inputs.ts";
import { startRedis } from "../../../test/commands/jobs/redis.ts";

const jobs = 20;
const targetPercent = 3;

/** Measures the overhead of a local queue by running one-second jobs through it, one at a time. Returns the exit
 *  code. */
export async function measureQueue(): Promise<number> {
  const server = await startRedis();
  const end = new AbortController();
  const bundle: Bundle = { hash: hashOf("{}"), text: "{}" };
  const durations: number[] = [];
  const answer = async (): Promise<ReturnType<typeof unanswered>> => {
    const began = performance.now();
    await new Promise((resolve) => setTimeout(resolve, 1_000));
    durations.push(performance.now() - began);
    return unanswered("incomplete", "");
  };
  let working: Promise<void> | undefined;
  await new Promise<void>((resolve, reject) => {
    working = work(server.url, { slots: 1, answer, signal: end.signal, onReady: resolve });
    working.catch(reject);
  });
  const queue = await joinQueue(server.url, bundle, () => {});
  const percents: number[] = [];
  for (let seed = 1; seed <= jobs; seed++) {
    const options = { seed, timeoutSeconds: 5 };
    const job = newJob({ bundle: bundle.hash, request: { spec: "A.tla" }, engine: "walks", options });
    const began = performance.now();
    await queue.run(job, end.signal);
    percents.push(((performance.now() - began) / durations[seed - 1] - 1) * 100);
  }
  await queue.end();
  end.abort();
  await working;
  server.stop();
  const sorted = percents.sort((a, b) => a - b);
  const median = sorted[jobs / 2];
  console.log(
    `${jobs} jobs of one second took ${median.toFixed(2)} % longer in a queue (median; ${sorted[0].toFixed(2)} to ${sorted[jobs - 1].toFixed(2)}). Target: ${targetPercent} %.`,
  );
  return median <= targetPercent ? 0 : 1;
}
