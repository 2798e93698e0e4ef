import { nearest } from "../../base/nearest.ts";
import type { Diagnostic } from "../../core/diagnostic/diagnostic.ts";
import { plusCalDiagnostic } from "./catalogue.ts";
import { type Algorithm, allStatements, type Statement, type Variable } from "./tree.ts";

/** Reports undeclared labels, procedures and variables in an algorithm. Precondition: its macros are expanded. */
export function checkReferences(algorithm: Algorithm): readonly Diagnostic[] {
  const { procedures, processes, body, variables } = algorithm;
  const shared = ["pc", ...(procedures.length > 0 ? ["stack"] : []), ...namesOf(variables)];
  // the standard translator accepts any variable of the algorithm, whatever its scope
  const declared = [
    ...shared,
    ...procedures.flatMap((p) => [...namesOf(p.parameters), ...namesOf(p.variables)]),
    ...(processes ?? []).flatMap((p) => namesOf(p.variables)),
  ];
  const check = (statements: readonly Statement[], inProcedure: boolean): readonly Diagnostic[] => {
    const all = allStatements(statements);
    const labels = all.flatMap(({ label }) => (label === null ? [] : [label.name]));
    return all.flatMap((statement) => checkStatement(statement, { labels, declared, procedures, inProcedure }));
  };
  return [
    ...procedures.flatMap((p) => check(p.body, true)),
    ...(processes ?? []).flatMap((p) => check(p.body, false)),
    ...check(body, false),
  ];
}

interface StatementScope {
  readonly labels: readonly string[];
  readonly declared: readonly string[];
  readonly procedures: Algorithm["procedures"];
  readonly inProcedure: boolean;
}

function checkStatement(statement: Statement, scope: StatementScope): readonly Diagnostic[] {
  const diagnostics: Diagnostic[] = [];
  const near = (name: string, names: readonly string[]): string | null => nearest(name, names)[0] ?? null;
  // `call P(); return` and `call P(); goto L` are parsed as one statement
  const jump = statement.kind === "call" ? statement.after : statement;
  if (jump.kind === "return" && !scope.inProcedure)
    diagnostics.push(plusCalDiagnostic("E151", undefined, (statement.calledAt ?? statement.at).span));
  if (jump.kind === "goto") {
    const { text: name, span } = jump.target;
    if (name !== "Done" && !scope.labels.includes(name))
      diagnostics.push(plusCalDiagnostic("E152", { name, near: near(name, scope.labels) }, span));
  }
  if (statement.kind === "call") diagnostics.push(...checkCall(statement, scope.procedures));
  if (statement.kind !== "assign") return diagnostics;
  for (const { variable } of statement.assignments) {
    const { text: name, span } = variable;
    if (!scope.declared.includes(name))
      diagnostics.push(plusCalDiagnostic("E153", { name, near: near(name, scope.declared) }, span));
  }
  return diagnostics;
}

function checkCall(
  call: Extract<Statement, { kind: "call" }>,
  procedures: Algorithm["procedures"],
): readonly Diagnostic[] {
  const kind = "procedure";
  const name = call.procedure;
  const procedure = procedures.find((candidate) => candidate.name.text === name);
  if (procedure === undefined) {
    const names = procedures.map((candidate) => candidate.name.text);
    return [plusCalDiagnostic("E146", { kind, name, near: nearest(name, names)[0] ?? null }, call.span)];
  }
  const wanted = procedure.parameters.length;
  const given = call.arguments.length;
  return wanted === given ? [] : [plusCalDiagnostic("E147", { kind, name, wanted, given }, call.span)];
}

function namesOf(variables: readonly Variable[]): readonly string[] {
  return variables.map(({ name }) => name.text);
}
