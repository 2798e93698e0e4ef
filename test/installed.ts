/** Returns `isThere`. If it is false, prints what must be installed for the skipped tests. */
export function installed(isThere: boolean, what: string): boolean {
  if (!isThere) process.stderr.write(`\nSKIPPED: some tests need ${what}.\n`);
  return isThere;
}
