import { randomUUID } from "node:crypto";
import type * as rest from "../../../generated/gateway/operations.ts";
import type { TurnResult } from "../../../generated/gateway/types.ts";
import { untilAborted, waitAtMost } from "../../../packages/async/timeout.ts";
import { requirePermission } from "../../core/request/authorize.ts";
import { GatewayError, invalidField } from "../../core/request/gateway-error.ts";
import { preferredWait } from "../../core/request/progress.ts";
import type { Statement } from "../../core/storage/requests.ts";
import { omitUndefined } from "../../core/util/objects.ts";
import type { SessionsService } from "../../sessions/api/sessions-service.ts";
import { SessionMoved, type SessionOperation } from "../../sessions/directory/owner-calls.ts";
import type { SessionDirectory } from "../../sessions/directory/session-directory.ts";
import { visibleTo } from "../../sessions/errors.ts";
import type { SessionRuntime } from "../../sessions/runtime/session-runtime.ts";
import type { SessionCall } from "../../sessions/session-call.ts";
import { DEFAULT_NAME } from "../../sessions/session-naming.ts";
import { promptWithSchema } from "../../sessions/structured-output/prompts.ts";
import type { CallJobOptions } from "./call-job.ts";
import { addCallJob, type CallTerms, removeCallJob, type StoredCall } from "./stored-call.ts";
import { isOutcome, TurnCall } from "./turn-call.ts";
import { turnResult } from "./turn-result.ts";

export interface TurnsOperationsOptions extends CallJobOptions {
  readonly sessions: Pick<SessionsService, "createSession" | "deleteSession" | "defaultAgent">;
  readonly directory: Pick<SessionDirectory, "findFor">;
  /** Aborted with the error for the waiting requests. */
  readonly shutdown: AbortSignal;
}

type Request = rest.TurnsRunInput["body"];
type Started = { readonly status: 202; readonly body: TurnResult };

/** REST operation of `/api/v1/turns`. */
export class TurnsOperations implements rest.TurnsOperations<SessionCall> {
  readonly #options: TurnsOperationsOptions;
  readonly #waitOnOwner: SessionOperation<{ readonly stored: StoredCall }, TurnResult>;

  constructor(options: TurnsOperationsOptions) {
    this.#options = options;
    this.#waitOnOwner = options.owners.define("turn-call.wait", (session, { stored }, signal) =>
      new TurnCall(options, session, stored).run(signal).finally(() => visibleTo(stored.userId, session)),
    );
  }

  async run({ prefer, body }: rest.TurnsRunInput, call: SessionCall): Promise<rest.TurnsRunResult> {
    const { directory, starting } = this.#options;
    const terms = termsOf(body, call);
    const { sessionId, turnId, acceptedAt } = await call.startOnce(() => {
      const id = randomUUID();
      return starting.run(id, () => this.#start(body, { ...terms, turnId: id }, call));
    });
    const stored = { ...terms, sessionId, turnId, acceptedAt };
    const session = await directory.findFor(call.membership, sessionId);
    const waiting = this.#wait(session, stored, call.http.closed, preferredWait(prefer));
    // Access may have been withdrawn meanwhile, and errors have the result too.
    const result = await waiting.finally(() => visibleTo(terms.userId, session));
    return result === undefined ? running(stored) : { status: 200, body: result };
  }

  /** Follows a call for as long as its request waits. Returns undefined if it has not ended by then. */
  async #wait(session: SessionRuntime, stored: StoredCall, closed: AbortSignal, waitMs: number | null): Promise<TurnResult | undefined> {
    const left = new AbortController();
    const result = new TurnCall(this.#options, session, stored).run(left.signal).catch((error: unknown) => {
      if (!(error instanceof SessionMoved)) throw error;
      return this.#waitOnOwner({ tenantId: session.log.tenantId, sessionId: stored.sessionId, stored }, left.signal);
    });
    const removeJob = () => this.#removeJob(session, stored);
    result.then(removeJob, (error: unknown) => isOutcome(error) && removeJob());
    const ended = untilAborted(untilAborted(result, this.#options.shutdown), closed, () =>
      closed.reason instanceof GatewayError ? closed.reason : new GatewayError("REQUEST_CANCELLED", "The request has ended."),
    );
    return (waitMs === null ? ended : waitAtMost(ended, waitMs)).finally(() => left.abort());
  }

  /** Saves the job its work. If that fails, the job finds out by itself that nothing is left to do. */
  #removeJob({ log: { tenantId } }: SessionRuntime, stored: StoredCall): void {
    this.#options.storage.transact({ kind: "registry", tenantId }, [removeCallJob(stored)]).catch(() => undefined);
  }

  /** Stores the job, and then accepts the turn. Leaves no new session behind if the turn is rejected. */
  async #start(request: Request, terms: Omit<StoredCall, "sessionId" | "acceptedAt">, call: SessionCall): Promise<Started> {
    const { directory, sessions, checker, storage, now } = this.#options;
    const { tenantId } = call.membership;
    const { sessionId = randomUUID() } = request;
    if (terms.createsSession) requirePermission(call.membership, "session:create");
    else rejectSessionFields(request);
    const known = terms.createsSession ? null : await directory.findFor(call.membership, sessionId);
    if (terms.schema !== null) await checker.checkSchema(tenantId, terms.schema);
    // The time limit begins when the job is stored, which may be long after now if the session needs a repository.
    let acceptedAt: string | undefined;
    const stored = (): StoredCall => {
      acceptedAt ??= new Date(now()).toISOString();
      return { ...terms, sessionId, acceptedAt };
    };
    const session = known ?? (await this.#create(request, sessionId, call, () => addCallJob(stored())));
    session.runningRequests++;
    try {
      if (request.permissions === "allow") await session.turn.admitApprover(terms.userId);
      if (known !== null) await storage.transact({ kind: "registry", tenantId }, addCallJob(stored()));
      return await this.#accept(request, stored(), call.forSession(session));
    } catch (error) {
      if (known === null) await sessions.deleteSession({ type: "delete_session", sessionId }, call.forSession(session));
      // After another error, the turn may have been recorded.
      if (error instanceof GatewayError) this.#removeJob(session, stored());
      throw error;
    } finally {
      session.runningRequests--;
    }
  }

  /** @param also returns further statements of the same transaction */
  async #create(request: Request, id: string, call: SessionCall, also: () => Statement[]): Promise<SessionRuntime> {
    const { directory, sessions } = this.#options;
    const { name = DEFAULT_NAME, projectId, agentType = await sessions.defaultAgent(call.membership.tenantId, projectId) } = request;
    await sessions.createSession({ ...sessionFields(request), type: "create_session", name, agentType }, call, { id }, also);
    return directory.findFor(call.membership, id);
  }

  async #accept({ text, whenBusy, attachments }: Request, stored: StoredCall, call: SessionCall): Promise<Started> {
    const { sessionId, turnId, schema } = stored;
    const prompt = schema === null ? text : promptWithSchema(text, schema);
    const message = {
      type: "run_turn",
      sessionId,
      text: prompt,
      whenBusy,
      whenLimited: "fail",
      ...omitUndefined({ attachments }),
    } as const;
    await this.#options.turns.acceptTurn(message, call, { turnId, responseFor: () => call.responseToStore(running(stored)) });
    // The turn begins.
    call.replied();
    return running(stored);
  }
}

function running(call: StoredCall): Started {
  return { status: 202, body: turnResult(call, "running") };
}

function termsOf(request: Request, { membership: { userId, key } }: SessionCall): CallTerms {
  const { sessionId, outputSchema, permissions, questions, maxCorrections, timeLimitMs } = request;
  return {
    ...{ permissions, questions, maxCorrections, timeLimitMs, userId },
    schema: outputSchema === undefined ? null : JSON.stringify(outputSchema),
    createsSession: sessionId === undefined,
    keyId: key?.id ?? null,
  };
}

/** Returns the fields of a request that describe a new session. */
function sessionFields(request: Request) {
  const { agentType, name, projectId, repository, source, branchHint, settings, metadata, instructions } = request;
  const { mcpServers, mcpServerNames, visibility } = request;
  return omitUndefined({
    ...{ agentType, name, projectId, repository, source, branchHint, settings, metadata, instructions },
    ...{ mcpServers, mcpServerNames, visibility },
  });
}

function rejectSessionFields(request: Request): void {
  const [field] = Object.keys(sessionFields(request));
  if (field !== undefined) throw invalidField(`/${field}`, "must be absent if sessionId is given: it describes a new session");
}
