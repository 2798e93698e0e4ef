import { runProcess } from "../../run-process.ts";
import { commandOf, type Series } from "./series.ts";

/** Runs `check` without the diagnosis, twice with it, and again without it. */
export const cost: Series = async (subject) => {
  const sums = { on: { seconds: 0, megabytes: 0 }, off: { seconds: 0, megabytes: 0 } };
  const answers = new Set<string>();
  for (const mode of ["off", "on", "on", "off"] as const) {
    const env = { ...process.env, TALUS_TUNING: mode === "off" ? "stages.during.delay=1e6" : "" };
    const { stdout, seconds, megabytes } = await runProcess(commandOf(subject, "check", "--json"), { env });
    const { verdict, complete, stats } = JSON.parse(stdout);
    answers.add(JSON.stringify({ verdict, complete, states: stats.distinct }));
    sums[mode].seconds += seconds;
    sums[mode].megabytes += megabytes ?? 0;
  }
  const { on, off } = sums;
  const percent = 100 * (on.seconds / off.seconds - 1);
  const megabytes = (on.megabytes - off.megabytes) / 2;
  return {
    text: `${(off.seconds / 2).toFixed(1)} s, plus ${percent.toFixed(1)} % and ${megabytes} MB; ${[...answers].join(" or ")}`,
    figures: { "the same verdict and states": answers.size === 1, "% more time": percent, "MB more": megabytes },
  };
};
