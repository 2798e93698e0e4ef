import { delimiter } from "node:path";
import { parseArgsStringToArgv } from "string-argv";
import { UsageError } from "./usage-error.ts";

/** A `java` command line, split at the program's first argument. */
export interface JavaArguments {
  /** `-Dname=value`. */
  readonly properties: ReadonlyMap<string, string>;
  /** Directories with modules: TLA-Library, then those on the class path. */
  readonly libraries: readonly string[];
  /** The jars and wildcards of the class path, except those whose modules are built in. */
  readonly jars: readonly string[];
  readonly rest: readonly string[];
}

const classPathOptions = ["-cp", "-classpath", "--class-path"];
/** The JVM's options whose value is the next argument. */
const withValue = [...classPathOptions, "-jar", "--add-opens", "--add-exports", "--add-modules", "--module-path"];
/** The JVM's options that are a single argument, such as `-Xmx4g`, `-ea` and `--add-opens=...`. */
const withoutValue =
  /^(-[DX].|-(ea|da|esa|dsa|(en|dis)able(system)?assertions|server|client|verbose|javaagent|agentlib|agentpath)(:|$)|--(add-\w+|enable-[\w-]+|illegal-access|sun-misc[\w-]+)(=|$))/;

/** An entry of the class path that is not a directory: a jar, a zip file or a wildcard. */
const archive = /\.(jar|zip)$|\*$/i;
/** The jars whose modules are built into Talus, with or without a version number. */
const knownJar = /(^|[\\/])(tla2tools|CommunityModules(-deps)?)([-_.]v?\d[\w.-]*)?\.jar$/i;
/** A main class of the TLA+ tools, as opposed to a spec such as `pcal.tla`. */
const toolClass = /^(tlc2|tla2sany|tla2tex|pcal)\.(?!tla$)[\w.]+$/;

/** Takes the JVM's options and `mainClass` off the front, if they are there. Throws `UsageError` for another main class
 *  of the TLA+ tools. */
export function javaArguments(
  args: readonly string[],
  mainClass: string,
  environment: NodeJS.ProcessEnv,
): JavaArguments {
  const rest = [...args];
  const { options, jar, classPath } = takeJvmOptions(rest, environment);
  if (rest[0] === mainClass) rest.shift();
  else if (toolClass.test(rest[0] ?? "")) {
    const hint = rest[0] === "tlc2.REPL" ? "talus eval EXPRESSION" : null;
    throw new UsageError(`the Java class ${rest[0]} is not supported`, hint);
  }
  const properties = systemProperties(options);
  const paths = [properties.get("TLA-Library") ?? "", classPath].flatMap((list) => list.split(delimiter));
  const libraries = paths.filter((path) => path !== "" && !archive.test(path));
  const jars = [jar, ...paths].filter((path) => archive.test(path) && !knownJar.test(path));
  return { properties, libraries, jars, rest };
}

/** Removes the JVM's options from the front of `words`. Returns them after those of the environment, so that a later
 *  option overrides an earlier one. */
function takeJvmOptions(
  words: string[],
  environment: NodeJS.ProcessEnv,
): { readonly options: readonly string[]; readonly jar: string; readonly classPath: string } {
  // launch scripts put JAVA_OPTS on the command line, so it overrides the variables that Java reads itself
  const { JAVA_TOOL_OPTIONS = "", JDK_JAVA_OPTIONS = "", JAVA_OPTS = "", CLASSPATH = "" } = environment;
  const options = [JAVA_TOOL_OPTIONS, JDK_JAVA_OPTIONS, JAVA_OPTS].flatMap((text) => parseArgsStringToArgv(text));
  let jar = "";
  let classPath = options.findLast((_, i) => classPathOptions.includes(options[i - 1])) ?? CLASSPATH;
  while (withValue.includes(words[0]) || withoutValue.test(words[0] ?? "")) {
    const [option, value = ""] = words.splice(0, withValue.includes(words[0]) ? 2 : 1);
    if (classPathOptions.includes(option)) classPath = value;
    if (option === "-jar") jar = value;
    options.push(option);
  }
  return { options, jar, classPath };
}

function systemProperties(options: readonly string[]): ReadonlyMap<string, string> {
  const properties = new Map<string, string>();
  for (const option of options) {
    const [, name, value = ""] = /^-D([^=]+)(?:=(.*))?$/s.exec(option) ?? [];
    if (name !== undefined) properties.set(name, value);
  }
  return properties;
}
