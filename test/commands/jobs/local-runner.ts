import { Slots } from "../../../src/base/slots.ts";
import { type Bundle, runJob, type Runner, unanswered } from "../../../src/commands/jobs/index.ts";

/** Returns a runner that runs the jobs of one bundle on this machine, in order and at most `places` at a time. */
export function localRunner(bundle: Bundle, places: number): Runner {
  const slots = new Slots(places);
  return {
    places,
    run: async (job, signal) => {
      await slots.take();
      try {
        return signal.aborted ? unanswered("interrupted", "") : await runJob(job, bundle, signal);
      } finally {
        slots.release();
      }
    },
  };
}
