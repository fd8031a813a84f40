import { expect, test } from "vitest";
import type { GatewayStatus } from "#sdk";
import { isStarting, parseLabels, waitingTexts } from "./worker-labels.ts";

test("labels are split without empty and repeated ones", () => {
  expect([parseLabels(" gpu, zone=eu,,gpu "), parseLabels("")]).toEqual([["gpu", "zone=eu"], []]);
});

test("the waiting turns of all gateways are added up by their labels", () => {
  const waiting = (count: number, ...labels: string[]) => ({ load: { waitingTurns: [{ labels, count }] } });
  expect(waitingTexts([waiting(2, "arm", "gpu"), {}, waiting(1), waiting(1, "arm", "gpu")] as GatewayStatus[])).toEqual([
    "3 turns wait for a free slot on a worker with arm, gpu.",
    "1 turn waits for a free slot.",
  ]);
});

test("a gateway that does not answer is starting until it has reported a load", () => {
  const changes: object[] = [{}, { load: {} }, { runningTurns: 0 }, { state: "silent" }];
  expect(changes.filter((change) => isStarting({ state: "serving", ...change } as GatewayStatus))).toEqual([{}]);
});
