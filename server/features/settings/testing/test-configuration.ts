import { onTestFinished } from "vitest";
import type { Role } from "../../../../generated/gateway/types.ts";
import { createLogger } from "../../../core/observability/logger.ts";
import { testLog } from "../../../core/observability/testing/test-log.ts";
import type { SessionFinder } from "../../../core/request/authorize.ts";
import { Member } from "../../../core/request/membership.ts";
import { sessionNotFound } from "../../../sessions/errors.ts";
import type { SessionRuntime } from "../../../sessions/runtime/session-runtime.ts";
import { temporaryFolder } from "../../../test/fixtures/temporary-folder.ts";
import type { ConfigCaller } from "../config-caller.ts";
import { ConfigStore } from "../config-store.ts";
import { ConfigurationService } from "../configuration-service.ts";
import type { ChangeRecorder } from "../store-connection.ts";

export interface Update {
  readonly scope: string;
  readonly key: string;
  readonly value: unknown;
  readonly version: number;
  readonly revision: number;
  readonly op: string;
  readonly updatedBy: string;
}

/** A caller that keeps the updates that it is sent. */
export interface TestCaller extends ConfigCaller {
  readonly updates: Update[];
}

export interface TestConfiguration {
  readonly store: ConfigStore;
  readonly service: ConfigurationService;
  /** Logged warnings. */
  readonly notes: string[];
}

/** Records no changes. */
export const NO_RECORDER: ChangeRecorder = { record: () => undefined };

/** Id of a session that does not exist. */
const NO_SESSION = "00000000-0000-4000-8000-000000000000";

/** Every session exists but one: whether a session does is not this service's affair. */
const sessions: SessionFinder = {
  async findFor(_caller, sessionId) {
    if (sessionId === NO_SESSION) throw sessionNotFound(sessionId);
    return {} as SessionRuntime;
  },
};

/** The configuration of one gateway, which ends with the test. @param addresses of the store; its own without them */
export async function testConfiguration(addresses?: readonly string[], now = Date.now): Promise<TestConfiguration> {
  const notes: string[] = [];
  const concordance = addresses === undefined ? null : { addresses, apiKey: "dev" };
  const config = { concordance, dataDir: await temporaryFolder() };
  const store = new ConfigStore({ config, now, logger: createLogger("silent"), recorder: NO_RECORDER });
  onTestFinished(() => store.close());
  return {
    store,
    notes,
    service: new ConfigurationService({ store, sessions, logger: testLog(({ msg }) => notes.push(msg)) }),
  };
}

export function testCaller(userId = "ada", tenantId = "acme", role: Role = "owner"): TestCaller {
  const updates: Update[] = [];
  return {
    membership: new Member(userId, tenantId, `${userId}@example.com`, role),
    subscriber: { notify: (notification) => void updates.push((JSON.parse(notification) as { params: Update }).params) },
    updates,
  };
}

/** Returns the error of a call. @throws Error if the call succeeds */
export async function refusal(call: Promise<unknown>): Promise<{ code: string; data: Record<string, unknown> }> {
  const result = await call.then(
    () => undefined,
    (error: unknown) => error as { code: string; data: Record<string, unknown> },
  );
  if (result === undefined) throw new Error("The call was not refused.");
  return result;
}
