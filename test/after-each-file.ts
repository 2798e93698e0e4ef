/** Run by `clean-up.ts`. */
export const cleanUps: (() => unknown)[] = [];

/** `afterAll` for shared modules. They are loaded once for many test files, so their own hook would run only after the
 *  first. */
export function afterEachFile(cleanUp: () => unknown): void {
  cleanUps.push(cleanUp);
}
