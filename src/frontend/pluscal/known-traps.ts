import type { Diagnostic } from "../../core/diagnostic/diagnostic.ts";
import { isField } from "./block.ts";
import { plusCalDiagnostic } from "./catalogue.ts";
import { type Algorithm, allStatements, type Procedure, type Process } from "./tree.ts";

/** Warns where the standard translation, which Talus reproduces, does not mean what the algorithm says (W141, W142).
 *  Macros are expanded. */
export function knownTraps({ procedures, processes }: Algorithm): readonly Diagnostic[] {
  return [
    ...procedures.flatMap((procedure) => lostParameters(procedure, procedures)),
    ...(processes ?? []).flatMap(sharedRanges),
  ];
}

/** A tail call of another procedure pops the caller's frame without restoring its parameters. That shows when an outer
 *  activation of the caller resumes, so only where it can reach itself through a call that is not a tail call. */
function lostParameters(caller: Procedure, procedures: readonly Procedure[]): readonly Diagnostic[] {
  const name = caller.name.text;
  const calls = allStatements(caller.body).filter((statement) => statement.kind === "call");
  const reached = new Set(calls.filter(({ after }) => after.kind !== "return").map(({ procedure }) => procedure));
  for (const callee of reached)
    for (const statement of allStatements(procedures.find((p) => p.name.text === callee)?.body ?? []))
      if (statement.kind === "call") reached.add(statement.procedure);
  if (caller.parameters.length === 0 || !reached.has(name)) return [];
  return calls
    .filter(({ after, procedure }) => after.kind === "return" && procedure !== name)
    .map(({ span }) => plusCalDiagnostic("W141", { name }, span));
}

/** `y \in S` becomes `y \in [Processes -> S]`, in which S reads the local variables of one chosen process. */
function sharedRanges({ relation, variables }: Process): readonly Diagnostic[] {
  if (relation === "=") return [];
  const varying = new Set(["self"]);
  return variables.flatMap(({ name, relation: declaredBy, value }) => {
    const read = value?.find((token, i) => token.kind === "word" && varying.has(token.text) && !isField(value, i));
    if (declaredBy === "\\in" || read !== undefined) varying.add(name.text);
    if (declaredBy === "=" || read === undefined || read.text === "self") return []; // `self` is an unknown name there
    return [plusCalDiagnostic("W142", { name: name.text, other: read.text }, read.span)];
  });
}
