import { noSpan } from "../../base/span.ts";
import { below, beside, type Block, spaced, word } from "./block.ts";
import type { Options } from "./options.ts";
import { type Algorithm, allStatements, type Procedure, type Process } from "./tree.ts";
import { bullets } from "./write-step.ts";

/** A longer conjunction is printed as a bulleted list. */
const maxRowWidth = 60;

const text = (words: string): Block => word(words, noSpan);

/**
 * Prints the body of `Spec`: Init, Next, and the fairness from the algorithm, its processes, its labels and the
 * options.
 */
export function writeFairness(algorithm: Algorithm, options: Options): Block {
  const { fair, fairBody, processes } = algorithm;
  const safety = text("Init /\\ [][Next]_vars");
  const fairness = fairBody ? "weak" : options.fairness;
  if (fairness === "none" && !(fair && processes === null)) return safety;
  const isNextFair = fair || fairness === "next" || (processes === null && fairness !== "");
  const processConjuncts = (processes ?? []).flatMap((process) =>
    process.fairness === "none" ? [] : [processFairness(process, process.fairness, algorithm.procedures)],
  );
  const conjuncts = [safety, ...(isNextFair ? [text("WF_vars(Next)")] : []), ...processConjuncts];
  return conjuncts.length === 1 ? safety : bullets("/\\", conjuncts, noSpan);
}

/**
 * Prints the fairness of a process and of the procedures that it may call. Labels with '-' are excluded; those with '+'
 * are strongly fair.
 */
function processFairness(process: Process, strength: "weak" | "strong", procedures: readonly Procedure[]): Block {
  const { relation, id } = process;
  const inSet = relation === "\\in";
  // like the standard translator, name a process id that spans several rows with a LET
  const bindsSelf = !inSet && id.some(({ row }) => row > 0);
  const self = inSet || bindsSelf ? text("self") : id;
  const formulas = (part: Process | Procedure, parameter: Block): readonly Block[] => {
    const labels = allStatements(part.body).flatMap(({ label }) => (label === null ? [] : [label]));
    const excluded = labels.filter((label) => label.fairness === "-").map((label) => `"${label.name}"`);
    const action = beside(
      text(strength === "weak" ? "WF_vars(" : "SF_vars("),
      notAtLabels(self, excluded),
      text(part.name.text),
      parameter,
      text(")"),
    );
    const strong = strength === "weak" ? labels.filter((label) => label.fairness === "+") : [];
    return [action, ...strong.map((label) => beside(text(`SF_vars(${label.name}`), parameter, text(")")))];
  };
  const called = calledBy(process, procedures);
  const all = [
    ...formulas(process, inSet ? text("(self)") : []),
    ...called.flatMap((procedure) => formulas(procedure, beside(text("("), self, text(")")))),
  ];
  const row = all.reduce((before, formula) => spaced(before, text("/\\"), formula));
  const width = [...(inSet ? id : []), ...row].reduce((sum, token) => sum + token.text.length, 0);
  const body = width <= maxRowWidth ? row : bullets("/\\", all, noSpan);
  if (bindsSelf) return below(spaced(text("LET self =="), id), spaced(text("IN"), body));
  return inSet ? spaced(text("\\A self \\in"), id, text(":"), body) : body;
}

/** Prints the guard `(pc[self] \notin {...}) /\ ` for these quoted labels, or nothing if there are none. */
function notAtLabels(self: Block, labels: readonly string[]): Block {
  if (labels.length === 0) return [];
  const test = labels.length === 1 ? `# ${labels[0]}` : `\\notin {${labels.join(", ")}}`;
  return beside(text("(pc["), self, text(`] ${test}) /\\ `));
}

/** Returns the procedures that a process calls, directly or transitively. */
export function calledBy({ calls }: Process, procedures: readonly Procedure[]): readonly Procedure[] {
  const reached = new Set(calls);
  for (const name of reached)
    for (const next of procedures.find((procedure) => procedure.name.text === name)?.calls ?? []) reached.add(next);
  return [...reached].flatMap((name) => procedures.filter((procedure) => procedure.name.text === name));
}
