// A small protocol over a set of nodes, and several ways to write it that have the same meaning.
import type { Model } from "../../../src/frontend/model/index.ts";
import { memoryHost } from "../../../src/frontend/model/memory-host.ts";
import { readModel } from "../../../src/frontend/model/read-model.ts";

/** Nodes are switched on and off. The formulas may use the constants Node, N, First and Second. */
export interface Protocol {
  /** The configured number of nodes, and the value of N. */
  readonly size: number;
  readonly assumption: string;
  /** The guards of the actions Start(n) and Reset. */
  readonly start: string;
  readonly reset: string;
  readonly invariant: string;
  readonly goal: string;
}

const variables = "VARIABLE on";
const declared = "CONSTANTS Node, N, First, Second";
const names = ["Init", "Next", "Inv", "Goal"];
const aliases = (prefix: string): readonly string[] => names.map((name) => `${name} == ${prefix}${name}`);

function definitions({ assumption, start, reset, invariant, goal }: Protocol, prefix = ""): readonly string[] {
  return [
    variables,
    `ASSUME ${assumption}`,
    "Init == on = [n \\in Node |-> FALSE]",
    "On == {n \\in Node : on[n]}",
    `Start(n) == ${prefix}(${start}) /\\ on' = [on EXCEPT ![n] = TRUE]`,
    `Stop(n) == ${prefix}on' = [on EXCEPT ![n] = FALSE]`,
    `Reset == ${prefix}(${reset}) /\\ on' = [n \\in Node |-> FALSE]`,
    "Next == Reset \\/ \\E n \\in Node : Start(n) \\/ Stop(n)",
    `Inv == ${invariant}`,
    `Goal == ${goal}`,
  ];
}

/** The lines of each module, the CONSTANTS of the configuration, and the name of the invariant if it is not Inv. */
type Form = readonly [modules: Readonly<Record<string, readonly string[]>>, constants: string, invariant?: string];

/** Returns every form of the protocol with these nodes. N, First and Second do not depend on them. */
function formsOf(protocol: Protocol, nodes: readonly string[]): Readonly<Record<string, Form>> {
  const standard = "EXTENDS Naturals, FiniteSets";
  const values = Object.entries({ Node: `{${nodes.join(", ")}}`, N: protocol.size, First: "n1", Second: "n2" });
  const configured = values.map(([name, value]) => `${name} = ${value}`).join(" ");
  const replaced = values.map(([name]) => `${name} <- MC${name}`).join(" ");
  const modelValues = nodes.map((node) => `${node} = ${node}`).join(" ");
  const defined = (prefix: string): readonly string[] => [
    `CONSTANTS ${nodes.join(", ")}`,
    ...values.map(([name, value]) => `${prefix}${name} == ${value}`),
  ];
  const Base = [standard, declared, ...definitions(protocol)];
  const Middle = [declared, variables, "J == INSTANCE Base"];
  return {
    plain: [{ Root: Base }, configured],
    "actions in LET": [{ Root: [standard, declared, ...definitions(protocol, "LET old == on IN ")] }, configured],
    Toolbox: [{ Base, Root: ["EXTENDS Base", ...defined("MC")] }, `${modelValues} ${replaced}`],
    instance: [{ Base, Root: [...defined(""), variables, "INSTANCE Base"] }, modelValues],
    "named instance": [{ Base, Root: [declared, variables, "I == INSTANCE Base", ...aliases("I!")] }, configured],
    "nested instance": [
      { Base, Middle, Root: [declared, variables, "I == INSTANCE Middle", ...aliases("I!J!")] },
      configured,
    ],
    "extended and instantiated": [
      {
        Base: [standard, ...defined(""), ...definitions(protocol)],
        Root: ["EXTENDS Base", "I == INSTANCE Base", "Copy == I!Inv"],
      },
      modelValues,
      "Copy",
    ],
  };
}

export const formNames = (protocol: Protocol): readonly string[] => Object.keys(formsOf(protocol, []));

/** Reads one form of the protocol. */
export function modelIn(form: string, protocol: Protocol, nodes: readonly string[]): Model {
  const [modules, constants, invariant = "Inv"] = formsOf(protocol, nodes)[form];
  const files = Object.entries(modules).map(([name, lines]) => [
    `${name}.tla`,
    [`---- MODULE ${name} ----`, ...lines, "===="].join("\n"),
  ]);
  const config = `CONSTANTS ${constants}\nINIT Init NEXT Next INVARIANT ${invariant}`;
  return readModel({ spec: "Root.tla" }, memoryHost({ ...Object.fromEntries(files), "Root.cfg": config }));
}
