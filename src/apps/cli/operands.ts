/** Arguments of a command besides a spec and options. */
export interface Operands {
  /** Of `replay` and `explain`: the path of the trace. */
  readonly trace: string | null;
  /** Of `trace`: the paths of the logs. */
  readonly logs: readonly string[];
  /** Of `eval`. */
  readonly expression: string | null;
  /** Of `test`: folders, configurations and modules. Of `split` and `merge`: the folder of the jobs; of `run-job`: a job. Of
   *  `worker`: the address of the queue. */
  readonly paths: readonly string[];
}

export const noOperands: Operands = { trace: null, logs: [], expression: null, paths: [] };
