// `talus test --update`: writes the results of a run into `talus.json`, as the expectations of later runs.
import { posix } from "node:path";
import { isUndecided } from "./differences.ts";
import { type Expectation, fields, settingsOf } from "./expectation.ts";
import { contains, folderOf } from "./find-files.ts";
import type { Found } from "./found.ts";
import { expectationFile, isObject } from "./read-expectations.ts";
import { hasResult, type Suite, type Tested } from "./suite.ts";
import { formatVersions } from "../../base/stored-formats.ts";
import { reachedPremises } from "./recorded-premises.ts";

/** A `talus.json`, updated with the results of a run. */
interface RecordedFile {
  readonly path: string;
  readonly text: string;
  /** The models whose entries were added or changed. */
  readonly changed: readonly string[];
}

/** Whether `--update` may record this run. Undecided runs and invalid models are not recorded. Nor is a deadlock
 *  without the result of its second run, unless the entry already has it so. */
export function isRecordable(model: Tested): boolean {
  const { found, expected } = model;
  const { verdict, checked } = found;
  const isAcceptedAlone = expected?.verdict === "deadlock" && expected.withoutDeadlock === undefined;
  if (model.withoutDeadlock !== undefined && !isSecondRecordable(model) && !isAcceptedAlone) return false;
  return hasResult(model) && verdict !== "error" && (verdict !== "unknown" || checked.length > 0);
}

/** Whether the run without the deadlock check may be recorded. Only the entry's own `partial` accepts a partial one. */
export function isSecondRecordable({ expected, withoutDeadlock: second }: Tested): boolean {
  return second !== undefined && isRecordable(second) && !isUndecided({ partial: expected?.partial }, second.found);
}

/** Returns the `talus.json` files that change when the run's results are recorded. A model goes into the file that
 *  already lists it, else the nearest one above it, else one in the working directory. Run settings, notes, and models
 *  that are not `isRecordable` stay unchanged. */
export function recordedFiles({ models, expectations }: Suite): readonly RecordedFile[] {
  const known = new Map(expectations.map(({ path, text }) => [path, text]));
  const fileFor = (model: Tested): string => {
    if (model.span !== null) return model.span.file;
    const enclosing = [...known.keys()].filter((path) => contains(folderOf(path), model.config));
    return enclosing.sort((a, b) => posix.resolve(b).length - posix.resolve(a).length).at(0) ?? expectationFile;
  };
  return [...Map.groupBy(models.filter(isRecordable), fileFor)].flatMap(([path, inFile]) => {
    const file = recordedFile(path, known.get(path) ?? null, inFile);
    return file.changed.length === 0 ? [] : [file];
  });
}

/** Returns the file at `path` with the entries of these models. `before` is its text; null if it does not exist. */
function recordedFile(path: string, before: string | null, recordable: readonly Tested[]): RecordedFile {
  const parsed: unknown = JSON.parse(before ?? "{}");
  const content = isObject(parsed) ? parsed : {};
  const models = new Map(Object.entries(isObject(content["models"]) ? content["models"] : {}));
  const changed: string[] = [];
  for (const model of recordable) {
    const name = posix.relative(folderOf(path), model.config);
    const entry = recordOf(model, path);
    if (JSON.stringify(entry) !== JSON.stringify(models.get(name))) changed.push(model.config);
    models.set(name, entry);
  }
  const sorted = Object.fromEntries([...models].sort(([a], [b]) => (a < b ? -1 : 1)));
  const updated = { formatVersion: formatVersions.expectations, ...content, models: sorted };
  return { path, text: `${JSON.stringify(updated, null, 2)}\n`, changed };
}

/** Returns the entry that records this run. */
function recordOf(model: Tested, path: string): Expectation {
  const { spec, span, expected, engine, found, isInferred, withoutDeadlock: second } = model;
  // an inferred module is pinned, since a new file in the folder could change it
  const needsSpec = spec !== null && (isInferred === true || (span === null && expected !== null));
  return inOrder({
    ...settingsOf(expected),
    ...model.chosen,
    ...(needsSpec ? { spec: posix.relative(folderOf(path), spec) } : {}),
    engine: engine === "explore" ? undefined : engine,
    ...expectationOf(found),
    withoutDeadlock:
      second !== undefined && isSecondRecordable(model)
        ? inOrder({
            length: expected?.withoutDeadlock?.length,
            depth: expected?.withoutDeadlock?.depth,
            ...second.chosen,
            ...expectationOf(second.found),
            engine: second.engine === engine ? undefined : second.engine,
            checked: undefined, // the entry has these lines
          })
        : undefined,
  });
}

/** Returns the fields that have a value, in their canonical order. */
function inOrder(entry: Expectation): Expectation {
  const order = Object.keys(fields);
  return Object.fromEntries(
    Object.entries(entry)
      .filter(([, value]) => value !== undefined)
      .sort(([a], [b]) => order.indexOf(a) - order.indexOf(b)),
  );
}

/** Returns the expectation that this result meets exactly. */
export function expectationOf(recordable: Found): Expectation {
  const { verdict, property, steps, states, actions, checked, bounds = [], vacuous = [] } = recordable;
  const { within = [], complete = false } = recordable.reachable ?? {};
  const lastDepth = within.length - 1;
  return {
    verdict: verdict === "unknown" ? undefined : verdict, // an accepted partial run
    property: property ?? undefined,
    steps: steps ?? undefined,
    states: states ?? undefined,
    symmetric: states !== null && recordable.symmetric === true ? true : undefined,
    addedToView: states === null ? undefined : recordable.addedToView,
    actions: actions === null || actions.length === 0 ? undefined : actions,
    premises: reachedPremises(recordable.premises),
    reached: recordable.reached,
    failing: recordable.failing?.length === 0 ? undefined : recordable.failing,
    checked: checked.length === 0 ? undefined : checked,
    reachable: lastDepth < 0 ? undefined : { steps: complete ? "all" : lastDepth, states: within[lastDepth] },
    bounds: complete || bounds.length === 0 ? undefined : bounds,
    vacuous: vacuous.length === 0 ? undefined : vacuous,
  };
}
