import { randomUUID } from "node:crypto";
import { isDeepStrictEqual } from "node:util";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import type { DurableEventBody } from "../../../generated/gateway/serializers.ts";
import type { DurableEvent } from "../../../generated/gateway/types.ts";
import { waitAtMost } from "../../../packages/async/timeout.ts";
import type { Catalogues } from "../../agents/catalogue.ts";
import type { ModuleContext } from "../../core/modules/module.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import { journalStatements } from "../../core/storage/projections/session-entries.ts";
import type { Statement } from "../../core/storage/requests.ts";
import { OwnedElsewhereError } from "../../core/util/gateways.ts";
import { SerialQueue } from "../../core/util/queues.ts";
import type { AgentLimit } from "../agent/limit/agent-limit.ts";
import { creationEntry } from "../audited-session.ts";
import type { SessionDirectory } from "../directory/session-directory.ts";
import { canRun, type DemandReader, type Placeable, type Placement } from "../placement.ts";
import type { SessionRuntime } from "../runtime/session-runtime.ts";
import type { SessionCall } from "../session-call.ts";
import type { NewSession, SessionRecord } from "../session-record.ts";
import type { PreparedRepositories } from "../session-repositories.ts";
import { markPrepared, preparedSessionId, setSessionFields } from "../session-store.ts";
import type { SessionRemover } from "./session-remover.ts";

export interface PreparedSessionsOptions extends Pick<ModuleContext, "storage" | "config" | "gateways" | "logger" | "now"> {
  readonly directory: Pick<SessionDirectory, "create" | "find">;
  readonly catalogues: Catalogues;
  readonly agentLimit: Pick<AgentLimit, "hasRoom">;
  readonly placement: Pick<Placement, "choose">;
  readonly demandOf: DemandReader;
  readonly clones: PreparedRepositories;
  readonly remover: SessionRemover;
}

/** A request for a session that has been checked, with all defaults applied. */
export interface SessionPlan {
  readonly session: NewSession & Pick<SessionRecord, "source" | "visibility">;
  /** The first events of its log. */
  readonly events: readonly DurableEventBody[];
  /** Whether the request names MCP servers. */
  readonly hasServers: boolean;
  /** Returns the branch that the session would have with an ID. */
  readonly branchOf: (sessionId: string) => string;
}

/** A hidden session, and what it was made from. */
interface Draft {
  readonly session: SessionRuntime;
  /** Sequence number of the journal's newest entry before it. */
  readonly sequence: number;
  /** See `PreparedRepositories.stateOf`. */
  readonly state: string;
  /** Resolves with whether the first events and the uncommitted files are stored, as they are when a session is created. */
  readonly isStored: Promise<boolean>;
}

interface Preparation {
  readonly call: SessionCall;
  readonly plan: SessionPlan;
  /** Whether the set-up command may run. */
  readonly runsSetup: boolean;
  readonly expiry: NodeJS.Timeout;
  /** Resolves with null if nothing was prepared. */
  readonly draft: Promise<Draft | null>;
}

/** Maximum number of users for whom a gateway prepares sessions at a time. Each may have an agent. */
const MAX_PREPARED = 16;
/** Time for which a new session waits for the check that the prepared one is current, in ms. */
const CHECK_MS = 10_000;

const NEWEST_ENTRY = "SELECT max(sequence) AS newest FROM journal";
/** Finds a change that may affect the start of a session: any but those of sessions, files, rooms and preferences. */
const LATER_CHANGE = `SELECT 1 FROM journal WHERE sequence > ? AND change IS NOT NULL AND substr(subject, 1, 9) <> 'sessions/'
  AND substr(type, 1, 5) NOT IN ('file.', 'room.')
  AND NOT (substr(type, 1, 14) = 'configuration.' AND substr(subject, 1, 8) = 'members/') LIMIT 1`;

/**
 * Clones the repository and starts the agent of a session before it is created. Until then its row is marked by `markPrepared`, and it has
 * no entry in the journal.
 */
export class PreparedSessions {
  readonly #options: PreparedSessionsOptions;
  /** By `ownerOf`. */
  readonly #preparations = new Map<string, Preparation>();
  /** By `ownerOf`. A user's next session is prepared when the former one is removed. */
  readonly #work = new SerialQueue();
  readonly #removals = new Set<Promise<void>>();

  constructor(options: PreparedSessionsOptions) {
    this.#options = options;
    options.gateways.onDrain(() => this.discardAll());
    options.storage.onNotification("journal.entry_added", ({ entryType, subject }, { tenantId }) => {
      if (entryType !== "member.removed") return;
      const preparation = this.#preparations.get(`${tenantId}/${subject.slice("members/".length)}`);
      if (preparation !== undefined) this.discard(preparation.call);
    });
  }

  /** Call it before the other methods. @throws OwnedElsewhereError if another gateway has the caller's prepared session */
  async route(call: SessionCall): Promise<void> {
    const { storage, gateways, directory } = this.#options;
    const { tenantId, userId } = call.membership;
    if (!gateways.isCluster || this.#preparations.has(ownerOf(call))) return;
    const id = await preparedSessionId(storage, tenantId, userId);
    if (id === null) return;
    await directory.find(tenantId, id).catch((error: unknown) => {
      if (!(error instanceof GatewayError)) throw error;
    });
  }

  /** Whether this gateway has the caller's prepared session. */
  has(call: SessionCall): boolean {
    return this.#preparations.has(ownerOf(call));
  }

  /** Checks that this gateway is the one to prepare a session. @throws OwnedElsewhereError */
  async place(call: SessionCall, session: Placeable): Promise<void> {
    const { tenantId } = call.membership;
    if (!this.#options.gateways.isCluster || (this.has(call) && (await this.#canRun(tenantId, session)))) return;
    const worker = await this.#options.placement.choose(tenantId, session);
    if (worker === null) return;
    this.discard(call);
    throw new OwnedElsewhereError("the prepared session", worker);
  }

  /** Prepares a session in the background, or keeps the caller's if it has the same plan. */
  prepare(call: SessionCall, plan: SessionPlan, runsSetup: boolean): void {
    const owner = ownerOf(call);
    const former = this.#preparations.get(owner);
    if (former?.runsSetup === runsSetup && isSameStart(former.plan, plan)) return void former.expiry.refresh();
    this.discard(call);
    if (this.#preparations.size >= MAX_PREPARED || this.#options.gateways.isDraining) return;
    const expiry = setTimeout(() => this.discard(call), LIMITS.preparedSessionLifetime).unref();
    const isWanted = () => this.#preparations.get(owner)?.expiry === expiry;
    const draft = this.#work
      .run(owner, async () => (isWanted() ? this.#build(call, plan, runsSetup) : null))
      .catch(this.#failed(call, null));
    this.#preparations.set(owner, { call, plan, runsSetup, expiry, draft });
  }

  /** Removes the caller's prepared session in the background. */
  discard(call: SessionCall): void {
    const preparation = this.#withdraw(call);
    if (preparation !== undefined) this.#remove(preparation);
  }

  /** Removes the prepared sessions of a tenant, by default all. */
  async discardAll(tenantId?: string): Promise<void> {
    for (const { call } of this.#preparations.values())
      if ((tenantId ?? call.membership.tenantId) === call.membership.tenantId) this.discard(call);
    await Promise.all(this.#removals);
  }

  /**
   * Makes the caller's prepared session the planned one. Its clone may still be running. Returns null if none equals a new one.
   *
   * @param also returns further statements of the transaction that completes it
   */
  async take(call: SessionCall, plan: SessionPlan, also: (record: SessionRecord) => Statement[]): Promise<SessionRuntime | null> {
    const preparation = this.#preparations.get(ownerOf(call));
    if (preparation === undefined || !isSameStart(preparation.plan, plan)) return null;
    // Before the first `await`, so that a concurrent request does not get it too.
    this.#withdraw(call);
    const adopt = async () => {
      const draft = await waitAtMost(this.#current(preparation), CHECK_MS);
      if (draft == null || !(await draft.isStored) || hasFailed(draft.session)) return null;
      const { session } = draft;
      await this.#options.clones.renameBranch(session, plan.branchOf(session.record.id));
      return this.#reveal(call, session, plan, also);
    };
    const session = await adopt().catch(this.#failed(call, null));
    if (session === null) this.#remove(preparation);
    return session;
  }

  async #canRun(tenantId: string, session: Placeable): Promise<boolean> {
    const { config, demandOf } = this.#options;
    return canRun({ role: config.role, labels: config.workerLabels }, (await demandOf(tenantId, session)).labels);
  }

  async #build(call: SessionCall, plan: SessionPlan, runsSetup: boolean): Promise<Draft | null> {
    const { storage, directory, catalogues, clones } = this.#options;
    const { tenantId } = call.membership;
    const { agentType, source } = plan.session;
    const runtime = (await catalogues.of(tenantId, agentType)).entries.get(agentType)?.runtime;
    // Other agents start at a cost, or at once except for the set-up command. MCP servers are stored with the creation.
    const startsAgent = (runtime === "acp" || (runtime === "ensemble" && runsSetup && source !== null)) && !plan.hasServers;
    if (!startsAgent && source === null) return null;
    if (!(await this.#canRun(tenantId, plan.session))) return null;
    const [entry] = await storage.query<{ newest: number | null }>({ kind: "registry", tenantId }, NEWEST_ENTRY, []);
    const state = await clones.stateOf(tenantId, plan.session);
    if (state === null) return null;
    const id = randomUUID();
    const hidden = {
      id,
      source: source && { ...source, branch: plan.branchOf(id) },
      visibility: "private",
      excludesCreator: true,
    } as const;
    const session = await directory.create(tenantId, { ...plan.session, ...hidden }, () => [markPrepared(id, plan.events.length)]);
    // Keeps it in memory, and lets a drain wait until it is created or removed.
    session.runningRequests++;
    session.setPrepared(true);
    session.append(plan.events);
    const stored = Promise.all([session.log.whenPersisted(), clones.keepUncommitted(session)]);
    const isStored = stored.then(() => true, this.#failed(call, false));
    const start = async () => {
      const mayStart = (await isStored) && (await clones.clone(session, runsSetup)) && startsAgent && this.#options.agentLimit.hasRoom;
      // If it has been created meanwhile, it may have left the memory.
      if (mayStart) (await directory.find(tenantId, id)).agent.startAhead();
    };
    start().catch(this.#failed(call, undefined));
    return { session, sequence: entry?.newest ?? 0, state, isStored };
  }

  /** Returns the draft of a preparation if nothing that it was made from has changed; else null. */
  async #current({ call, draft: building }: Preparation): Promise<Draft | null> {
    const { storage, clones } = this.#options;
    const { tenantId } = call.membership;
    const draft = await building;
    if (draft === null) return null;
    const { session, sequence, state } = draft;
    const [changes, current, hasMoved] = await Promise.all([
      storage.query({ kind: "registry", tenantId }, LATER_CHANGE, [sequence]),
      clones.stateOf(tenantId, session.record),
      clones.hasUpstreamMoved(session),
    ]);
    return changes.length === 0 && current === state && !hasMoved ? draft : null;
  }

  async #reveal(call: SessionCall, session: SessionRuntime, plan: SessionPlan, also: (record: SessionRecord) => Statement[]) {
    const { storage, now } = this.#options;
    const { record, log } = session;
    const { name, metadata, visibility } = plan.session;
    await log.whenPersisted();
    const time = now();
    const fields = { name, metadata, visibility, excludesCreator: false, createdAt: time, updatedAt: time };
    const events = plan.events.map((event) => ({ ...event, sessionId: record.id, ts: time }) as DurableEvent);
    const created = { ...record, ...fields };
    await storage.transact({ kind: "registry", tenantId: log.tenantId }, [
      setSessionFields(record.id, { ...fields, source: record.source, isCopying: false }),
      creationEntry(call.actor, created),
      ...journalStatements(events, record.agentType),
      ...also(created),
    ]);
    Object.assign(record, fields);
    session.setPrepared(false);
    session.runningRequests--;
    return session;
  }

  #withdraw(call: SessionCall): Preparation | undefined {
    const preparation = this.#preparations.get(ownerOf(call));
    this.#preparations.delete(ownerOf(call));
    clearTimeout(preparation?.expiry);
    return preparation;
  }

  #remove({ call, draft }: Preparation): void {
    const remove = async () => {
      const { session } = (await draft) ?? {};
      if (session !== undefined) await this.#options.remover.remove(call.forSession(session)).finally(() => session.runningRequests--);
    };
    const removal = this.#work.run(ownerOf(call), remove).catch(this.#failed(call, undefined));
    this.#removals.add(removal);
    void removal.then(() => this.#removals.delete(removal));
  }

  /** Returns a handler of errors. Those for clients are not logged, because creating the session reports them. */
  #failed<Result>({ membership: { tenantId } }: SessionCall, result: Result): (error: unknown) => Result {
    return (error) => {
      if (!(error instanceof GatewayError)) this.#options.logger.warn({ tenantId, error }, "preparing a session failed");
      return result;
    };
  }
}

/** Whether the clone or the agent of a session has failed, which a new one may not. */
function hasFailed({ record: { source }, state }: SessionRuntime): boolean {
  return source?.state === "failed" || state.status === "error";
}

function ownerOf({ membership: { tenantId, userId } }: SessionCall): string {
  return `${tenantId}/${userId}`;
}

/** Whether two plans differ only in what can be set after the start. Pure. */
function isSameStart(one: SessionPlan, other: SessionPlan): boolean {
  const start = ({
    session: { id: _id, name: _name, metadata: _metadata, visibility: _visibility, source, ...fixed },
    events,
    hasServers,
  }: SessionPlan) => [fixed, source && { ...source, branch: "" }, events, hasServers];
  return isDeepStrictEqual(start(one), start(other));
}
