/** Returns `isThere`. Where it is false, says what to install for the tests that are skipped. */
export function installed(isThere: boolean, what: string): boolean {
  if (!isThere) process.stderr.write(`\nSKIPPED: some tests need ${what}.\n`);
  return isThere;
}
