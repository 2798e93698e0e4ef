import { delimiter, resolve } from "node:path";

/** The path of tla2tools.jar, or a Java class path with TLC, for tests and benchmarks; undefined if there is none. */
export const tlcJar: string | undefined = process.env.TLA2TOOLS_JAR || process.env.TALUS_TLC || undefined;

/** `--tlc CLASSPATH`, for `parseArgs`. */
export const tlcOption = { type: "string", default: tlcJar } as const;

/** The compiler and the garbage collector that make TLC fastest on each kind of run. */
const javaOptionsFor = {
  "short run": ["-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"],
  "one worker": ["-XX:+UseSerialGC"],
  "several workers": ["-XX:+UseParallelGC"],
} as const;

/** Returns the command that starts TLC in any folder, with action composition, which some of the Examples use. */
export function tlcCommand(
  classPath: string,
  kind: keyof typeof javaOptionsFor = "short run",
  javaOptions: readonly string[] = [],
): readonly string[] {
  const paths = classPath.split(delimiter).map((path) => resolve(path));
  const java = ["java", ...javaOptionsFor[kind], "-Dtlc2.tool.impl.Tool.cdot=true", ...javaOptions];
  return [...java, "-cp", paths.join(delimiter), "tlc2.TLC", "-noGenerateSpecTE"];
}
