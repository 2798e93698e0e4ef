// Without --allow-write, a write is TRUE and changes no file. A spec that may read the same file would see a stale text.
import { mayHaveOther } from "../../../core/ir/effects.ts";
import { freeLocals } from "../../../core/ir/free-locals.ts";
import type { Argument, Problem, Program } from "../../../core/ir/ir.ts";
import { mentionedVariables } from "../../../core/ir/mentioned-variables.ts";
import { evaluatedParts, reachable } from "../../../core/ir/reachable.ts";
import { createEvaluator, EvaluationError } from "../../../semantics/evaluator/index.ts";
import type { Omission } from "../../../semantics/verdict/omission.ts";
import { remember } from "../../../base/remember.ts";

/** Operators of the library, each with the index of its argument that names the file. */
type Operators = ReadonlyMap<string, number>;

const writers: Operators = new Map(
  Object.entries({ JsonSerialize: 0, ndJsonSerialize: 0, Serialize: 1, CSVWrite: 2, CSVWriteRecord: 3 }),
);
const readers: Operators = new Map(
  Object.entries({ JsonDeserialize: 0, ndJsonDeserialize: 0, Deserialize: 0, CSVRecords: 0, CSVRead: 2 }),
);

/** Returns an omission if a search may read a file that it only pretends to write. */
export const unwrittenFiles = remember((problem: Problem): readonly Omission[] => {
  const { program, init, next, checks, fairness, liveness, view, postcondition } = problem;
  const has = (operators: Operators): boolean => program.definitions.some((one) => operators.has(libraryName(one)));
  if (program.outside.write !== undefined || !has(writers) || !has(readers)) return [];
  // `CSVRecords(f) = 0 => CSVWrite(...)`, which writes a header, is TRUE whatever it reads
  const relevantParts = (e: Argument): readonly Argument[] =>
    e.kind === "builtin" && e.operator === "=>" && pathIn(program, e.arguments[1], writers) !== undefined
      ? [e.arguments[1]]
      : evaluatedParts(e, program);
  const named = [...program.assumptions, ...checks, ...liveness, view, postcondition].map((one) => one?.expr);
  const roots = [init, next, ...fairness, ...named].filter((root) => root != null);
  const parts = roots.flatMap((root) => [...reachable(root, relevantParts)]);
  const pathsOf = (operators: Operators): readonly Argument[] =>
    parts.flatMap((e) => pathIn(program, e, operators) ?? []);
  const written = pathsOf(writers).map((path) => fileNameOf(program, path));
  const read = pathsOf(readers).find((path) => written.some((name) => mayBeSame(name, fileNameOf(program, path))));
  const detail =
    "the spec may read a file that it writes, but no file was written; `talus explore --allow-write DIR` writes it";
  return read === undefined ? [] : [{ reason: "unsupported", detail, span: read.span }];
}, new WeakMap());

/** Returns the name of a definition of a built-in module, without its instance; "" for any other. */
const libraryName = ({ name, span }: Program["definitions"][number]): string =>
  span.file.startsWith("<") ? name.slice(name.lastIndexOf("!") + 1) : "";

/** Returns the argument that names the file, if `e` calls one of the operators. */
function pathIn(program: Program, e: Argument, operators: Operators): Argument | undefined {
  if (e.kind !== "apply") return undefined;
  const index = operators.get(libraryName(program.definitions[e.definition]));
  return index === undefined ? undefined : e.arguments[index];
}

/** The end of a file's name. Folders are ignored, since two paths may lead to the same one. */
interface FileName {
  readonly end: string;
  readonly isWhole: boolean;
}

function fileNameOf(program: Program, path: Argument): FileName {
  const text = constantText(program, path);
  if (text !== null) return { end: text.replace(/^.*[\\/]/s, ""), isWhole: true };
  const last = path.kind === "builtin" && path.operator === "\\o" ? fileNameOf(program, path.arguments[1]) : null;
  return { end: last?.end ?? "", isWhole: false };
}

const mayBeSame = (a: FileName, b: FileName): boolean =>
  a.end === b.end || (!a.isWhole && b.end.endsWith(a.end)) || (!b.isWhole && a.end.endsWith(b.end));

const mayVary = mayHaveOther(["outside"]);

function constantText(program: Program, e: Argument): string | null {
  if (e.kind === "lambda" || freeLocals(e).size > 0 || mentionedVariables(program, e).size > 0 || mayVary(program, e))
    return null;
  try {
    const value = createEvaluator(program).constant(e);
    return typeof value === "string" ? value : null;
  } catch (error) {
    if (error instanceof EvaluationError) return null;
    throw error;
  }
}
