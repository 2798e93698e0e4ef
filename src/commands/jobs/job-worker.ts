// The entry point of the process that `runJob` starts for one job. It returns the answer as plain data, without the
// model, so that it can be sent to the supervisor.
import { withNewTables } from "../../core/value/model-value-table.ts";
import type { Details } from "../answer/index.ts";
import { serveSupervisor } from "../../runtime/serve-supervisor.node.ts";
import { storedPart } from "./answer-text.ts";
import { answerJob } from "./answer-job.ts";
import type { Bundle } from "./bundle.ts";
import type { Job } from "./job.ts";
import type { Evidence } from "../../semantics/verdict/evidence.ts";

serveSupervisor<{ readonly job: Job; readonly bundle: Bundle }, never, Evidence<Details>>(
  withNewTables(({ job, bundle }) => answerJob(job, bundle).then(storedPart)),
);
