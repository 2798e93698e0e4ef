// TLC's system properties (`-Dname=value`). Each is honoured, has no effect on results, or gets a note.

type Properties = ReadonlyMap<string, string>;

const queueProperty = "tlc2.tool.queue.IStateQueue";

/** Whether TLC would take its states from a stack. An older property that selects another queue has precedence. */
export function isDepthFirst(properties: Properties): boolean {
  const hasOlderQueue = properties.get("tlc2.tool.ModelChecker.BAQueue")?.toLowerCase() === "true";
  return properties.get(queueProperty) === "StateDeque" && !hasOlderQueue;
}

/** Overrides are looked up, and action composition is always on. */
const honoured = /^(TLA-Library|tlc2\.(TLC\.(stopAfter|progressInterval)|overrides\..*|tool\.impl\.Tool\.cdot))$/;

/** These select TLC's data structures, tune them, or concern its telemetry, debugger or distributed mode. */
const withoutEffect: readonly RegExp[] = [
  /^tlc2\.tool\.(fp|distributed)\./,
  /^tlc2\.tool\.queue\.DiskStateQueue\.BufSize$/,
  /^tlc2\.tool\.ModelChecker\.(BAQueue|vetoCleanup)$/,
  /^tlc2\.tool\.impl\.Tool\.TLCStateMutExt$/,
  /^tlc2\.value\.impl\.FcnRcdValue\.threshold$/,
  /^tlc2\.TLC\.(ide|asMilliSeconds|nosuspend|nohalt)$/,
  /^util\.(ExecutionStatisticsCollector|FileUtil)\./,
];

/** The names that the TLA+ tools may read. All others belong to Java or to a wrapper script. */
const ofTools = /^(tlc2\.|tla2sany\.|util\.|TLA-|TLC_|result\.mail\.|user\.dir$)/;

/** The consequences of ignoring the properties that can change a verdict or a count. */
const consequences: Readonly<Partial<Record<string, string>>> = {
  "tlc2.tool.impl.Tool.probabilistic": "all successors of a state are generated",
  "tlc2.tool.impl.ModelConfig.nosymmetry": "SYMMETRY is used",
  "tlc2.tool.Simulator.rl": "the walks are random",
  "tlc2.tool.Simulator.rlaction": "the walks are random",
  "tlc2.output.MP.warning2error": "a warning does not fail the run",
  "tlc2.TLCGlobals.chkpt": "-checkpoint sets the interval",
  "user.dir": "paths are relative to the working directory",
};

/** Returns a note for each property that TLC would act on and Talus does not. An unknown one of TLC's gets a note too. */
export function ignoredProperties(properties: Properties): readonly string[] {
  return [...properties].flatMap(([name, value]) => {
    if (name === queueProperty) {
      const isKnown = /^(StateDeque|MemStateQueue|DiskStateQueue|DiskByteArrayQueue)$/.test(value);
      return isKnown ? [] : [`-D${name}: ${value} is not a known queue, so the search is breadth first, as in TLC.`];
    }
    const isOff = value.toLowerCase() === "false";
    if (isOff || !ofTools.test(name) || [honoured, ...withoutEffect].some((pattern) => pattern.test(name))) return [];
    const consequence = consequences[name];
    return [`-D${name} is ignored${consequence === undefined ? "" : `: ${consequence}`}.`];
  });
}
