import { Parser } from "yargs/helpers";
import { nearest } from "../../base/nearest.ts";
import { commandWord } from "./command-word.ts";
import { foreignCommands, foreignOptions } from "./foreign-options.ts";
import type { CommandName } from "../../commands/answer/index.ts";
import { type GivenOptions, type OptionEntry, type OptionName, options, takesOption } from "./options.ts";
import { UsageError } from "./usage-error.ts";
import type { Changes } from "./settings.ts";
import { ownValue } from "../../base/own-value.ts";

/** What the command line asks for. */
export type Request =
  | { readonly kind: "version" }
  /** `usage`: nothing else was asked for, which is a wrong usage. */
  | { readonly kind: "help"; readonly command: CommandName | null; readonly usage: boolean }
  /** `talus help E520`: what a finding means. */
  | { readonly kind: "code"; readonly code: string }
  | { readonly kind: "exit-codes" }
  | { readonly kind: "completion"; readonly shell: string }
  | {
      readonly kind: "run";
      readonly command: CommandName;
      readonly operands: Changes;
      readonly given: GivenOptions;
    };

/** Reads the command line with the table of options. Throws `UsageError`, which says what is wrong and what was likely
 *  meant. */
export function readArguments(argv: readonly string[], commandNames: readonly CommandName[]): Request {
  const parsed = parse(plainWords(argv));
  const given = givenOptions(parsed);
  const words = parsed._.map(String);
  const command = words[0] === "help" ? words[1] : words[0];
  const known = commandNames.find((name) => commandWord(name) === command) ?? null;
  if (given.version !== undefined) return { kind: "version" };
  if ((words[0] === "help" || words[0] === "explain") && /^[EWN]\d{3}$/i.test(words[1]))
    return { kind: "code", code: words[1] };
  if (words[0] === "help" && words[1] === "exit-codes") return { kind: "exit-codes" };
  if (words[0] === "completion") return { kind: "completion", shell: words[1] ?? "" };
  if (given.help !== undefined || words[0] === "help") return { kind: "help", command: known, usage: false };
  if (command === undefined) return { kind: "help", command: null, usage: true };
  if (known === null) throw unknownCommand(command, commandNames.map(commandWord));
  checkOptions(known, given);
  const [, ...files] = words;
  if (known === "eval") return evaluation(files, given);
  if (known === "test") {
    const paths = files.length === 0 ? ["."] : files;
    return { kind: "run", command: known, operands: { paths }, given };
  }
  if (known === "mcp" || known === "lsp") {
    if (files.length > 0) throw new UsageError(`talus ${command} takes no file arguments`);
    return { kind: "run", command: known, operands: {}, given };
  }
  if (known in ofJobs) return jobs(known, files, given);
  const config = files.find(isConfigFile);
  if (config === undefined) return ofModel(known, files, given);
  if (given.config !== undefined || files.filter(isConfigFile).length > 1)
    throw new UsageError(`talus ${command} takes one configuration`, "talus test checks several models");
  // without a spec, the configuration keeps its place until `specOfConfig` finds one
  const hasSpec = files.some((file) => /\.(?:tla|qnt)$/.test(file));
  if (!hasSpec && !config.endsWith(".cfg")) throw configAmongFiles(known, config, files);
  return ofModel(known, hasSpec ? files.filter((file) => file !== config) : files, { ...given, config });
}

const isConfigFile = (file: string): boolean => /\.(?:cfg|launch)$/.test(file);

/** Reads the operands of a command that takes one spec. */
function ofModel(known: CommandName, files: readonly string[], given: GivenOptions): Request {
  const command = commandWord(known);
  if (known === "trace") return logs(files, given);
  if (known === "step") return stepping(files, given);
  const trace =
    known === "replay" ? takeTrace(files) : known === "explain" && files.length === 2 ? takeTrace(files) : null;
  const [spec, ...rest] = files.filter((file) => file !== trace);
  if (spec === undefined) throw new UsageError(`talus ${command} needs a spec`, `talus ${command} SPEC.tla`);
  if (rest.length > 0)
    throw new UsageError(`talus ${command} takes one spec, but got '${spec}' and '${rest.join("', '")}'`);
  return {
    kind: "run",
    command: known,
    operands: { request: { spec }, options: trace === null ? {} : { trace } },
    given,
  };
}

/** `talus eval EXPRESSION [SPEC.tla [TRACE.itf.json]]`, in any order. */
function evaluation(all: readonly string[], given: GivenOptions): Request {
  const usage = 'talus eval "1..3", or talus eval EXPRESSION SPEC.tla [TRACE.itf.json]';
  // alone with a spec, a word such as `config.json` is an expression
  const trace =
    all.length > 2 || all.some((word) => word.endsWith(".itf.json")) ? all.findLast(isTraceFile) : undefined;
  const words = trace === undefined ? all : all.toSpliced(all.lastIndexOf(trace), 1);
  if (words.length === 0) throw new UsageError("talus eval needs an expression", usage);
  if (words.length > 2)
    throw new UsageError("talus eval takes one expression and one spec: quote the expression", usage);
  const [first, second = ""] = words;
  const swapped = first.endsWith(".tla") && !second.endsWith(".tla");
  const [expression, spec] = swapped ? [second, first] : [first, second];
  if (expression === "") throw new UsageError("talus eval needs an expression", usage);
  if (trace !== undefined && spec === "") throw new UsageError("talus eval needs the spec of the trace", usage);
  const options = trace === undefined ? {} : { options: { trace } };
  return { kind: "run", command: "eval", operands: { request: { spec }, expression, ...options }, given };
}

const isTraceFile = (word: string): boolean => /\.json$/i.test(word) || word.startsWith("/dev/");

/** `talus step SPEC.tla [TRACE.itf.json] [STEP...]`. The trace may also come first, as for `replay`. */
function stepping(words: readonly string[], given: GivenOptions): Request {
  const [spec, ...rest] = words[0]?.endsWith(".itf.json") ? [words[1], words[0], ...words.slice(2)] : words;
  if (spec === undefined) throw new UsageError("talus step needs a spec", "talus step SPEC.tla [STEP...]");
  const trace = rest.find(isTraceFile);
  const steps = trace === undefined ? rest : rest.toSpliced(rest.indexOf(trace), 1);
  return { kind: "run", command: "step", operands: { request: { spec }, options: { trace }, steps }, given };
}

/** The commands whose last word says where jobs are. */
const ofJobs: Readonly<Partial<Record<CommandName, string>>> = {
  split: "SPEC.tla DIR",
  "run-job": "DIR/job-1.json",
  merge: "DIR",
  worker: "redis://HOST",
};

function jobs(command: CommandName, files: readonly string[], given: GivenOptions): Request {
  const isOfSpec = command === "split" && given.continue === undefined;
  const [spec, paths] = isOfSpec ? [files[0], files.slice(1)] : ["", files];
  if (paths.length !== 1)
    throw new UsageError(`talus ${command} needs ${ofJobs[command]}`, `talus ${command} ${ofJobs[command]}`);
  return { kind: "run", command, operands: { request: { spec }, paths }, given };
}

/** `talus trace SPEC.tla LOG...`, in any order. */
function logs(files: readonly string[], given: GivenOptions): Request {
  const spec = files.find((file) => /\.(?:tla|qnt|cfg)$/.test(file)) ?? files[0];
  const others = files.filter((file) => file !== spec);
  if (spec === undefined || (others.length === 0) !== (given.stdin !== undefined))
    throw new UsageError(
      "talus trace needs a spec, and a log in a file or from standard input",
      "talus trace SPEC.tla LOG.ndjson, or talus trace SPEC.tla --stdin",
    );
  return { kind: "run", command: "trace", operands: { request: { spec }, options: { logs: others } }, given };
}

/** `talus check Lock___Model.launch` */
function configAmongFiles(command: CommandName, config: string, files: readonly string[]): UsageError {
  const others = files.filter((file) => file !== config);
  const spec = others.length === 0 ? config.replace(/(?:\.toolbox[\\/].*|___.*)?\.launch$/, ".tla") : others.join(" ");
  return new UsageError(
    `'${config}' is a configuration, not a spec`,
    `did you mean talus ${commandWord(command)} ${spec} --config ${config}?`,
  );
}

/** Of the two files of `replay` the trace: the first one, unless that is the spec. */
function takeTrace(files: readonly string[]): string {
  const [first, second] = files;
  if (second === undefined)
    throw new UsageError("talus replay needs a trace and a spec", "talus replay TRACE.itf.json SPEC.tla");
  const isSpec = (file: string): boolean => /\.(?:tla|qnt|cfg)$/.test(file);
  return (isSpec(first) && !isSpec(second)) || second.endsWith(".itf.json") ? second : first;
}

type Parsed = { readonly _: readonly (string | number)[] } & { readonly [name: string]: unknown };

/** The words, where `--switch=1` sets a switch and `--switch=0` is left out. Options with one dash, as those of TLC, are
 *  refused before their letters are read one by one. */
function plainWords(argv: readonly string[]): readonly string[] {
  return argv.flatMap((word) => {
    const [, dashes = "", name = "", value] = /^(--?)([A-Za-z][A-Za-z-]*)(?:=(.*))?$/.exec(word) ?? [];
    if (dashes === "-" && name.length > 1 && (isOption(name) || isSynonym(name) || Object.hasOwn(foreignOptions, name)))
      throw unknownOption(name, "-");
    if (dashes !== "--" || value === undefined || !isOption(name) || options[name].value !== null) return [word];
    if (value === "1" || value === "true") return [`--${name}`];
    if (value === "0" || value === "false") return [];
    throw new UsageError(`--${name} takes no value, but got '${value}'`);
  });
}

function parse(argv: readonly string[]): Parsed {
  const entries = Object.entries<OptionEntry>(options);
  return Parser([...argv], {
    boolean: entries.filter(([, { value }]) => value === null).map(([name]) => name),
    string: entries.filter(([, { value }]) => value !== null).map(([name]) => name),
    alias: Object.fromEntries(entries.map(([name, { alias, synonym }]) => [name, [alias ?? [], synonym ?? []].flat()])),
    configuration: {
      "boolean-negation": false,
      "camel-case-expansion": false,
      "dot-notation": false,
      "parse-numbers": false,
      "parse-positional-numbers": false,
      "strip-aliased": true,
      "duplicate-arguments-array": true,
    },
  });
}

function givenOptions(parsed: Parsed): GivenOptions {
  const given: Partial<Record<OptionName, string | true | readonly string[]>> = {};
  for (const [key, value] of Object.entries(parsed)) {
    if (key === "_" || value === undefined || value === false) continue;
    if (!isOption(key)) throw unknownOption(key);
    const entry: OptionEntry = options[key];
    if (entry.value === null) given[key] = true;
    else given[key] = readValue(key, entry, value);
  }
  return given;
}

function readValue(name: OptionName, entry: OptionEntry, value: unknown): string | readonly string[] {
  const values = [value].flat().map(String);
  if (values.includes("")) throw new UsageError(`--${name} needs a value: --${name} ${entry.value}`);
  if (entry.repeatable === true) return values;
  if (values.length > 1) throw new UsageError(`--${name} is given twice`);
  return values[0];
}

function isOption(name: string): name is OptionName {
  return Object.hasOwn(options, name);
}

function isSynonym(name: string): boolean {
  return Object.values<OptionEntry>(options).some(({ synonym }) => synonym === name);
}

/** Both options bound the number of steps, and no command takes both. */
const counterparts: Readonly<Partial<Record<OptionName, OptionName>>> = { depth: "length", length: "depth" };

function checkOptions(command: CommandName, given: GivenOptions): void {
  for (const name of Object.keys(given)) {
    if (!isOption(name) || takesOption(command, name)) continue;
    const { commands = [] }: OptionEntry = options[name];
    const meant = counterparts[name];
    throw new UsageError(
      `talus ${commandWord(command)} has no option --${name}`,
      meant !== undefined && takesOption(command, meant)
        ? `did you mean --${meant} ${given[name]}?`
        : `it applies to ${commands.map(commandWord).join(", ")}`,
    );
  }
}

function unknownOption(name: string, dashes = name.length === 1 ? "-" : "--"): UsageError {
  const meant =
    isOption(name) || isSynonym(name)
      ? name
      : isOption(`no-${name}`)
        ? `no-${name}`
        : nearest(name, Object.keys(options))[0];
  const hint =
    ownValue(foreignOptions, name) ??
    (meant === undefined ? "talus <command> --help lists the options" : `did you mean --${meant}?`);
  return new UsageError(`unknown option ${dashes}${name}`, hint);
}

function unknownCommand(word: string, names: readonly string[]): UsageError {
  if (word.endsWith(".tla"))
    return new UsageError(`'${word}' is a file, not a command`, `did you mean talus check ${word}?`);
  const [meant] = nearest(word, names);
  return new UsageError(
    `unknown command '${word}'`,
    ownValue(foreignCommands, word) ??
      (meant === undefined ? `the commands are ${names.join(", ")}` : `did you mean talus ${meant}?`),
  );
}
