// Parses the `.launch` file in which the TLA+ Toolbox stores a model. It is an Eclipse launch configuration: XML with
// one element for each setting, which has a `key` and either a `value` or a list of them.
import { parseXml, XmlElement, XmlError } from "@rgrove/parse-xml";
import type { Diagnostic } from "../../core/diagnostic/index.ts";
import { configDiagnostic } from "../config/catalogue.ts";

/** The value of a constant, or the override of a definition. */
export interface LaunchAssignment {
  readonly name: string;
  readonly parameters: readonly string[];
  readonly value: string;
  /** Whether `value` is a model value or a set of them, not an expression. */
  readonly isModelValue: boolean;
  readonly isSymmetric: boolean;
}

/** A model of the TLA+ Toolbox. Formulas are TLA+ text. */
export interface Launch {
  readonly constants: readonly LaunchAssignment[];
  readonly overrides: readonly LaunchAssignment[];
  /** A set of additional model values, `{a, b}`. */
  readonly modelValues: string;
  readonly definitions: string;
  /** A constant expression to print; may be empty. */
  readonly expression: string;
  /** The enabled formulas by section of a configuration; null for "no behavior spec". */
  readonly sections: Readonly<Record<string, readonly string[]>> | null;
  readonly checkDeadlock: boolean;
  /** Settings that change what TLC does and have no place in a configuration. */
  readonly ignored: readonly string[];
}

/** The values of each setting: one, or the entries of a list. Blank values are left out. */
type Settings = ReadonlyMap<string, readonly string[]>;

/** `name;a:b:;value;isModelValue;isSymmetric`, where a and b are parameters and the flags are optional. */
const assignment = /^([^;]+);([^;]*);([^]*?)(?:;([01]))?(?:;([01]))?$/;

/** The values of the setting `modelBehaviorSpecType`. */
const behaviourTypes = { none: "0", formula: "1", initAndNext: "2" } as const;

/** The syntax of the structured settings. An invariant or a property starts with 1 if it is enabled, else with 0. */
const forms: Readonly<Record<string, RegExp>> = {
  modelBehaviorSpecType: /^[012]$/,
  modelCorrectnessCheckDeadlock: /^(?:true|false)$/,
  modelCorrectnessInvariants: /^[01]/,
  modelCorrectnessProperties: /^[01]/,
  modelParameterConstants: assignment,
  modelParameterDefinitions: assignment,
};

/** Reads a `.launch` file of the Toolbox, or returns E350. */
export function parseLaunch(text: string, file: string): Launch | Diagnostic {
  const invalid = (reason: string, start = 0): Diagnostic =>
    configDiagnostic("E350", { reason }, { file, start, end: start });
  let root: XmlElement | null;
  try {
    root = parseXml(text, { includeOffsets: true }).root;
  } catch (error) {
    if (!(error instanceof XmlError)) throw error;
    return invalid(error.message.replace(/ \(line [^]*/, ""), error.pos);
  }
  if (root?.attributes["type"] !== "org.lamport.tla.toolbox.tool.tlc.modelCheck")
    return invalid("it is not a launch configuration for TLC");
  const settings = new Map<string, readonly string[]>();
  for (const setting of elementsOf(root)) {
    const { key } = setting.attributes;
    const values = [setting, ...elementsOf(setting)]
      .map(({ attributes }) => attributes["value"] ?? "")
      .filter((value) => value.trim() !== "");
    const invalidValue = Object.hasOwn(forms, key) ? values.find((value) => !forms[key].test(value)) : undefined;
    if (invalidValue !== undefined) return invalid(`'${invalidValue}' is not a value of ${key}`, setting.start);
    settings.set(key, values);
  }
  return launchOf(settings);
}

const elementsOf = ({ children }: XmlElement): readonly XmlElement[] =>
  children.filter((child) => child instanceof XmlElement);

function launchOf(settings: Settings): Launch {
  const all = (key: string): readonly string[] => settings.get(key) ?? [];
  const firstOf = (key: string): string => all(key)[0] ?? "";
  const enabled = (key: string): readonly string[] =>
    all(key).flatMap((entry) => (entry.startsWith("1") ? [entry.slice(1)] : []));
  // the Toolbox defaults to Init and Next, which must not drop a formula that is the only behaviour given
  const hasInitOrNext = firstOf("modelBehaviorInit") !== "" || firstOf("modelBehaviorNext") !== "";
  const defaultType = hasInitOrNext ? behaviourTypes.initAndNext : behaviourTypes.formula;
  const type = firstOf("modelBehaviorSpecType") || defaultType;
  const isFormula = type === behaviourTypes.formula;
  const sections = {
    SPECIFICATION: isFormula ? all("modelBehaviorSpec") : [],
    INIT: isFormula ? [] : all("modelBehaviorInit"),
    NEXT: isFormula ? [] : all("modelBehaviorNext"),
    INVARIANT: enabled("modelCorrectnessInvariants"),
    PROPERTY: enabled("modelCorrectnessProperties"),
    CONSTRAINT: all("modelParameterContraint"), // the Toolbox's spelling
    ACTION_CONSTRAINT: all("modelParameterActionConstraint"),
    VIEW: all("view"),
    ALIAS: all("alias"),
    POSTCONDITION: all("postCondition"),
  };
  return {
    constants: all("modelParameterConstants").flatMap(assignmentOf),
    overrides: all("modelParameterDefinitions").flatMap(assignmentOf),
    modelValues: firstOf("modelParameterModelValues"),
    definitions: firstOf("modelParameterNewDefinitions"),
    expression: firstOf("modelExpressionEval"),
    sections: type === behaviourTypes.none ? null : sections,
    checkDeadlock: firstOf("modelCorrectnessCheckDeadlock") !== "false",
    ignored: [
      ...all("TLCCmdLineParameters").map((words) => `the TLC options '${words}'`),
      ...(firstOf("mcMode") === "false" ? ["simulation mode (see talus simulate)"] : []),
      ...(firstOf("dfidMode") === "true" ? ["depth-first mode (see talus dfs)"] : []),
    ],
  };
}

/** Parses an `assignment`. Returns nothing if the user never filled in the value. */
function assignmentOf(entry: string): readonly LaunchAssignment[] {
  const [, name = "", list = "", value = "", model, symmetric] = assignment.exec(entry) ?? [];
  const parameters = list.split(":").filter((parameter) => parameter !== "");
  return value.trim() === ""
    ? []
    : [{ name, parameters, value, isModelValue: model === "1", isSymmetric: symmetric === "1" }];
}
