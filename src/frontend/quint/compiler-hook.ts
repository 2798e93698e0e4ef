/**
 * A CommonJS script that Node loads before Quint's command line. Only `quint parse` has an option to write locations,
 * and it infers no types; but all commands share its code, which the script tells to write `map` beside the script. It
 * also drops what the translation does not read: the table repeats a whole definition for each of its uses.
 *
 * Two shortcuts leave the output as it is: the client for Apalache's server is not loaded, and the signature of a
 * built-in operator is parsed once, not at each use.
 *
 * It does nothing in any other program, or in a Quint that is built differently. `runCompiler` then sees no locations,
 * and asks `quint parse`.
 */
export const compilerHook = `
const { realpathSync } = require("node:fs");
const { createRequire } = require("node:module");
const { join } = require("node:path");
const { argv } = require("node:process");
const unloaded = [];
try {
  const quint = createRequire(realpathSync(argv[1]));
  for (const [path, name] of [["./types/parser.js", "parseTypeOrThrow"], ["./effects/parser.js", "parseEffectOrThrow"]]) {
    const parse = quint(path)[name];
    const parsed = new Map();
    quint(path)[name] = (text) => {
      if (!parsed.has(text)) parsed.set(text, parse(text));
      return structuredClone(parsed.get(text));
    };
  }
  for (const name of ["@grpc/grpc-js", "@grpc/proto-loader", "protobufjs/ext/descriptor"])
    unloaded.push(quint.resolve(name));
  for (const path of unloaded) require.cache[path] = { loaded: true, exports: {} };
} catch {}
try {
  const commands = require(join(realpathSync(argv[1]), "../cliCommands.js"));
  const { load, outputResult, outputCompilationTarget } = commands;
  const slim = ([id, item]) => [id, { id: item.id, type: item.type }];
  const trim = (stage) => {
    if (stage?.table instanceof Map) stage.table = new Map([...stage.table].map(slim));
    delete stage?.effects;
    return stage;
  };
  if ([load, outputResult, outputCompilationTarget].every((one) => typeof one === "function")) {
    commands.load = (args) => load({ ...args, sourceMap: join(__dirname, "map") });
    commands.outputCompilationTarget = (stage) => outputCompilationTarget(trim(stage));
    commands.outputResult = (result) => {
      trim(result.value?.stage?.args === undefined ? result.value : result.value.stage);
      return outputResult(result);
    };
  }
} catch {}
// a Quint that has failed to load without them gets the real modules
for (const path of unloaded) delete require.cache[path];
`;
