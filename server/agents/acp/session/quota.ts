import { RequestError } from "@agentclientprotocol/sdk";
import { SCALARS } from "../../../../generated/gateway/scalars.ts";
import type { UsageLimit } from "../../../../generated/gateway/types.ts";
import { truncate } from "../../../core/security/error-message.ts";
import { type Fields, fieldsAt, fieldsOf, objectsIn, omitUndefined, textField } from "../../../core/util/objects.ts";
import { blamesCredits } from "../../runtime/blames-credits.ts";
import type { TurnFailure, TurnOutcome } from "../../runtime/turn-outcome.ts";

/** The protocol's error code for an exceeded quota. */
const QUOTA_EXCEEDED = -32003;
/** Pools of Claude Code and Codex that limit all models of a subscription. */
const PLAN_POOLS: ReadonlySet<unknown> = new Set(["plan", "codex"]);
/** Their pools of paid use beyond the subscription. */
const CREDIT_POOLS: ReadonlySet<unknown> = new Set(["extra_usage", "credits"]);
/** Maximum number of pools, and of meters in a pool, that are read. */
const MAX_ITEMS = 10;
const WINDOW_UNITS: Readonly<Record<string, string>> = { M: "minute", H: "hour", D: "day" };

interface Meter {
  readonly poolId: unknown;
  readonly limit: UsageLimit;
  readonly isExceeded: boolean;
}

type Cause = Pick<TurnFailure, "pause" | "limitsSignIn">;

/** Follows the limits that an agent reports with `quota/status_update`, and recognizes the failures that they cause. */
export class Quota {
  readonly #onChange: (limits: readonly UsageLimit[]) => void;
  #meters: readonly Meter[] = [];
  /** Whether the agent continues with paid use when its subscription's limit is reached. */
  #hasCredits = false;

  constructor(onChange: (limits: readonly UsageLimit[]) => void) {
    this.#onChange = onChange;
  }

  /** Handles a notification of the agent. */
  notified({ method, params }: { method: string; params: unknown }): void {
    if (method !== "quota/status_update") return;
    const pools = objectsIn(fieldsOf(params)["pools"]).slice(0, MAX_ITEMS);
    this.#hasCredits = pools.some(({ poolId, state }) => CREDIT_POOLS.has(poolId) && state === "available");
    this.#meters = pools.filter(({ poolId }) => !CREDIT_POOLS.has(poolId)).flatMap(metersOf);
    if (this.#meters.length > 0) this.#onChange(this.#meters.map(({ limit }) => limit));
  }

  /** Returns the fields of a failure for the error of a prompt. There are none unless a limit or missing credits have caused it. */
  causeOf(error: unknown, message: string): Cause {
    if (!(error instanceof RequestError)) return {};
    const data = fieldsOf(error.data);
    const { poolId, errorKind } = data;
    const isQuota = error.code === QUOTA_EXCEEDED || fieldsAt(data, "rateLimit")["status"] === "rejected";
    // A burst of requests has the same kind of error, without an exceeded limit.
    if (!isQuota && errorKind === "rate_limit") return this.#blockingLimit();
    if (errorKind === "billing_error" || CREDIT_POOLS.has(poolId) || (poolId === undefined && blamesCredits(message))) {
      return { pause: { reason: "credits" } };
    }
    if (!isQuota) return {};
    const exceeded = this.#meters.filter(({ isExceeded }) => isExceeded);
    const relevant = exceeded.filter((meter) => meter.poolId === poolId || PLAN_POOLS.has(meter.poolId));
    return limitOf(relevant.length > 0 || poolId !== undefined ? relevant : exceeded, instantOf(data["resetsAt"]));
  }

  /** Returns the outcome of work that the agent has done without a prompt. Such work has no response that could report a limit. */
  ofOwnTurn(outcome: TurnOutcome): TurnOutcome {
    const cause = outcome.kind === "complete" ? this.#blockingLimit() : {};
    if (cause.pause === undefined) return outcome;
    return { kind: "failed", code: "AGENT_FAILED", message: "The agent has reached its usage limit.", ...cause };
  }

  /** Returns the limit that rejects all requests at present, if the agent has reported one. */
  #blockingLimit(): Cause {
    const now = new Date().toISOString();
    const blocking = this.#meters.filter(
      ({ poolId, isExceeded, limit: { resetsAt = now } }) => isExceeded && PLAN_POOLS.has(poolId) && resetsAt >= now,
    );
    return blocking.length === 0 || this.#hasCredits ? {} : limitOf(blocking);
  }
}

/**
 * Describes the exceeded limit that resets last, because requests fail until all have reset. Pure.
 *
 * @param reported the time that the error itself names
 */
function limitOf(exceeded: readonly Meter[], reported?: string): Cause {
  const times = exceeded.map(({ limit }) => limit.resetsAt ?? reported);
  const resetsAt = times.includes(undefined) ? undefined : [...times, reported ?? ""].sort().at(-1) || undefined;
  const last = exceeded.find(({ limit }) => (limit.resetsAt ?? reported) === resetsAt) ?? exceeded[0];
  return {
    pause: { reason: "usageLimit", ...omitUndefined({ limit: last?.limit.name, resetsAt }) },
    limitsSignIn: PLAN_POOLS.has(last?.poolId),
  };
}

function metersOf(pool: Fields): Meter[] {
  const { poolId } = pool;
  const suffix = PLAN_POOLS.has(poolId) ? "" : ` (${textField(pool, "label") ?? textField(pool, "poolId") ?? "other"})`;
  return objectsIn(pool["meters"])
    .slice(0, MAX_ITEMS)
    .map((meter) => {
      const isExceeded = meter["status"] === "exceeded";
      const used = isExceeded ? 100 : meter["usedPercent"];
      const usedPercent = typeof used === "number" ? Math.min(100, Math.max(0, Math.floor(used))) : undefined;
      const name = truncate(`${nameOf(meter)}${suffix}`, SCALARS.LimitName.maxLength);
      return { poolId, isExceeded, limit: { name, ...omitUndefined({ usedPercent, resetsAt: instantOf(meter["resetsAt"]) }) } };
    });
}

/** Returns the name of a meter as it stands within a sentence. Codex reports only the length of the window. */
function nameOf(meter: Fields): string {
  const label = textField(meter, "label");
  if (label !== undefined) return label.charAt(0).toLowerCase() + label.slice(1);
  const window = textField(meter, "window") ?? "";
  if (window === "P7D") return "weekly limit";
  const [, count, unit = ""] = /^P(?:T|(?=\d+D))(\d+)([MHD])$/.exec(window) ?? [];
  return count === undefined ? `${textField(meter, "meterId") ?? "usage"} limit` : `${count}-${WINDOW_UNITS[unit]} limit`;
}

/** Returns a time in the format of the spec, in which later times sort last; undefined if the value is not a time. */
function instantOf(value: unknown): string | undefined {
  const instant = typeof value === "string" ? new Date(value).toJSON() : null;
  return instant !== null && /^\d{4}-/.test(instant) ? instant : undefined;
}
