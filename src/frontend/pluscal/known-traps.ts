import type { Diagnostic } from "../../core/diagnostic/diagnostic.ts";
import { isField, type Token } from "./block.ts";
import { plusCalDiagnostic } from "./catalogue.ts";
import type { Options } from "./options.ts";
import { type Algorithm, allStatements, type Procedure, type Process, type Statement, type Variable } from "./tree.ts";
import { calledBy } from "./write-fairness.ts";

/**
 * The standard PlusCal translation has three faults. Returns the places where an algorithm runs into one (W141, W142,
 * W144); everywhere else, our translation is the standard one. Precondition: macros are expanded, and the processes
 * have the fairness that the options give them.
 */
export function knownTraps({ procedures, processes }: Algorithm, options: Options): readonly Diagnostic[] {
  const fair = options.fairness === "none" ? [] : (processes ?? []).filter(({ fairness }) => fairness !== "none");
  return [
    ...procedures.flatMap((procedure) =>
      lossyTailCalls(procedure, procedures).map(({ span }) =>
        plusCalDiagnostic("W141", { name: procedure.name.text }, span),
      ),
    ),
    ...(processes ?? [])
      .flatMap(dependentRanges)
      .map(({ variable, dependency }) =>
        plusCalDiagnostic("W142", { name: variable.name.text, other: dependency.text }, dependency.span),
      ),
    ...fair.flatMap((process) => unfairProcedures(process, procedures)),
  ];
}

/**
 * W141: a tail call of another procedure pops the caller's frame without restoring its parameters. That only matters
 * when an outer activation of the caller resumes, so the caller must reach itself through an ordinary call.
 */
export function lossyTailCalls(caller: Procedure, procedures: readonly Procedure[]): readonly Statement[] {
  const name = caller.name.text;
  const calls = allStatements(caller.body).filter((statement) => statement.kind === "call");
  const reached = new Set(calls.filter(({ after }) => after.kind !== "return").map(({ procedure }) => procedure));
  for (const callee of reached)
    for (const statement of allStatements(procedures.find((p) => p.name.text === callee)?.body ?? []))
      if (statement.kind === "call") reached.add(statement.procedure);
  if (caller.parameters.length === 0 || !reached.has(name)) return [];
  return calls.filter(({ after, procedure }) => after.kind === "return" && procedure !== name);
}

/**
 * W142: in a set of processes, `variable y \in S` becomes `y \in [Processes -> S]`, in which S reads the local
 * variables of one arbitrary process. That is wrong if S mentions `self`, or a variable whose initial value differs
 * among them.
 */
export function dependentRanges({
  relation,
  variables,
}: Process): readonly { readonly variable: Variable; readonly dependency: Token }[] {
  if (relation === "=") return [];
  const varying = new Set(["self"]); // the names whose values may differ among the processes
  return variables.flatMap((variable) => {
    const { name, relation: declaredBy, value } = variable;
    const dependency = value?.find(
      (token, i) => token.kind === "word" && varying.has(token.text) && !isField(value, i),
    );
    if (declaredBy === "\\in" || dependency !== undefined) varying.add(name.text);
    return declaredBy === "=" || dependency === undefined ? [] : [{ variable, dependency }];
  });
}

/**
 * W144: a fair process passes its fairness on to the procedures that it calls, but the translation collects those calls
 * before it expands macros. Warns at the first call of each procedure that it misses.
 */
function unfairProcedures(process: Process, procedures: readonly Procedure[]): readonly Diagnostic[] {
  const fair = calledBy(process, procedures);
  const seen = new Set(fair.map(({ name }) => name.text));
  const warnings: Diagnostic[] = [];
  for (const statement of [process, ...fair].flatMap(({ body }) => allStatements(body))) {
    if (statement.kind !== "call" || seen.has(statement.procedure)) continue;
    seen.add(statement.procedure);
    const names = { procedure: statement.procedure, process: process.name.text };
    warnings.push(plusCalDiagnostic("W144", names, statement.span));
  }
  return warnings;
}
