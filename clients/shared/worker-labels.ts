import type { GatewayStatus } from "#sdk";
import { counted } from "./counted.ts";

/** Splits a comma-separated list of worker labels. The gateway checks them. Pure. */
export function parseLabels(text: string): string[] {
  return [...new Set(text.split(/[\s,]+/).filter(Boolean))];
}

/** Whether a gateway has joined its cluster, but does not serve yet. Pure. */
export function isStarting({ state, load, runningTurns }: GatewayStatus): boolean {
  return state === "serving" && runningTurns === undefined && load === undefined;
}

/** Describes the waiting turns of gateways, with one sentence for each set of labels. Pure. */
export function waitingTexts(gateways: readonly GatewayStatus[]): string[] {
  const waiting = gateways.flatMap(({ load }) => load?.waitingTurns ?? []);
  return [...Map.groupBy(waiting, ({ labels }) => labels.join(", "))].map(([labels, groups]) => {
    const total = groups.reduce((sum, { count }) => sum + count, 0);
    return `${counted(total, "turn waits", "turns wait")} for a free slot${labels && ` on a worker with ${labels}`}.`;
  });
}
