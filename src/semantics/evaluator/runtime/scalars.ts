import { isPowerTooLarge, isTooLarge, mostBits, spendOnInteger } from "../../../core/value/sizes.ts";
import { makeInteger, modelType } from "../../../core/value/construct.ts";
import { KindMismatch, strictEqual } from "../../../core/value/strict.ts";
import type { Value } from "../../../core/value/value.ts";
import { evaluationDiagnostic } from "../catalogue.ts";
import { anyIncomparable } from "../../../core/value/unlisted.ts";
import { Failure, failKind, type Site } from "./failure.ts";
import { force, showOutcome } from "./force.ts";
import type { Outcome } from "./lazy.ts";
import { Interval } from "./lazy-sets.ts";

/** A Boolean operand of `operator`. */
export function bool(value: Outcome, operator: string, site: Site): boolean {
  if (typeof value === "boolean") return value;
  throw new Failure(site, (span) => evaluationDiagnostic("E510", { operator, value: showOutcome(value) }, span));
}

function failInteger(value: Outcome, operator: string, site: Site): never {
  throw new Failure(site, (span) => evaluationDiagnostic("E512", { operator, value: showOutcome(value) }, span));
}

function big(value: Outcome, operator: string, site: Site): bigint {
  if (typeof value === "bigint") return spendOnInteger(value);
  return typeof value === "number" ? BigInt(value) : failInteger(value, operator, site);
}

/** `=` as TLC decides it. */
export function eq(a: Outcome, b: Outcome, site: Site): boolean {
  if (typeof a === "number" && typeof b === "number") return a === b;
  return equalOutcomes(a, b, site);
}

/** Apart from `eq`, which is then small enough for V8 to inline. */
function equalOutcomes(a: Outcome, b: Outcome, site: Site): boolean {
  if (a === b && (typeof a !== "object" || isItself(a))) return true;
  if (typeof a === "object" && typeof b === "object") {
    const { kind } = a;
    if (kind !== "model" && kind !== "lazy-set" && kind !== "lazy-function" && kind === b.kind)
      return equalObjects(force(a, site), force(b, site), site);
  } else if (typeof a === typeof b) return false;
  const [type, other] = [typeOfModel(a), typeOfModel(b)];
  if (type === null || other === null || (type !== undefined && type === other)) return false;
  if (a instanceof Interval && b instanceof Interval) return a.low === b.low && a.high === b.high;
  if (outnumbers(a, b) || outnumbers(b, a)) return false;
  if (typeof a === "object" && a.kind === "lazy-set" && typeof b === "object" && b.kind === "lazy-set") {
    if (!a.finite || !b.finite) return (a.compare(b, site) ?? (a.finite ? b : a).failEnumeration(site)) === 0;
  }
  return equalObjects(force(a, site), force(b, site), site);
}

/** Whether `a` is an interval with more elements than the enumerated set `b`. */
const outnumbers = (a: Outcome, b: Outcome): boolean =>
  a instanceof Interval && typeof b === "object" && b.kind === "set" && a.size > b.elements.length;

/** The type of a model value, null for untyped ones; undefined for all else. */
const typeOfModel = (a: Outcome): string | null | undefined =>
  typeof a === "object" && a.kind === "model" ? modelType(a) : undefined;

/** Whether it is equal to itself without a look at its parts. */
function isItself(a: Exclude<Outcome, boolean | number | bigint | string>): boolean {
  if (a.kind === "model") return true;
  if (anyIncomparable) return false;
  return a.kind === "lazy-set" ? a.finite || a.comparable : a.kind !== "lazy-function";
}

function equalObjects(a: Value, b: Value, site: Site): boolean {
  try {
    return strictEqual(a, b);
  } catch (error) {
    if (error instanceof KindMismatch) failKind(site, error.left, error.right);
    throw error;
  }
}

export function add(a: Outcome, b: Outcome, site: Site): Value {
  if (typeof a === "number" && typeof b === "number") {
    const sum = a + b;
    if (Number.isSafeInteger(sum)) return sum;
  }
  return makeInteger(big(a, "+", site) + big(b, "+", site));
}

export function subtract(a: Outcome, b: Outcome, site: Site): Value {
  if (typeof a === "number" && typeof b === "number") {
    const difference = a - b;
    if (Number.isSafeInteger(difference)) return difference;
  }
  return makeInteger(big(a, "-", site) - big(b, "-", site));
}

export function multiply(a: Outcome, b: Outcome, site: Site): Value {
  if (typeof a === "number" && typeof b === "number") {
    const result = a * b;
    if (Number.isSafeInteger(result)) return result + 0;
  }
  const product = spendOnInteger(big(a, "*", site) * big(b, "*", site));
  return isTooLarge(product) ? failTooLarge(site) : makeInteger(product);
}

function failTooLarge(site: Site): never {
  throw new Failure(site, (span) =>
    evaluationDiagnostic("E539", { what: "an integer", limit: `${mostBits} bits` }, span),
  );
}

export function negate(a: Outcome, site: Site): Value {
  return typeof a === "number" ? 0 - a : makeInteger(-big(a, "-", site));
}

/** Rounds down, so that a = b * (a \div b) + a % b. */
export function quotient(a: Outcome, b: Outcome, site: Site): Value {
  const [n, d] = [big(a, "\\div", site), big(b, "\\div", site)];
  if (d === 0n) throw new Failure(site, (span) => evaluationDiagnostic("E515", { operator: "\\div" }, span));
  const q = n / d;
  return makeInteger(n % d !== 0n && n < 0n !== d < 0n ? q - 1n : q);
}

/** In 0..b-1; b has to be positive. */
export function remainder(a: Outcome, b: Outcome, site: Site): Value {
  if (typeof a === "number" && typeof b === "number" && b > 0) {
    const r = a % b;
    return r < 0 ? r + b : r + 0;
  }
  const [n, d] = [big(a, "%", site), big(b, "%", site)];
  if (d === 0n) throw new Failure(site, (span) => evaluationDiagnostic("E515", { operator: "%" }, span));
  if (d < 0n) failNegative("%", d, site);
  return makeInteger(((n % d) + d) % d);
}

/** The error of a `\div` whose divisor is negative, where that has no value. */
export function failDivisor(a: Outcome, b: Outcome, site: Site): never {
  big(a, "\\div", site);
  return failNegative("\\div", big(b, "\\div", site), site);
}

function failNegative(operator: string, divisor: bigint, site: Site): never {
  const about = { operator, argument: String(divisor), wanted: "a positive second operand" };
  throw new Failure(site, (span) => evaluationDiagnostic("E521", about, span));
}

/** Exact division. */
export function divide(a: Outcome, b: Outcome, site: Site): Value {
  const [n, d] = [big(a, "/", site), big(b, "/", site)];
  if (d === 0n) throw new Failure(site, (span) => evaluationDiagnostic("E515", { operator: "/" }, span));
  if (n % d !== 0n)
    throw new Failure(site, (span) => evaluationDiagnostic("E530", { left: String(n), right: String(d) }, span));
  return makeInteger(n / d);
}

export function power(a: Outcome, b: Outcome, site: Site): Value {
  const [base, exponent] = [big(a, "^", site), big(b, "^", site)];
  if (exponent < 0n)
    throw new Failure(site, (span) =>
      evaluationDiagnostic(
        "E521",
        { operator: "^", argument: String(exponent), wanted: "a natural number as exponent" },
        span,
      ),
    );
  if (base === 0n && exponent === 0n)
    throw new Failure(site, (span) =>
      evaluationDiagnostic(
        "E521",
        { operator: "^", argument: "0^0", wanted: "a base or an exponent other than 0" },
        span,
      ),
    );
  if (isPowerTooLarge(base, exponent)) return failTooLarge(site);
  return makeInteger(spendOnInteger(base ** exponent));
}

export function less(a: Outcome, b: Outcome, operator: string, site: Site): boolean {
  if (typeof a === "number" && typeof b === "number") return a < b;
  return big(a, operator, site) < big(b, operator, site);
}

export function atMost(a: Outcome, b: Outcome, operator: string, site: Site): boolean {
  if (typeof a === "number" && typeof b === "number") return a <= b;
  return big(a, operator, site) <= big(b, operator, site);
}

/** An integer that is used as a bound or an index. */
export function integer(value: Outcome, operator: string, site: Site): number | bigint {
  return typeof value === "number" || typeof value === "bigint" ? value : failInteger(value, operator, site);
}

export function failOperand(operator: string, argument: Outcome, wanted: string, site: Site): never {
  throw new Failure(site, (span) =>
    evaluationDiagnostic("E521", { operator, argument: showOutcome(argument), wanted }, span),
  );
}
