// Walks expressions, and records each name with its meaning in the collector `names`. `locals` holds the parameters,
// bound variables and LET definitions in scope; a function that binds more returns the extended list.
import { absurd } from "../../base/invariant.ts";
import type { Span } from "../../base/span.ts";
import type { Bound, ExprNode, InstanceNode, LetUnit, Name, Pattern } from "../../frontend/syntax/tree.ts";
import type { Locals, Names } from "./names.ts";
import type { Local } from "./occurrence.ts";

/** Finds the names of an expression. */
export function namesOfExpression(names: Names, node: ExprNode, locals: Locals): void {
  const visit = (child: ExprNode, inner = locals): void => namesOfExpression(names, child, inner);
  switch (node.kind) {
    case "number":
    case "string":
    case "boolean":
    case "at":
      return;
    case "name":
      names.path(node.path, locals);
      for (const step of node.path) for (const argument of step.arguments) visit(argument);
      return;
    case "operator-application":
      names.operator(node.operator, locals);
      return node.arguments.forEach((argument) => visit(argument));
    case "junction":
      return node.items.forEach((item) => visit(item));
    case "product":
      return node.factors.forEach((factor) => visit(factor));
    case "set":
    case "tuple":
      return node.elements.forEach((element) => visit(element));
    case "quantifier":
    case "function":
    case "set-map":
      return visit(node.body, namesOfBounds(names, node.bounds, locals));
    case "unbounded-quantifier":
      return visit(
        node.body,
        node.names.reduce((inner, name) => names.local(name, "bound", inner), locals),
      );
    case "choose":
    case "set-filter":
      if (node.set !== null) visit(node.set);
      return visit(node.body, namesOfPattern(names, node.pattern, locals));
    case "function-set":
      visit(node.domain);
      return visit(node.range);
    case "function-application":
      visit(node.function);
      return node.arguments.forEach((argument) => visit(argument));
    case "record":
    case "record-set":
      for (const { name, value } of node.fields) {
        names.add(name, { kind: "field", name: name.text });
        visit(value);
      }
      return;
    case "field":
      visit(node.record);
      return names.add(node.field, { kind: "field", name: node.field.text });
    case "except":
      return namesOfExcept(names, node, locals);
    case "if":
      visit(node.condition);
      visit(node.then);
      return visit(node.else);
    case "case":
      for (const { guard, value } of node.arms) {
        visit(guard);
        visit(value);
      }
      return node.other === null ? undefined : visit(node.other);
    case "let":
      return visit(node.body, namesOfLet(names, node.units, locals));
    case "lambda":
      return visit(node.body, names.parameters(node.parameters, locals));
    case "box-action":
    case "angle-action":
    case "fairness":
      visit(node.action);
      return visit(node.subscript);
    case "labelled":
      return visit(node.body);
    default:
      return absurd(node);
  }
}

/** Returns `locals` extended with the bound variables. These are not in scope in the bounding sets. */
export function namesOfBounds(names: Names, bounds: readonly Bound[], locals: Locals): Locals {
  for (const { set } of bounds) namesOfExpression(names, set, locals);
  return bounds
    .flatMap(({ patterns }) => patterns)
    .reduce((inner, pattern) => namesOfPattern(names, pattern, inner), locals);
}

function namesOfPattern(names: Names, pattern: Pattern, locals: Locals): Locals {
  const bound = pattern.kind === "name" ? [pattern.name] : pattern.names;
  return bound.reduce((inner, name) => names.local(name, "bound", inner), locals);
}

/** Returns `locals` extended with the definitions of a LET. Functions and RECURSIVE operators are in scope in their own
 *  bodies. */
export function namesOfLet(names: Names, units: readonly LetUnit[], locals: Locals): Locals {
  return units.reduce((inner, unit) => namesOfLetUnit(names, unit, units, inner), locals);
}

function namesOfLetUnit(names: Names, unit: LetUnit, all: readonly LetUnit[], outer: Locals): Locals {
  if (unit.kind === "recursive") {
    // a RECURSIVE declaration counts as a reference to the definition that follows it
    return unit.declarations.reduce((inner, { name }) => {
      const definition = all.find((other) => other.kind !== "recursive" && other.name.text === name.text);
      const defined = definition?.kind === "recursive" ? undefined : definition?.name;
      const local = definedLocal(defined ?? name, unit.span);
      names.add(name, local);
      return { local, outer: inner };
    }, outer);
  }
  const { name, span } = unit;
  if (unit.kind === "instance-definition") {
    const target = namesOfInstance(names, unit.instance, names.parameters(unit.parameters, outer));
    return names.bind({ ...definedLocal(name, span), target }, outer);
  }
  if (unit.kind === "function") {
    const inner = names.bind(definedLocal(name, span), outer);
    namesOfExpression(names, unit.body, namesOfBounds(names, unit.bounds, inner));
    return inner;
  }
  namesOfExpression(names, unit.body, names.parameters(unit.parameters, outer));
  return names.bind(definedLocal(name, span), outer);
}

const definedLocal = (name: Name, span: Span): Local => ({
  kind: "local",
  role: "definition",
  name,
  span,
  target: null,
});

/** Finds the names of an INSTANCE: its module and its substitutions. Returns the scope of that module. */
export function namesOfInstance(names: Names, instance: InstanceNode, locals: Locals): ReturnType<Names["module"]> {
  const target = names.module(instance.module);
  for (const { name, value } of instance.substitutions) {
    names.substituted(name, target);
    namesOfExpression(names, value, locals);
  }
  return target;
}

function namesOfExcept(names: Names, node: Extract<ExprNode, { kind: "except" }>, locals: Locals): void {
  namesOfExpression(names, node.base, locals);
  for (const { path, value } of node.updates) {
    for (const selector of path) {
      if (selector.kind === "field") names.add(selector.name, { kind: "field", name: selector.name.text });
      else for (const argument of selector.arguments) namesOfExpression(names, argument, locals);
    }
    namesOfExpression(names, value, locals);
  }
}
