import { verdictOf } from "../../src/eval/verdict/conclude.ts";
import { Budget } from "../../src/runtime/index.ts";
import { readArguments } from "../../src/apps/cli/arguments.ts";
import { headline } from "../../src/answer/headline.ts";
import { readOptions } from "../../src/apps/cli/read-options.ts";
import { diskHost } from "../../src/frontend/model/disk-host.ts";
import { pose } from "../../src/frontend/model/index.ts";
import { readModel } from "../../src/frontend/model/read-model.ts";
import { startExploreHelper } from "../../src/engines/bfs/start-explore-helper.ts";
import { explore } from "../../src/engines/bfs/explore.ts";
import { silentReporter } from "../../src/eval/verdict/report.ts";

// One search, measured: the counts, states a second of the search alone, and what memory a state takes.
const request = readArguments(["explore", ...process.argv.slice(2)], ["explore"]);
if (request.kind !== "run") throw new Error("usage: node bench/run.js explore SPEC.tla [options of talus explore]");
const settings = readOptions("explore", request.operands, request.given);
const { options } = settings;
const model = readModel(settings.request, diskHost());
const { problem, diagnostics } = pose(model);
if (problem === null) throw new Error(diagnostics.map((d) => d.message).join("\n"));
const before = process.memoryUsage().rss;
const cpuBefore = process.cpuUsage();
const begin = performance.now();
const report = await explore(
  problem,
  {
    depth: options.depth ?? null,
    workers: options.workers ?? 1,
    startHelper: startExploreHelper(model, 4096),
    seed: options.seed ?? 1,
    budget: new Budget({ timeoutSeconds: options.timeoutSeconds ?? null }),
    now: () => Date.now() / 1000,
  },
  silentReporter,
);
const cpu = process.cpuUsage(cpuBefore);
const cpuSeconds = (cpu.user + cpu.system) / 1e6;
const seconds = (performance.now() - begin) / 1000;
const { search } = report.details;
const peak = process.resourceUsage().maxRSS * 1024;
process.stdout.write(
  `${JSON.stringify({
    verdict: verdictOf(report).kind,
    distinct: search.distinct,
    generated: search.generated,
    depth: search.depth,
    queue: search.queue,
    seconds: Math.round(seconds * 100) / 100,
    cpuSeconds: Math.round(cpuSeconds * 100) / 100, // of all threads, the compiler and the collector included
    distinctPerSecond: Math.round(search.distinct / seconds),
    generatedPerSecond: Math.round(search.generated / seconds),
    bytesPerState: Math.round(search.bytes / Math.max(1, search.distinct)),
    memoryPerState: Math.round((peak - before) / Math.max(1, search.distinct)),
    peakMegabytes: Math.round(peak / 2 ** 20),
    said: headline(verdictOf(report)),
  })}\n`,
);
process.exit(0);
