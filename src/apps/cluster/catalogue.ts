import { type Catalogue, diagnosticsOf } from "../../core/diagnostic/diagnostic.ts";

/** Names of some jobs, and how many there are. */
interface Jobs {
  readonly names: readonly string[];
  readonly count: number;
}

const listed = ({ names, count }: Jobs): string => `${names.join(", ")}${count > names.length ? ", ..." : ""}`;

/** Findings about jobs in files. */
export const jobCatalogue = {
  E750: {
    text: (p: { path: string; reason: string }) => `'${p.path}' ${p.reason}`,
    hint: "`talus split SPEC.tla DIR` makes jobs, and `talus run-job DIR/job-1.json` answers one",
  },
  W750: {
    severity: "warning",
    text: (p: Jobs) => `${p.count} ${p.count === 1 ? "job has" : "jobs have"} no answer: ${listed(p)}`,
  },
  W751: {
    severity: "warning",
    text: (p: { url: string; reason: string }) => `no other machine took part: ${p.url}: ${p.reason}`,
    hint: "this machine has checked the model alone",
  },
  W752: {
    severity: "warning",
    text: (p: Jobs) => `${p.count} ${p.count === 1 ? "job has" : "jobs have"} reached the time limit: ${listed(p)}`,
    hint: "`talus split --continue DIR` makes smaller jobs of them",
  },
} as const satisfies Catalogue;

export const jobDiagnostic = diagnosticsOf(jobCatalogue);
