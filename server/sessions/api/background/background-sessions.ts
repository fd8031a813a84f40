import type { AnswerQuestionReceived, RunTurnReceived } from "../../../../generated/gateway/handlers.ts";
import type { ModuleContext } from "../../../core/modules/module.ts";
import { Call } from "../../../core/request/call.ts";
import { GatewayError } from "../../../core/request/gateway-error.ts";
import type { Member } from "../../../core/request/membership.ts";
import { type Readers, readersOf } from "../../../core/request/session-access.ts";
import type { OwnerCalls, SessionKey, SessionOperation } from "../../directory/owner-calls.ts";
import { sessionNotFound, visibleTo } from "../../errors.ts";
import { upToDateQuery } from "../../history/history.ts";
import type { Broadcaster, Subscriber } from "../../log/broadcaster.ts";
import type { SessionRuntime } from "../../runtime/session-runtime.ts";
import { stopTurn } from "../../runtime/stop-turns.ts";
import type { SessionCall } from "../../session-call.ts";
import { withMember } from "../../session-members.ts";
import type { OpenRequest } from "../../state/session-state.ts";
import type { SessionsService } from "../sessions-service.ts";
import type { TurnsService } from "../turns-service.ts";
import type { WorkspaceReducer } from "./workspace-reducer.ts";

export interface BackgroundSessionsOptions extends Pick<ModuleContext, "storage" | "now" | "logger"> {
  readonly owners: Pick<OwnerCalls, "define">;
  readonly sessions: Pick<SessionsService, "changeAudience">;
  readonly turns: Pick<TurnsService, "runTurn" | "answerQuestion">;
  readonly broadcaster: Pick<Broadcaster, "joinLog" | "leaveLog" | "participants">;
  readonly reducer: Pick<WorkspaceReducer, "soon">;
  /** Finds a member with their current permissions; null if the user is not a member of the tenant. */
  readonly members: { current(tenantId: string, userId: string): Promise<Member | null> };
}

/** State of a session, as far as work in the background needs it. */
export interface SessionSummary {
  readonly name: string;
  readonly createdBy: string;
  readonly readers: Readers;
  /** Whether it works in a clone. */
  readonly hasRepository: boolean;
  readonly openPullRequest?: { readonly number: number; readonly url: string };
  readonly isArchived: boolean;
  /** Whether it has subscribers. */
  readonly isWatched: boolean;
  readonly lastSeq: number;
  readonly committedSeq: number;
  /** User who has started the running turn; null if there is none. */
  readonly runner: string | null;
  /** Open questions and permission requests, oldest first. */
  readonly requests: readonly OpenRequest[];
}

/** Start and end, in Unix milliseconds. */
export type Period = readonly [from: number, to: number];

const PAUSES = `
  SELECT json ->> '$.pausedSince' AS since, json ->> '$.ts' AS ts FROM events WHERE type = 'turn_started' AND since IS NOT NULL`;

/** Member for whom the gateway acts. The caller has checked their permissions. */
export interface OnBehalf {
  readonly userId: string;
  /** See `CallContext`. */
  readonly correlationId: string;
  /** IP address of the member; absent if another service has sent the request. */
  readonly address?: string;
}

/** Operations on sessions for people who are not connected. They work on any gateway of a cluster. */
export interface BackgroundSessions {
  readonly summary: SessionOperation<object, SessionSummary>;
  /** The turn needs a `clientTurnId`, so that a repeated call starts no second one. */
  readonly runTurn: SessionOperation<OnBehalf & { readonly message: RunTurnReceived }, null>;
  readonly answer: SessionOperation<OnBehalf & { readonly message: AnswerQuestionReceived }, null>;
  /** See `stopTurn`. */
  readonly stopTurn: SessionOperation<{ readonly turnId: string; readonly userId: string }, null>;
  readonly makePrivate: SessionOperation<object, null>;
  /** Adds a user to the members of the session. Fails with `CONFLICT` if there is no room. */
  readonly invite: SessionOperation<{ readonly userId: string }, null>;
  /** Shuts the agent down, unless a turn is running or queued, or somebody has joined the session. `reduces` also frees its disk. */
  readonly closeUnusedAgent: SessionOperation<{ readonly reduces?: boolean }, null>;
  /** Returns the periods for which the session has been paused, including the current one. */
  readonly pauses: SessionOperation<object, Period[]>;
  /** Returns the number of the last committed event once it exceeds `afterSeq`, or after a while in any case. `userId` must see it. */
  readonly awaitEvents: SessionOperation<{ readonly afterSeq: number; readonly userId?: string }, number>;
}

/** Longest time for which `awaitEvents` waits, in ms. Meanwhile the session has a subscriber, and stays with its owner. */
const AWAIT_MS = 20_000;

export function backgroundSessions(options: BackgroundSessionsOptions): BackgroundSessions {
  const { owners, sessions, turns, broadcaster, members, logger } = options;
  const forMember = <Message>(name: string, handle: (message: Message, call: SessionCall) => Promise<unknown>) =>
    owners.define<OnBehalf & { readonly message: Message }, null>(name, async (session, request) => {
      const { correlationId, address = null, message } = request;
      const membership = await requireMember(members, request);
      const call = new Call<SessionRuntime, Subscriber>({
        membership,
        session: visibleTo(membership.userId, session),
        connection: null,
        http: null,
        address,
        isAutomatic: true,
        correlationId,
        logger: () => logger,
      });
      await handle(message, call);
      call.replied();
      return null;
    });
  return {
    summary: owners.define("session.summary", ({ record, state, log: { lastSeq, committedSeq } }) => ({
      name: record.name,
      createdBy: record.createdBy,
      readers: readersOf(record),
      hasRepository: record.source !== null,
      ...(record.pullRequest?.state === "open" && { openPullRequest: { number: record.pullRequest.number, url: record.pullRequest.url } }),
      isArchived: record.archived,
      isWatched: broadcaster.participants(record.id).size > 0,
      lastSeq,
      committedSeq,
      runner: state.active?.turn.userId ?? null,
      requests: [...state.requests.values()],
    })),
    runTurn: forMember<RunTurnReceived>("session.run-turn", (message, call) => turns.runTurn(message, call)),
    answer: forMember<AnswerQuestionReceived>("session.answer", (message, call) => turns.answerQuestion(message, call)),
    stopTurn: owners.define("session.stop-turn", (session, { turnId, userId }) => stopTurn(session, turnId, userId).then(() => null)),
    makePrivate: owners.define("session.make-private", (session, { tenantId }) =>
      sessions.changeAudience(tenantId, session, () => ({ visibility: "private" })).then(() => null),
    ),
    invite: owners.define("session.invite", (session, { tenantId, userId }) =>
      sessions.changeAudience(tenantId, session, (record) => ({ members: withMember(record, userId) })).then(() => null),
    ),
    closeUnusedAgent: owners.define("session.close-unused-agent", (session, request) => {
      if (broadcaster.participants(session.record.id).size > 0) return null;
      session.closeIdleAgent();
      if (request.reduces) options.reducer.soon(request, "ended");
      return null;
    }),
    pauses: owners.define("session.pauses", async ({ record, log, state: { pause } }) => {
      const current: Period[] = pause === null ? [] : [[pause.since, options.now()]];
      await log.whenCommitted(log.lastSeq);
      if (log.lastSeq === 0) return current;
      const query = await upToDateQuery(options.storage, record.id);
      return [...(await query<{ since: number; ts: number }>(PAUSES, [])).map(({ since, ts }): Period => [since, ts]), ...current];
    }),
    awaitEvents: owners.define("session.await-events", (session, { afterSeq, userId }, signal) =>
      awaitEvents(broadcaster, session, afterSeq, signal).finally(() => userId === undefined || visibleTo(userId, session)),
    ),
  };
}

/** Returns the member for whom another gateway acts. @throws GatewayError FORBIDDEN if they have left meanwhile */
export async function requireMember(
  members: BackgroundSessionsOptions["members"],
  { tenantId, userId }: Pick<SessionKey & OnBehalf, "tenantId" | "userId">,
): Promise<Member> {
  const member = await members.current(tenantId, userId);
  if (member === null) throw new GatewayError("FORBIDDEN", "The user is not a member of the tenant any more.");
  return member;
}

/** Returns null for the error of a session that does not exist. @throws any other error */
export function nullIfDeleted(error: unknown): null {
  if (error instanceof GatewayError && error.code === "SESSION_NOT_FOUND") return null;
  throw error;
}

async function awaitEvents(
  broadcaster: BackgroundSessionsOptions["broadcaster"],
  { record: { id }, log }: SessionRuntime,
  afterSeq: number,
  signal: AbortSignal,
): Promise<number> {
  if (log.committedSeq > afterSeq || signal.aborted) return log.committedSeq;
  const { promise, resolve, reject } = Promise.withResolvers<number>();
  const end = () => resolve(log.committedSeq);
  const ignore = () => undefined;
  const subscriber: Subscriber = {
    deliverEvents: ({ lastSeq }) => resolve(lastSeq),
    leave: () => reject(sessionNotFound(id)),
    deliverMessage: ignore,
    flush: ignore,
  };
  const timer = setTimeout(end, AWAIT_MS).unref();
  signal.addEventListener("abort", end);
  broadcaster.joinLog(id, subscriber);
  try {
    return await promise;
  } finally {
    clearTimeout(timer);
    signal.removeEventListener("abort", end);
    broadcaster.leaveLog(id, subscriber);
  }
}
