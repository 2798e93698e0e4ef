// The run time of the instrumented sources, in every thread and process. TALUS_MUTANT selects a mutant. With
// TALUS_HITS, each evaluation of a site is logged as 4 * site + the kind of its value: see `infecting`.
const { TALUS_MUTANT, TALUS_HITS } = globalThis.process?.env ?? {};
const active = Number(TALUS_MUTANT ?? -1);

/** `isLoading`: a module is being initialized. `isBuffered`: `select-tests.js` logs the hits, after each test. */
export const state = (globalThis.mutantSwitch ??= { hits: new Set(), isLoading: false, isBuffered: false });

export const isActive = (id) => id === active;

const log = (event) => process.getBuiltinModule("fs").appendFileSync(TALUS_HITS, `${JSON.stringify(event)}\n`);

export function hit(site, value) {
  if (TALUS_HITS === undefined) return value;
  const code = 4 * site + (value === true ? 1 : value === false ? 2 : Array.isArray(value) && !value.length ? 3 : 0);
  if (state.hits.has(code)) return value;
  state.hits.add(code);
  if (state.isLoading) log({ kind: "loading", hits: [code] });
  else if (!state.isBuffered) log({ kind: "hits", hits: [code] });
  return value;
}
