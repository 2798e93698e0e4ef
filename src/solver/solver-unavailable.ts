/**
 * Thrown when a requested solver is not available: its program is not on PATH, or the platform cannot run it. The
 * message says which.
 */
export class SolverUnavailable extends Error {
  constructor(message: string) {
    super(message);
    this.name = "SolverUnavailable";
  }
}
