import { expect, test, vi } from "vitest";
import { GatewayError } from "../../core/request/gateway-error.ts";
import type { Member } from "../../core/request/membership.ts";
import { memberWithout, outcomeOf, pass, stub } from "../../core/request/testing/access-checks.ts";
import { Landings } from "./landings.ts";
import { beginWrite } from "./steps/merge.ts";

const work = { head: "head", files: "files" };
const LANDING = {
  sessionId: "id",
  repositoryId: "shop",
  phase: "held",
  way: "remote",
  options: { permissions: "allow" },
  work,
  approval: work,
};
const deny = () => Promise.reject(new GatewayError("FORBIDDEN", "Denied."));

test("an approval needs the rights to merge, to allow requests, and to direct the session", async () => {
  const approve = (membership: Member, { admitApprover = vi.fn(), admit = vi.fn() }: Record<string, unknown> = {}) => {
    const parts = {
      store: { read: async () => LANDING },
      repositories: { read: async () => ({ testCommand: "true" }) },
      members: { current: pass },
    };
    const session = { record: { id: "id" }, log: {}, turn: { admitApprover }, scope: { admit } };
    return outcomeOf(() => new Landings(stub(parts)).approve(stub({ membership, session }), "landing", undefined, stub({})));
  };
  expect(await approve(memberWithout())).toBe("passed");
  expect(await approve(memberWithout("credential:manage"))).toMatch(/^FORBIDDEN.*credential:manage/);
  for (const check of ["admitApprover", "admit"]) expect(await approve(memberWithout(), { [check]: deny })).toMatch(/^FORBIDDEN/);
});

test("a rejection needs the rights of an approval, because it continues the landing", async () => {
  const reject = (membership: Member, admitApprover: unknown = vi.fn()) => {
    const parts = { store: { read: async () => ({ ...LANDING, round: 1 }) }, discards: { discardRepair: pass } };
    const session = { record: { id: "id" }, turn: { admitApprover } };
    return outcomeOf(() => new Landings(stub(parts)).reject(stub({ membership, session }), "landing", "No.", stub({})));
  };
  expect(await reject(memberWithout())).toBe("passed");
  expect(await reject(memberWithout("credential:manage"))).toMatch(/^FORBIDDEN.*credential:manage/);
  expect(await reject(memberWithout(), deny)).toMatch(/^FORBIDDEN/);
});

test("a merge is not sent for a member who has lost the right to it", async () => {
  const apply = vi.fn(async () => ({ isSent: true }));
  const step = {
    parts: { store: { apply } },
    landing: { ...LANDING, approval: { requester: {} }, candidate: {} },
    workspace: { read: async () => ({ work }) },
  };
  const write = (membership: Member) => beginWrite(stub({ ...step, call: async () => ({ membership }) }));
  await expect(write(memberWithout("credential:manage"))).rejects.toThrow("can no longer merge");
  expect(apply).not.toHaveBeenCalled();
  await write(memberWithout());
  expect(apply).toHaveBeenCalledOnce();
});

test("choosing a reviewer needs the rights of an approval, those of a review, and the right to direct the session", async () => {
  const review = (membership: Member, { admitReviewer = vi.fn(), admit = pass }: Record<string, unknown> = {}) => {
    const parts = { store: { read: async () => ({ ...LANDING, reason: "unread" }) }, reviews: { admitReviewer } };
    const session = { record: { id: "id" }, turn: { admitApprover: vi.fn() }, scope: { admit } };
    return outcomeOf(() => new Landings(stub(parts)).review(stub({ membership, session }), "landing", "codex", stub({})));
  };
  expect(await review(memberWithout())).toBe("passed");
  expect(await review(memberWithout("credential:manage"))).toMatch(/^FORBIDDEN.*credential:manage/);
  for (const check of ["admitReviewer", "admit"]) expect(await review(memberWithout(), { [check]: deny })).toMatch(/^FORBIDDEN/);
});

test("a retry needs the rights of an approval, because it takes the present commands", async () => {
  const retry = (membership: Member, admitApprover: unknown = vi.fn()) => {
    const parts = { store: { read: async () => ({ ...LANDING, phase: "wait" }) }, repositories: { read: pass } };
    const session = { record: { id: "id" }, turn: { admitApprover } };
    return outcomeOf(() => new Landings(stub(parts)).retry(stub({ membership, session }), "landing", stub({})));
  };
  expect(await retry(memberWithout())).toBe("passed");
  expect(await retry(memberWithout("credential:manage"))).toMatch(/^FORBIDDEN.*credential:manage/);
  expect(await retry(memberWithout(), deny)).toMatch(/^FORBIDDEN/);
});
