/** The flags of TLC that Talus honours, each with the usage of its values and its help text. The parser counts the
 *  words of a usage outside brackets as the required values. */
export const supportedFlags = {
  config: ["FILE", "model configuration (default SPEC.cfg)"],
  workers: ["N|auto", "threads (default 1)"],
  deadlock: ["", "do not check for deadlock"],
  continue: ["", "report every violation of an invariant or action property"],
  inv: ["EXPR", "check this invariant too"],
  simulate: ["[num=N,file=PREFIX]", "take random walks, N for each worker; write each to a file"],
  generate: ["[num=N,file=PREFIX]", "the same as -simulate"],
  depth: ["N", "steps of a walk (default 100; -1: no limit)"],
  seed: ["N", "random seed (default: a new one for each simulation)"],
  fp: ["N", "use other fingerprints, for a second opinion (default 0)"],
  tool: ["", "wrap each message in its code"],
  coverage: ["MINUTES", "print the counts of each action and variable at the end"],
  difftrace: ["", "print only the variables that change"],
  nowarning: ["", "print no warnings"],
  dump: ["[dot[,OPTION...]] FILE", "write all states, or the graph: actionlabels, colorize, constrained, strict"],
  dumpTrace: ["FORMAT FILE", "write the counterexample: json, tla, tlcplain or dot"],
  userFile: ["FILE", "write the output of Print there"],
  checkpoint: ["MINUTES", "save the search at this interval, and when it is stopped; 0: never"],
  metadir: ["DIR", "directory for checkpoints and spilled states (default: states)"],
  recover: ["DIR", "resume from the checkpoint in DIR"],
  "-allow-write": ["DIR", "let the spec write files below DIR, besides the working directory"],
  "-trust-view": ["", "search only under the VIEW as it is written, even if that may hide errors"],
  "-trust-translation": ["", "check only the PlusCal translation, even if its algorithm has changed"],
  "-skip-initial": ["", "in a simulation, skip the initial conditions of properties, as TLC does"],
  generateSpecTE: ["[nomonolith]", "warn that no trace specification is written"],
  help: ["", "show this help"],
  version: ["", "show the version"],
} as const satisfies Readonly<Record<string, readonly [string, string]>>;

export type Flag = keyof typeof supportedFlags;

/** TLC's tuning flags, which are accepted and ignored. The flags of the first list take no value, the others one. */
export const ignoredFlags: readonly (readonly string[])[] = [
  ["modelcheck", "cleanup", "gzip", "terse", "debug", "noGenerateSpecTE", "noTE", "noGenerateSpecTEBin", "noTEBin"],
  ["lncheck", "fpmem", "fpbits", "maxSetSize", "aril", "teSpecOutDir", "suppressMessages"],
];

/** Unsupported flags that would change the check or its result, each with its alternative. */
export const rejectedFlags: Readonly<Record<string, string>> = {
  debugger: "talus explore --html writes a trace that can be stepped through",
  dfid: "talus dfs searches depth-first",
  loadTrace: "talus replay checks a trace",
  postCondition: "name it under POSTCONDITION in the configuration",
  invlevel: `use -inv 'TLCGet("level") < N'`,
  view: "ALIAS in the configuration changes how states are printed",
  messagesAsErrors: "warnings have Talus's own codes",
};

/** Returns the help of `talus tlc`. */
export function tlcHelp(): string {
  const dashed = (names: readonly string[]): string => names.map((name) => `-${name}`).join(" ");
  return [
    "Usage: talus tlc [JAVA OPTIONS] [-jar JAR | tlc2.TLC] [FLAGS] SPEC\n",
    ...Object.entries(supportedFlags).map(([name, [values, text]]) => `  ${`-${name} ${values}`.padEnd(31)}${text}`),
    `\nIgnored: ${ignoredFlags.map(dashed).join("\n         ")}`,
    `Rejected: ${dashed(Object.keys(rejectedFlags))}\n`,
  ].join("\n");
}
