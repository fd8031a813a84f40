import { expect } from "vitest";
import type { Member } from "../../core/request/membership.ts";
import { expectNeeds, expectNeedsMember, memberWithout, outcomeOf, pass } from "../../core/request/testing/access-checks.ts";
import type { Requester } from "../api/background/member-call.ts";

/** The member and the API key for which `expectRechecksAccess` runs a step. */
export const REQUESTER: Requester = { userId: "bob", isAutomatic: true, keyId: "key" };

/** Stubs for one step of a job, on a session of `ada`. */
export interface JobStubs {
  /** The services from which `memberCall` reads the current access. */
  readonly parts: object;
  readonly session: object;
  /** Runs each operation on `session`. */
  readonly owners: object;
  /** Runs an operation that was defined with `owners`. Its job would store or ignore its error. */
  readonly operate: (name: string, input: object) => Promise<unknown>;
}

/**
 * Expects a step of a job to fail for each way in which `REQUESTER` can lose access after the request, and to pass otherwise.
 *
 * @param hasKey false for a step that never runs for an API key
 */
export async function expectRechecksAccess(step: (stubs: JobStubs) => unknown, hasKey = true): Promise<void> {
  const run = (current: () => Promise<Member | null>, visibility = "tenant", ofKey = ["session:write"]) => {
    const record = { id: "session", name: "Work", createdBy: "ada", visibility, metadata: {}, source: { repositoryId: "repository" } };
    const session = {
      ...{ record, log: { tenantId: "acme" }, state: { active: null, awaited: null, origin: null, queue: [] } },
      ...{ workspace: { restoreFolder: pass }, whenNoTurnRuns: async () => undefined },
    };
    const operations = new Map<string, (...call: unknown[]) => unknown>();
    const operate = async (name: string, input: object) => operations.get(name)?.(session, input, new AbortController().signal);
    const define = (name: string, operation: () => unknown) => {
      operations.set(name, operation);
      return (input: object) => operate(name, input);
    };
    const members = { current: async (_tenantId: string, userId: string) => (userId === REQUESTER.userId ? current() : memberWithout()) };
    return step({ parts: { members, apiKeys: { permissionsOf: async () => ofKey } }, session, owners: { define }, operate });
  };
  const member = async () => memberWithout();
  await expectNeedsMember(run);
  await expectNeeds(["session:write"], (limited) => run(async () => limited));
  expect(await outcomeOf(() => run(member, "private"))).toMatch(/^SESSION_NOT_FOUND/);
  if (hasKey) expect(await outcomeOf(() => run(member, "tenant", ["session:read"]))).toMatch(/^FORBIDDEN: The API key/);
}
