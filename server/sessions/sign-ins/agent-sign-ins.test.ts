import { expect, test, vi } from "vitest";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import { AgentCatalogue } from "../../agents/catalogue.ts";
import { stub } from "../../core/request/testing/access-checks.ts";
import { BY_GATEWAY } from "../../core/storage/journal-entry.ts";
import { ALONE } from "../../core/util/gateways.ts";
import { AgentSignIns } from "./agent-sign-ins.ts";

test("a sign-in stays open until the time that it names, and its failure can be read afterwards", async () => {
  vi.useFakeTimers({ now: 0 });
  const [run, keeper] = [() => new Promise(() => undefined), { recordStart: async () => undefined }];
  const signIns = new AgentSignIns(stub({ catalogue: new AgentCatalogue(), gateways: ALONE, keeper, run, now: Date.now }));
  const { id: signInId, expiresAt } = await signIns.start({ agentType: "echo" }, stub({ isPersonal: false }), BY_GATEWAY);
  expect(Date.parse(expiresAt)).toBe(LIMITS.agentSignInTimeout);
  const statusAfter = async (ms: number) => {
    await vi.advanceTimersByTimeAsync(ms);
    return (await signIns.handle({ signInId, owner: null, action: "read" })).status;
  };
  expect([await statusAfter(LIMITS.agentSignInTimeout - 1), await statusAfter(1), await statusAfter(60_000)]).toEqual([
    "starting",
    "failed",
    "failed",
  ]);
});
