// Parses and compares the clocks that order the lines of several logs.
import { integerWithinLimit } from "../value/input-limits.ts";
import { isList, isObject, type Json, numberText } from "./json.ts";

/** An exact logical or physical time. A scalar clock is a vector with one component; a missing component is 0. */
export interface Clock {
  /** The format, as a noun phrase for messages. Only clocks of the same format are comparable. */
  readonly format: string;
  /** Fixed-point numbers with `decimals` digits after the point. The one component of a scalar has the key "". */
  readonly components: ReadonlyMap<string, bigint>;
  /** Set if the clock is a number that looks like a Unix time: the unit in which it falls between 2001 and 2096. */
  readonly epochUnit?: string;
}

const decimals = 30;
const scale = 10n ** BigInt(decimals);
/** 10^9 seconds after the epoch is in 2001, and four times that is in 2096. */
const epochUnits = ["seconds", "milliseconds", "microseconds", "nanoseconds"].map((name, i) => {
  const min = 10n ** BigInt(9 + 3 * i) * scale;
  return { name, min, max: 4n * min };
});

/** Parses a number, an ISO 8601 time, a pair of seconds and nanoseconds, or a vector clock; null for anything else. */
export function readClock(json: Json): Clock | null {
  const number = fixedPoint(json);
  if (number !== null) {
    const epochUnit = epochUnits.find(({ min, max }) => min <= number && number < max)?.name;
    return { ...scalar("a number", number), epochUnit };
  }
  if (typeof json === "string") return isoTime(json);
  if (!isList(json) && !isObject(json)) return null;
  const components = new Map<string, bigint>();
  for (const [key, part] of Object.entries(json)) {
    const value = fixedPoint(part ?? 0);
    if (value === null) return null;
    components.set(key, value);
  }
  if (isList(json)) return { format: `a vector clock of length ${json.length}`, components };
  return timespec(components) ?? { format: "a vector clock with named components", components };
}

/** Whether no component of `a` exceeds that of `b`. */
export function isAtMost({ components: a }: Clock, { components: b }: Clock): boolean {
  return [...a.keys(), ...b.keys()].every((key) => (a.get(key) ?? 0n) <= (b.get(key) ?? 0n));
}

/** The happened-before relation. */
export function isBefore(a: Clock, b: Clock): boolean {
  return isAtMost(a, b) && !isAtMost(b, a);
}

function scalar(format: string, value: bigint): Clock {
  return { format, components: new Map([["", value]]) };
}

/**
 * Returns a decimal number, which may be quoted, times `scale`. Null if it is not a number or has too many decimals.
 */
function fixedPoint(json: Json): bigint | null {
  const text = typeof json === "string" ? json : (numberText(json) ?? "");
  const [, whole, fraction = "", exponent = "0"] = /^(-?\d+)(?:\.(\d+))?(?:e([+-]?\d{1,3}))?$/i.exec(text) ?? [];
  const shift = decimals + Number(exponent) - fraction.length;
  const digits = whole === undefined || shift < 0 ? null : integerWithinLimit(whole + fraction);
  return digits === null ? null : digits * 10n ** BigInt(shift);
}

/**
 * Reads an object of seconds and nanoseconds as a scalar; null if it has any other field. These time stamps of Protocol
 * Buffers, POSIX, Rust and Log4j look like vector clocks, but are totally ordered.
 */
function timespec(components: ReadonlyMap<string, bigint>): Clock | null {
  let sum = 0n;
  for (const [key, value] of components) {
    if (/^(seconds|secs?|tv_sec|secs_since_epoch|epochSecond)$/.test(key)) sum += value;
    else if (/^(nanos|nanoseconds|nsecs?|tv_nsec|nanos_since_epoch|nanoOfSecond)$/.test(key)) sum += value / 10n ** 9n;
    else return null;
  }
  return components.size === 0 ? null : scalar("a pair of seconds and nanoseconds", sum);
}

/** Groups: year, month, day, hour, minute, second, fraction, zone, and the zone's sign, hours and minutes. */
const isoPattern =
  /^(\d{4})-?(\d\d)-?(\d\d)[T ](\d\d):?([0-5]\d)(?::?([0-5]\d|60)(?:[.,](\d+))?)? ?(Z|UTC|([+-])([01]\d|2[0-3])(?::?([0-5]\d))?)?$/i;

/**
 * Parses an ISO 8601 time. Date.parse is not used because it would round to milliseconds, read a time without a zone as
 * local, and accept 30 February.
 */
function isoTime(text: string): Clock | null {
  const match = isoPattern.exec(text);
  if (match === null) return null;
  const [year, month, day, hour, minute, second] = match.slice(1, 7).map((part) => Number(part ?? 0));
  const [digits = "0", zone, sign, zoneHours = "0", zoneMinutes = "0"] = match.slice(7);
  const isDate = month >= 1 && month <= 12 && day >= 1 && Date.UTC(year, month - 1, day) < Date.UTC(year, month, 1);
  const fraction = fixedPoint(`0.${digits}`);
  if (!isDate || hour > 23 || fraction === null) return null;
  const offsetMinutes = (sign === "-" ? -1 : 1) * (Number(zoneHours) * 60 + Number(zoneMinutes));
  const seconds = Date.UTC(year, month - 1, day, hour, minute - offsetMinutes, second) / 1000;
  return scalar(`a time ${zone === undefined ? "without" : "with"} a zone`, BigInt(seconds) * scale + fraction);
}
