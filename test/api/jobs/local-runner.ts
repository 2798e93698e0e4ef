import { Slots } from "../../../src/base/slots.ts";
import { type Bundle, runJob, type Runner, unanswered } from "../../../src/api/jobs/index.ts";

/** Answers jobs about one bundle in threads of this machine, so many at a time and in their order. */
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
