/** Apalache's exit codes. A spec that does not parse is a general error. */
export const apalacheCodes = { ok: 0, counterexample: 12, evaluation: 75, error: 255 } as const;

/** Returns the last line of a run. */
export const exitLine = (code: number): string => `EXITCODE: ${code === 0 ? "OK" : `ERROR (${code})`}\n`;
