import { randomUUID } from "node:crypto";
import { Readable } from "node:stream";
import type * as rest from "../../../generated/gateway/operations.ts";
import { isConditionFailure } from "../../../packages/event-log/storage-error.ts";
import { requirePermission } from "../../core/request/authorize.ts";
import { GatewayError, invalidField } from "../../core/request/gateway-error.ts";
import type { Storage } from "../../core/storage/storage.ts";
import { omitUndefined } from "../../core/util/objects.ts";
import { SSE_TYPE } from "../../sessions/api/event-streams.ts";
import type { SessionCall } from "../../sessions/session-call.ts";
import { DEFAULT_NAME } from "../../sessions/session-naming.ts";
import { expectOnlyWithPrefix, readIdByPrefix } from "../../sessions/session-store.ts";
import type { Sessions } from "../../sessions/sessions-module.ts";
import { derivedId } from "../import-export/derived-id.ts";
import type { AgUiOperations } from "./ag-ui-operations.ts";
import { emptyRun } from "./run.ts";
import { isInstruction, lastUserMessage } from "./run-input.ts";
import { toText } from "./run-stream.ts";

export interface ThreadServices extends Pick<Sessions, "sessions" | "directory"> {
  readonly storage: Storage;
  readonly runs: AgUiOperations;
}

/** Length of a UUID without its last group. */
const PREFIX_LENGTH = 24;
/** Keeps the ID within the limit of a session's metadata. */
const MAX_THREAD_ID_UNITS = 1000;

/**
 * REST operation of `/api/v1/ag-ui`. A thread determines the prefix of its session's ID, so no table has to follow deletions and backups.
 * The rest is random, because the ID of a deleted session must not be used again.
 */
export class ThreadsOperations implements rest.AgUiThreadsOperations<SessionCall> {
  readonly #services: ThreadServices;

  constructor(services: ThreadServices) {
    this.#services = services;
  }

  async run(input: rest.AgUiThreadsRunInput, call: SessionCall): Promise<rest.AgUiThreadsRunResult> {
    const { storage, directory, sessions, runs } = this.#services;
    const { tenantId, userId } = call.membership;
    const { body, agentType = "", projectId = "" } = input;
    const { threadId, runId } = body;
    if (threadId === "" || threadId.length > MAX_THREAD_ID_UNITS) {
      throw invalidField("/threadId", `must have 1 to ${MAX_THREAD_ID_UNITS} characters`);
    }
    const prefix = derivedId("ag-ui", tenantId, userId, agentType, projectId, threadId).slice(0, PREFIX_LENGTH);
    await directory.openTenant(tenantId);
    const known = await readIdByPrefix(storage, tenantId, prefix);
    if (known === undefined && lastUserMessage(body) === null) {
      const events = emptyRun({ threadId, runId }, body.messages.filter(isInstruction));
      return { status: 200, contentType: SSE_TYPE, body: Readable.from([toText(events)]) };
    }
    const sessionId = known ?? (await this.#create(prefix, input, call));
    const unlessDeleted = async (error: unknown) => {
      if (error instanceof GatewayError && (await readIdByPrefix(storage, tenantId, prefix)) !== sessionId) return null;
      throw error;
    };
    const session = sessionId === null ? null : await directory.findFor(call.membership, sessionId).catch(unlessDeleted);
    // A concurrent run has created the session, and has deleted it again if that run was rejected.
    if (sessionId === null || session === null) return this.run(input, call);
    const inSession = call.forSession(session);
    call.afterReply(() => inSession.replied());
    session.runningRequests++;
    try {
      return await runs.run({ sessionId, body }, inSession, true);
    } catch (error) {
      // A concurrent run may be using the new session.
      const isUnused = session.runningRequests === 1 && !session.isBusy && session.record.name === DEFAULT_NAME;
      if (known === undefined && isUnused) await sessions.deleteSession({ type: "delete_session", sessionId }, inSession);
      throw error;
    } finally {
      session.runningRequests--;
    }
  }

  /** Returns the ID of the new session; null if a concurrent run was first. */
  async #create(prefix: string, input: rest.AgUiThreadsRunInput, call: SessionCall): Promise<string | null> {
    const { sessions } = this.#services;
    const { tenantId } = call.membership;
    requirePermission(call.membership, "session:create");
    const { body, projectId, visibility = "private", agentType = await sessions.defaultAgent(tenantId, projectId) } = input;
    const id = prefix + randomUUID().slice(PREFIX_LENGTH);
    const fields = { name: DEFAULT_NAME, agentType, visibility, metadata: { threadId: body.threadId }, ...omitUndefined({ projectId }) };
    try {
      await sessions.createSession({ ...fields, type: "create_session" }, call, { id }, () => [expectOnlyWithPrefix(id, prefix)]);
      return id;
    } catch (error) {
      if (isConditionFailure(error)) return null;
      throw error;
    }
  }
}
