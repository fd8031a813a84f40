import type * as rest from "../../../generated/gateway/operations.ts";
import type { TurnResult } from "../../../generated/gateway/types.ts";
import { untilAborted, waitAtMost } from "../../../packages/async/timeout.ts";
import { requirePermission } from "../../core/request/authorize.ts";
import { GatewayError, invalidField } from "../../core/request/gateway-error.ts";
import { preferredWait } from "../../core/request/progress.ts";
import { omitUndefined } from "../../core/util/objects.ts";
import { nullIfDeleted } from "../../sessions/api/background/background-sessions.ts";
import type { SessionsService } from "../../sessions/api/sessions-service.ts";
import type { SessionDirectory } from "../../sessions/directory/session-directory.ts";
import { visibleTo } from "../../sessions/errors.ts";
import type { SessionRuntime } from "../../sessions/runtime/session-runtime.ts";
import type { SessionCall } from "../../sessions/session-call.ts";
import { DEFAULT_NAME } from "../../sessions/session-naming.ts";
import { promptWithSchema } from "./output/prompts.ts";
import type { RunningCalls } from "./running-calls.ts";
import { TurnCall, type TurnCallOptions } from "./turn-call.ts";
import { turnResult } from "./turn-result.ts";

export interface TurnsOperationsOptions extends TurnCallOptions {
  readonly sessions: Pick<SessionsService, "createSession" | "deleteSession" | "defaultAgent">;
  readonly directory: Pick<SessionDirectory, "findFor">;
  readonly calls: RunningCalls;
}

type Request = rest.TurnsRunInput["body"];
type Started = { readonly status: 202; readonly body: TurnResult };

/** REST operation of `/api/v1/turns`. */
export class TurnsOperations implements rest.TurnsOperations<SessionCall> {
  readonly #options: TurnsOperationsOptions;

  constructor(options: TurnsOperationsOptions) {
    this.#options = options;
  }

  async run({ prefer, body }: rest.TurnsRunInput, call: SessionCall): Promise<rest.TurnsRunResult> {
    const { directory, calls } = this.#options;
    const { outputSchema, permissions, questions, maxCorrections, timeLimitMs } = body;
    const schema = outputSchema === undefined ? null : JSON.stringify(outputSchema);
    const start = await call.startOnce(() => this.#start(body, schema, call));
    const inSession = call.forSession(await directory.findFor(call.membership, start.sessionId));
    const terms = { schema, permissions, questions, maxCorrections, timeLimitMs };
    const running = calls.join(call.membership, start, (interrupted) =>
      new TurnCall(this.#options, inSession, start, terms).run(interrupted),
    );
    const { closed } = call.http;
    const ended = untilAborted(running, closed, () =>
      closed.reason instanceof GatewayError ? closed.reason : new GatewayError("REQUEST_CANCELLED", "The request has ended."),
    );
    const waitMs = preferredWait(prefer);
    const result = await (waitMs === null ? ended : waitAtMost(ended, waitMs));
    // Access may have been withdrawn meanwhile.
    visibleTo(call.membership.userId, inSession.session);
    return result === undefined ? { status: 202, body: start } : { status: 200, body: result };
  }

  /** Accepts the turn. Leaves no new session behind if the turn is rejected. */
  async #start(request: Request, schema: string | null, call: SessionCall): Promise<Started> {
    const { directory, sessions, checker } = this.#options;
    const { tenantId } = call.membership;
    const { sessionId } = request;
    if (sessionId === undefined) requirePermission(call.membership, "session:create");
    else rejectSessionFields(request);
    const known = sessionId === undefined ? null : await directory.findFor(call.membership, sessionId);
    if (schema !== null) await checker.checkSchema(tenantId, schema);
    const inSession = call.forSession(known ?? (await this.#create(request, call)));
    inSession.session.runningRequests++;
    try {
      if (request.permissions === "allow") await inSession.session.turn.admitApprover(call.membership.userId);
      return await this.#accept(request, schema, inSession);
    } catch (error) {
      if (known === null) await sessions.deleteSession({ type: "delete_session", sessionId: inSession.session.record.id }, inSession);
      throw error;
    } finally {
      inSession.session.runningRequests--;
    }
  }

  async #create(request: Request, call: SessionCall): Promise<SessionRuntime> {
    const { directory, sessions } = this.#options;
    const { tenantId } = call.membership;
    const id = await call.resourceId();
    // The gateway may have been killed between the session and its turn.
    const earlier = await directory.findFor(call.membership, id).catch(nullIfDeleted);
    if (earlier !== null) return earlier;
    const { name = DEFAULT_NAME, projectId, agentType = await sessions.defaultAgent(tenantId, projectId) } = request;
    await sessions.createSession({ ...sessionFields(request), type: "create_session", name, agentType }, call, { id });
    return directory.findFor(call.membership, id);
  }

  async #accept({ text, whenBusy, attachments }: Request, schema: string | null, call: SessionCall): Promise<Started> {
    const { turns, now } = this.#options;
    const sessionId = call.session.record.id;
    const acceptedAt = new Date(now()).toISOString();
    const started = (turnId: string): Started => ({ status: 202, body: turnResult({ sessionId, turnId, acceptedAt }, "running") });
    const prompt = schema === null ? text : promptWithSchema(text, schema);
    const message = { type: "run_turn", sessionId, text: prompt, whenBusy, ...omitUndefined({ attachments }) } as const;
    const { turnId } = await turns.acceptTurn(message, call, { keep: (accepted) => call.keptAnswer(started(accepted.turnId)) });
    // The turn begins.
    call.replied();
    return started(turnId);
  }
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
