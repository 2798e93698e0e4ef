import { delimiter } from "node:path";
import { UsageError } from "./usage-error.ts";

/** A `java` command line, split at the program's first argument. */
export interface JavaArguments {
  /** `-Dname=value`. */
  readonly properties: ReadonlyMap<string, string>;
  /** Directories with modules: TLA-Library, then those on the class path. */
  readonly libraries: readonly string[];
  /** Possible sources of Java overrides: `-Dtlc2.overrides...`, and jars other than those whose modules are built in. */
  readonly foreignCode: readonly string[];
  readonly rest: readonly string[];
}

const classPathOptions = ["-cp", "-classpath", "--class-path"];
const withValue = [...classPathOptions, "-jar", "--add-opens", "--add-exports", "--add-modules", "--module-path"];
const withoutValue =
  /^(-[DX].|-(ea|da|esa|dsa|(en|dis)able(system)?assertions|server|client|verbose|javaagent|agentlib|agentpath)(:|$)|--(add-\w+|enable-[\w-]+|illegal-access|sun-misc[\w-]+)(=|$))/;

const archive = /\.(jar|zip)$|\*$/i;
const knownJar = /(^|[\\/])(tla2tools|CommunityModules(-deps)?)([-_.]v?\d[\w.-]*)?\.jar$/i;

/** Takes the JVM's options and `mainClass` off the front, if they are there. Throws `UsageError` for another main class
 *  of the TLA+ tools. */
export function javaArguments(
  args: readonly string[],
  mainClass: string,
  environment: NodeJS.ProcessEnv,
): JavaArguments {
  const rest = [...args];
  // launch scripts put JAVA_OPTS on the command line, so it overrides the variables that Java reads itself
  const { JAVA_TOOL_OPTIONS = "", JDK_JAVA_OPTIONS = "", JAVA_OPTS = "", CLASSPATH = "" } = environment;
  const options = `${JAVA_TOOL_OPTIONS} ${JDK_JAVA_OPTIONS} ${JAVA_OPTS}`.split(/\s+/);
  let jar = "";
  let classPath = options.findLast((_, i) => classPathOptions.includes(options[i - 1])) ?? CLASSPATH;
  while (withValue.includes(rest[0]) || withoutValue.test(rest[0] ?? "")) {
    const [option, value = ""] = rest.splice(0, withValue.includes(rest[0]) ? 2 : 1);
    if (classPathOptions.includes(option)) classPath = value;
    if (option === "-jar") jar = value;
    options.push(option);
  }
  if (rest[0] === mainClass) rest.shift();
  else if (/^(tlc2|tla2sany|tla2tex|pcal)\.(?!tla$)[\w.]+$/.test(rest[0] ?? ""))
    throw new UsageError(
      `the Java class ${rest[0]} is not supported`,
      rest[0] === "tlc2.REPL" ? "talus eval EXPRESSION" : null,
    );
  const properties = new Map<string, string>();
  for (const option of options) {
    const [, name, value] = /^-D([^=]+)=(.*)$/s.exec(option) ?? [];
    if (name !== undefined) properties.set(name, value);
  }
  const paths = [properties.get("TLA-Library") ?? "", classPath].flatMap((list) => list.split(delimiter));
  const foreignCode = [
    ...[jar, ...paths].filter((path) => archive.test(path) && !knownJar.test(path)),
    ...options.filter((option) => option.startsWith("-Dtlc2.overrides")),
  ];
  return { properties, libraries: paths.filter((path) => path !== "" && !archive.test(path)), foreignCode, rest };
}
