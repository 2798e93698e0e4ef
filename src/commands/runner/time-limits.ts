// Divides a time limit among the stages of a command. An engine cannot resume, so time that is kept from a query and
// then not needed is lost. All stages together therefore keep only a small reserve from the main query.
import { type Deadline, deadlineIn } from "../../runtime/clock.ts";
import { tuning } from "../../runtime/index.ts";
import type { Options } from "../task/options.ts";
import type { Reserve } from "./stage.ts";

/** The time that one query has. */
export interface TimeLimits {
  readonly deadline: Deadline;
  /** See the option `softTimeoutSeconds`. */
  readonly softDeadline: Deadline;
  /** The seconds that its stages may still reserve. */
  readonly reservable: number;
}

type TimeOptions = Pick<Options, "timeoutSeconds" | "softTimeoutSeconds">;

/** Returns the limits of a query that starts now. */
export function limitsOf({ timeoutSeconds, softTimeoutSeconds }: TimeOptions): TimeLimits {
  return {
    deadline: deadlineIn(timeoutSeconds ?? null),
    softDeadline: deadlineIn(softTimeoutSeconds ?? null),
    reservable: tuning.stages.reserve * (timeoutSeconds ?? 0),
  };
}

/** Returns the time that is left, as the options of a search. */
export function timeOptions({ deadline, softDeadline }: TimeLimits): TimeOptions {
  const timeoutSeconds = deadline.expired() ? 0 : (deadline.left() ?? undefined);
  return { timeoutSeconds, softTimeoutSeconds: softDeadline.left() ?? undefined };
}

/** Returns the limits of the work that precedes a main query. */
export function limitsBefore(limits: TimeLimits): TimeLimits {
  const left = limits.softDeadline.left() ?? limits.deadline.left();
  const { share, max } = tuning.stages.before;
  return left === null ? limits : limitsOf({ timeoutSeconds: Math.min(max, share * left) });
}

/** Returns the limits of a query that gets this part of the remaining time; without a `share`, all of it. */
export function shareOf(limits: TimeLimits, share: number | undefined): TimeLimits {
  const left = limits.deadline.left();
  return share === undefined || left === null ? limits : limitsOf({ timeoutSeconds: share * left });
}

/** Returns the time from which a main query that starts now counts as long. */
export function longRunDeadline({ deadline }: TimeLimits): Deadline {
  const { delay, share, min } = tuning.stages.during;
  return deadlineIn(Math.min(delay, Math.max(min, share * (deadline.left() ?? Infinity))));
}

/** Returns the limits of a main query that must leave this reserve. */
export function limitsOfMain(limits: TimeLimits, reserve: Reserve | undefined): TimeLimits {
  const { timeoutSeconds: left, softTimeoutSeconds: softLeft } = timeOptions(limits);
  if (left === undefined || reserve === undefined) return limits;
  const reserved = Math.min(reserve.share * limits.reservable, reserve.max ?? Infinity, left / 2);
  return {
    deadline: deadlineIn(left - reserved),
    softDeadline: reserve.isVariant === true ? deadlineIn((softLeft ?? left) / 2) : limits.softDeadline,
    reservable: limits.reservable - reserved,
  };
}
