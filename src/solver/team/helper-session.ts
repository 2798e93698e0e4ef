// The code that a helper thread of a `SatTeam` runs: it keeps a copy of each solver up to date, and works on the
// queries of one job at a time.
import { ticksSpent, tuning } from "../../runtime/index.ts";
import { role } from "../cnf.ts";
import { ConeSat } from "./cone-sat.ts";
import { type Finding, type Job, type JobResult, learnedKind } from "./job.ts";

/** A copy of a solver, with the same variables and original clauses. */
interface Copy {
  readonly cone: ConeSat;
  /** The buffer to which the solver writes its learned clauses. */
  readonly learned: number[];
  /** The assumptions of the unfinished query, as text, so that the next job can resume it. */
  query: string | null;
  /** The conflict count at which that query began. */
  since: number;
}

/** The state of a helper: its copies of the solvers that it helps. */
export class HelperSession {
  readonly #copies = new Map<number, Copy>();

  /** Adds the job's clauses, and answers its queries in order until its work is spent. */
  run(job: Job): JobResult {
    const start = ticksSpent();
    const copy = this.#copies.get(job.solver) ?? newCopy(job);
    this.#copies.set(job.solver, copy);
    addClauses(copy.cone, job);
    const conflictsBefore = copy.cone.sat.conflicts;
    const endTicks = ticksSpent() + job.ticks;
    const findings: Finding[] = [];
    for (const query of job.queries) {
      const finding = ticksSpent() < endTicks ? solve(copy, query, job.conflicts, endTicks) : null;
      if (finding === null) break;
      copy.query = null;
      findings.push(finding);
    }
    const lemmas = new Int32Array(copy.learned.splice(0));
    return { findings, lemmas, conflicts: copy.cone.sat.conflicts - conflictsBefore, ticks: ticksSpent() - start };
  }
}

function newCopy({ minVariables }: Job): Copy {
  const learned: number[] = [];
  return { cone: new ConeSat({ stableFirst: true, lemmas: learned }, minVariables), learned, query: null, since: 0 };
}

/** The roles of original clauses, indexed by their kind in `Job.clauses`. */
const roles = [role.assertion, role.definition, role.lemma] as const;

function addClauses(cone: ConeSat, { variables, clauses }: Job): void {
  while (cone.sat.variables < variables) cone.newVariable();
  for (let at = 0; at < clauses.length; ) {
    const kind = clauses[at++];
    const literals: number[] = [];
    for (let size = clauses[at++]; size > 0; size--) literals.push(clauses[at++]);
    if (kind < learnedKind) cone.addClause(literals, roles[kind]);
    else cone.sat.addLemma(literals, kind - learnedKind);
  }
}

/** Solves a query, or resumes it. The answer is "unknown" after `maxConflicts`. Returns null if the query is still open
 *  when the work count reaches `endTicks`. */
function solve(copy: Copy, query: readonly number[], maxConflicts: number, endTicks: number): Finding | null {
  const { cone } = copy;
  const key = query.join();
  let resumes = copy.query === key;
  if (!resumes) [copy.query, copy.since] = [key, cone.sat.conflicts];
  do {
    const answer = cone.solve(query, { conflicts: tuning.team.conflicts, resumes });
    if (answer === "sat") return { kind: answer, model: cone.sat.model() };
    if (answer === "unsat") return { kind: answer, core: cone.sat.core() };
    if (cone.sat.conflicts - copy.since >= maxConflicts) return { kind: answer };
    resumes = true;
  } while (ticksSpent() < endTicks);
  return null;
}
