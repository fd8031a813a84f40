import type { ModelUsage, TurnFile, TurnResult, TurnUsage } from "../../../generated/gateway/types.ts";
import { MAX_MODELS } from "../../agents/runtime/token-counts.ts";
import { addDecimals } from "../../core/util/money.ts";
import { omitUndefined } from "../../core/util/objects.ts";
import type { TurnReport } from "../../sessions/history/turn-report.ts";

/* Combines the turn of a call and its corrections to one result. Pure. */

/** Identifies a call. It is stored with the `Idempotency-Key`. */
export type CallStart = Pick<TurnResult, "sessionId" | "turnId" | "acceptedAt">;

const NO_USAGE: TurnUsage = { inputTokens: 0, outputTokens: 0 };

/** @param reports the turn and its corrections, as far as they have ended */
export function turnResult(
  { sessionId, turnId, acceptedAt }: CallStart,
  status: TurnResult["status"],
  reports: readonly TurnReport[] = [],
): TurnResult {
  const last = reports.at(-1);
  return {
    ...{ sessionId, turnId, status, acceptedAt },
    text: last?.lastMessage ?? "",
    ...(last?.end.type === "turn_complete" && { stopReason: last.end.stopReason }),
    corrections: Math.max(reports.length - 1, 0),
    usage: reports.map(({ end }) => end.usage ?? NO_USAGE).reduce(addUsage, NO_USAGE),
    changedFiles: netChanges(reports.flatMap(({ files }) => files)),
    rejectedPermissions: reports.flatMap(({ rejectedPermissions }) => rejectedPermissions),
  };
}

function netChanges(changes: readonly TurnFile[]): TurnFile[] {
  const net: TurnFile[] = [];
  for (const [path, ofPath] of Map.groupBy(changes, (file) => file.path)) {
    const { change, iteration } = ofPath.at(-1) as TurnFile;
    const isNew = ofPath[0]?.change === "created";
    if (change !== "deleted") net.push({ path, change: isNew ? "created" : "modified", iteration });
    else if (!isNew) net.push({ path, change, iteration });
  }
  return net.sort((left, right) => (left.path < right.path ? -1 : 1));
}

export function addUsage(left: TurnUsage, right: TurnUsage): TurnUsage {
  const byModel = Map.groupBy([...(left.models ?? []), ...(right.models ?? [])], ({ model }) => model);
  const models = [...byModel].map(([model, all]) => all.reduce((sum, next) => ({ model, ...addAmounts(sum, next) })));
  return {
    ...addAmounts(left, right),
    ...omitUndefined({
      models: models.length === 0 ? undefined : models.slice(0, MAX_MODELS),
      cost: combine(left.cost, right.cost, (a, b) => (a.currency === b.currency ? { ...a, amount: addDecimals(a.amount, b.amount) } : a)),
      meteredByProxy: combine(left.meteredByProxy, right.meteredByProxy, (a, b) => a && b),
    }),
  };
}

type Amounts = Omit<ModelUsage, "model">;

function addAmounts(left: Amounts, right: Amounts): Amounts {
  const add = (a: number, b: number) => Math.min(a + b, Number.MAX_SAFE_INTEGER);
  return {
    inputTokens: add(left.inputTokens, right.inputTokens),
    outputTokens: add(left.outputTokens, right.outputTokens),
    ...omitUndefined({
      cachedInputTokens: combine(left.cachedInputTokens, right.cachedInputTokens, add),
      cacheWriteTokens: combine(left.cacheWriteTokens, right.cacheWriteTokens, add),
      credits: combine(left.credits, right.credits, addDecimals),
      unchargedCredits: combine(left.unchargedCredits, right.unchargedCredits, addDecimals),
    }),
  };
}

function combine<T>(left: T | undefined, right: T | undefined, both: (left: T, right: T) => T): T | undefined {
  return left === undefined || right === undefined ? (left ?? right) : both(left, right);
}
