import { delimiter, resolve } from "node:path";

/** The path of tla2tools.jar, or a Java class path with TLC, for tests and benchmarks; undefined if there is none. */
export const tlcJar: string | undefined = process.env.TLA2TOOLS_JAR || process.env.TALUS_TLC || undefined;

/** The command that starts TLC from `jar`, with a compiler and a collector that suit short runs. */
export const tlcCommand = (jar: string): readonly string[] => [
  ...["java", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"],
  ...[
    "-cp",
    jar
      .split(delimiter)
      .map((part) => resolve(part))
      .join(delimiter),
    "tlc2.TLC",
    "-noGenerateSpecTE",
  ],
];
