import { randomUUID } from "node:crypto";
import { readdir } from "node:fs/promises";
import { isDeepStrictEqual } from "node:util";
import type { DurableEventBody } from "../../../../generated/gateway/serializers.ts";
import type { DurableEvent, Fork, Session, SessionSource, SourceReference } from "../../../../generated/gateway/types.ts";
import { isForkable, parseStoredSession } from "../../../agents/acp/session/agent-memory.ts";
import type { ModuleContext } from "../../../core/modules/module.ts";
import { GatewayError, invalidField } from "../../../core/request/gateway-error.ts";
import { checkSettingFields } from "../../../core/request/known-fields.ts";
import type { Statement } from "../../../core/storage/requests.ts";
import { keptFileHashes, relinkKeptFiles } from "../../../files/workspace/kept-files.ts";
import { statWorkspaceEntry } from "../../../files/workspace/workspace.ts";
import { nullIfMissing } from "../../../files/workspace/workspace-path.ts";
import { copyTranscripts, MemoryFile } from "../../agent/agent-files.ts";
import { type Choices, chosenValues, wantedSettings } from "../../agent/settings/chosen-settings.ts";
import { readChoices } from "../../agent/settings/read-choices.ts";
import { type Approvers, isMode, modeChoices } from "../../approvers.ts";
import { creationEntry } from "../../audited-session.ts";
import { type InitialScope, inheritedScope, isOnlyAuthor } from "../../credential-scope.ts";
import type { SessionDirectory } from "../../directory/session-directory.ts";
import { sessionNotFound } from "../../errors.ts";
import { GitError, returnGitError } from "../../git/git.ts";
import { upToDateQuery } from "../../history/history.ts";
import type { HistoryService } from "../../history/history-service.ts";
import { hasOtherAuthors } from "../../history/prompts.ts";
import type { SessionLog } from "../../log/session-log.ts";
import type { McpServers } from "../../mcp/mcp-servers.ts";
import { formerPermissions } from "../../restoring/rewind-queries.ts";
import type { SessionRuntime } from "../../runtime/session-runtime.ts";
import type { SessionCall } from "../../session-call.ts";
import type { SessionGit } from "../../session-git.ts";
import type { AccessState, SessionRecord } from "../../session-record.ts";
import { workspaceOf } from "../../session-record.ts";
import { setSessionFields } from "../../session-store.ts";
import type { ReadTurn } from "../../state/open-turn.ts";
import { forkSettingsEvents } from "../initial-settings.ts";
import type { SessionsService, SessionsServiceOptions } from "../sessions-service.ts";
import type { AttemptAccess } from "../sharing/attempt-access.ts";
import { inheritedAccess } from "../sharing/attempt-access.ts";
import { ForkedFiles, missingFolders } from "./forked-files.ts";
import { afterTerminalTurns, ForkedLog, firstCheckpoint, inheritedLoss, isOfFormerAgent } from "./forked-log.ts";
import { forkCheckpoint, forkEarlierRepository, forkedSource, forkRepository } from "./forked-repository.ts";

export interface SessionForkerOptions
  extends Pick<ModuleContext, "storage">,
    Pick<SessionsServiceOptions, "catalogues" | "defaultsOf" | "logger"> {
  directory: SessionDirectory;
  sessions: SessionsService;
  history: HistoryService;
  mcpServers: Pick<McpServers, "forFork" | "hasConnections">;
  scopeOf: InitialScope;
  approvers: Pick<Approvers, "admit">;
  defaultVisibility: SessionsServiceOptions["defaultVisibility"];
  attemptAccess: Pick<AttemptAccess, "exclusively">;
  git: SessionGit;
  configuration: { copySession(tenantId: string, sessionId: string, forkId: string): Promise<boolean> };
  repositories: Pick<SessionsServiceOptions["repositories"], "findSource" | "branchNaming" | "keepUncommitted" | "whenCloned">;
}

interface ForkRequest extends Fork {
  /** Gives the fork only the files of a checkpoint, and nothing of the log. */
  readonly filesOnly?: { readonly checkpoint: string } & Pick<SessionRecord, "metadata" | "restrictions">;
}

type KeepResponse = (record: SessionRecord, lacking: Pick<Session, "missingFolders">) => Statement[];

/** The state of the original that a fork gets. */
interface ForkPoint {
  readonly untilSeq: number;
  /** ID of a checkpoint that was taken for the fork; null if there is none. The log names it only if it differs from the one before. */
  readonly present: string | null;
  /** Whether the fork has the agent that the original had at `untilSeq`. */
  readonly isSameAgent: boolean;
  /** Events that follow the copied ones. */
  readonly added: readonly DurableEventBody[];
}

const PAGE_EVENTS = 1000;
const CHANGES_CONVERSATION: ReadonlySet<DurableEvent["type"]> = new Set(["turn_started", "session_rewound", "conversation.started"]);

/** Creates a session from the log of another one up to an event, with the workspace files as of that event. */
export class SessionForker {
  readonly #options: SessionForkerOptions;

  constructor(options: SessionForkerOptions) {
    this.#options = options;
  }

  /**
   * @param keep returns the statements that store the response to the request. They are committed exactly if the fork is complete.
   * @throws GatewayError INVALID_MESSAGE if `seq` is past the end of the log, FORBIDDEN see `#admitMode`; as `check`
   */
  async fork(call: SessionCall, request: Fork, keep: KeepResponse): Promise<Session> {
    const storeServers = await this.#prepare(call, request);
    await this.whenCloned(call);
    const isPrivate = call.session.record.visibility === "private";
    const visibility = isPrivate ? "private" : await this.#options.defaultVisibility(call.membership.tenantId);
    return this.#create(call, request, { id: randomUUID(), visibility }, storeServers, keep);
  }

  /**
   * Like `fork`, for an attempt of a comparison or a reviewer, whose access follows that of the original. It uses the accounts of the
   * caller only for their own work.
   *
   * @param id of the new session. Never use one twice: an interrupted fork is deleted, and the logs discard the events of a deleted ID.
   */
  async forkAttempt(call: SessionCall, request: ForkRequest, id: string): Promise<Session> {
    const { session, membership } = call;
    const storeServers = await this.#prepare(call, request);
    await this.whenCloned(call);
    const attempt = { createdBy: membership.userId, visibility: "tenant", members: [], hasOwnAccess: false } as const;
    return this.#options.attemptAccess.exclusively(membership.tenantId, session.record, () =>
      this.#create(call, request, { id, ...inheritedAccess(attempt, session.record) }, storeServers, () => []),
    );
  }

  async #create(
    call: SessionCall,
    request: ForkRequest,
    preset: Pick<SessionRecord, "id"> & Partial<AccessState>,
    storeServers: (sessionId: string) => readonly Statement[],
    keep: KeepResponse,
  ): Promise<Session> {
    const source = call.session;
    const { tenantId, userId } = call.membership;
    const { filesOnly, seq = filesOnly && 0, name, settings, source: wanted, agentType = source.record.agentType } = request;
    // Files may have changed since the last turn.
    const taken = seq === undefined && !source.isBusy ? await this.#takeCheckpoint(tenantId, source) : null;
    const present = taken instanceof GitError ? null : taken;
    const asked = seq ?? source.log.committedSeq;
    const untilSeq = seq && seq < source.log.committedSeq ? await afterTerminalTurns(this.#options.storage, source.record.id, seq) : asked;
    if (untilSeq > source.log.committedSeq)
      throw invalidField("/seq", `must not exceed ${source.log.committedSeq}, the last event of the session`);
    const {
      name: original,
      projectId,
      metadata,
      instructions,
      restrictions,
      cwd,
    } = { ...source.record, ...(filesOnly && { ...filesOnly, cwd: null }) };
    const chosen = wanted === undefined ? null : await this.#findSource(tenantId, source.record, wanted);
    const origin = chosen ?? source.record.source;
    const naming = origin && (await this.#options.repositories.branchNaming(tenantId, origin.repositoryId, userId));
    const sourceOf = (fork: SessionRecord) => origin && forkedSource(origin, fork, naming);
    // A session without events has no database yet.
    const wasOtherAgent = untilSeq < source.log.committedSeq && (await isOfFormerAgent(this.#options.storage, source.record.id, untilSeq));
    const isSameAgent = !filesOnly && agentType === source.record.agentType && !wasOtherAgent;
    const project = isSameAgent || projectId === null ? {} : await this.#options.defaultsOf(tenantId, projectId);
    const added = forkSettingsEvents({ agentType, settings, userId }, isSameAgent, project);
    const initial = await this.#options.scopeOf(call, agentType, storeServers(source.record.id).length > 0);
    const scope = (await this.isOwnWork(call)) ? initial : inheritedScope(initial, preset.attemptOf != null);
    let lacking: Pick<Session, "missingFolders"> = {};
    const fork = await this.#options.directory.createFrom(
      tenantId,
      {
        ...preset,
        agentType,
        name: name ?? original,
        projectId,
        metadata,
        instructions,
        restrictions,
        cwd,
        createdBy: userId,
        ...scope,
      },
      (record) => [
        setSessionFields(record.id, { copiedSeq: untilSeq, source: sourceOf(record) }),
        creationEntry(call.actor, record, source.record.id),
        ...storeServers(record.id),
      ],
      async (record, log) => {
        if (chosen?.includeUncommitted) await this.#options.repositories.keepUncommitted(tenantId, record.id, chosen);
        record.source = sourceOf(record);
        const { git, storage } = this.#options;
        if (!filesOnly) {
          const openTurn = await this.#fill(tenantId, source, { untilSeq, present, isSameAgent, added }, record, log);
          const missing = await missingFolders(storage.layout, source.record, record.id);
          if (missing.length > 0) lacking = { missingFolders: missing };
          return openTurn;
        }
        await forkCheckpoint(
          { git, layout: storage.layout, tenantId, original: source.record, fork: record, checkpoints: [] },
          filesOnly.checkpoint,
        );
        for (const event of added) log.append(event);
        record.lastSeq = log.lastSeq;
        await log.whenPersisted();
        await storage.applyWal({ sessionId: record.id });
        return null;
      },
      (record) => keep(record, lacking),
    );
    if (taken instanceof GitError) {
      fork.warn(`This fork may lack the commits and edits since the last turn of the original session. ${taken.message}`);
    }
    if (!filesOnly && !(await this.#options.configuration.copySession(tenantId, source.record.id, fork.record.id))) {
      fork.warn("The configuration of the original session could not be copied. If it has values, set them in this fork, or fork again.");
    }
    return { ...(await this.#options.sessions.announceCreation(call, fork)), ...lacking };
  }

  /** Checks the agent, settings and MCP servers of a fork, and changes nothing. @throws GatewayError as for a new session */
  async check(call: SessionCall, request: Fork): Promise<void> {
    await this.#prepare(call, request);
  }

  /** Whether nobody but the caller has directed a session, or one that it was forked from. */
  async isOwnWork(call: SessionCall): Promise<boolean> {
    const { record, log } = call.session;
    if (!isOnlyAuthor(call, record)) return false;
    // Forks by earlier versions have no `authorship` of their own.
    return log.committedSeq === 0 || !(await hasOtherAuthors(await upToDateQuery(this.#options.storage, record.id), record.createdBy));
  }

  /** Whether `forkAttempt` would withhold a key, a sign-in or an MCP connection that the caller has for an agent. */
  async wouldWithhold(call: SessionCall, agentType: string): Promise<boolean> {
    const { scopeOf, mcpServers } = this.#options;
    const { credentialScope, authorship } = await scopeOf(call, agentType, false);
    if (authorship === "others" || (await this.isOwnWork(call))) return false;
    return credentialScope === "personal" || mcpServers.hasConnections(call.membership, { ...call.session.record, agentType });
  }

  /** Resolves when the clone of a session is ready or has failed. A second clone could have other commits and uncommitted files. */
  async whenCloned({ session, membership }: Pick<SessionCall, "session" | "membership">): Promise<void> {
    const { id, source, archived } = session.record;
    if (source?.state !== "cloning" || archived) return;
    await this.#options.repositories.whenCloned(membership.tenantId, id);
    if (session.deletion !== null) throw sessionNotFound(id);
  }

  async #prepare(call: SessionCall, { settings, mcpServerNames, agentType: wanted }: Fork): ReturnType<McpServers["forFork"]> {
    const { catalogues, approvers, mcpServers } = this.#options;
    const { tenantId, userId } = call.membership;
    const { id: sessionId, agentType: original } = call.session.record;
    const agentType = wanted ?? original;
    checkSettingFields(settings);
    if (wanted !== undefined) (await catalogues.of(tenantId, wanted)).check(wanted);
    if (modeChoices(settings).length > 0) await approvers.admit({ tenantId, userId, creator: userId, action: "choose the mode" });
    return mcpServers.forFork(call, { agentType, sessionId }, mcpServerNames, agentType !== original);
  }

  /** @throws GatewayError INVALID_MESSAGE if the original has files, which would conflict with those of the repository */
  async #findSource(tenantId: string, original: SessionRecord, wanted: SourceReference): Promise<SessionSource> {
    const { storage, repositories } = this.#options;
    const source = await repositories.findSource(tenantId, wanted, "");
    const files = await readdir(workspaceOf(storage.layout, original)).catch(nullIfMissing);
    if (files?.length) throw invalidField("/source", "requires a session whose workspace is empty");
    return source;
  }

  /** Returns the ID of a checkpoint of the present state; null if the workspace is not a repository. */
  async #takeCheckpoint(tenantId: string, source: SessionRuntime): Promise<string | GitError | null> {
    if ((await statWorkspaceEntry(workspaceOf(this.#options.storage.layout, source.record), ".git")) === null) return null;
    const checkpoint = await this.#options.git.checkpoints.take(tenantId, source).catch(returnGitError);
    await source.log.whenCommitted(source.log.lastSeq);
    return checkpoint instanceof GitError ? checkpoint : (checkpoint?.id ?? null);
  }

  async #fill(
    tenantId: string,
    source: SessionRuntime,
    { untilSeq, present, isSameAgent, added }: ForkPoint,
    record: SessionRecord,
    log: SessionLog,
  ): Promise<ReadTurn | null> {
    const copied = new ForkedLog();
    for (let after = 0; after < untilSeq;) {
      const { texts, reached } = await this.#options.history.eventTexts(source, after, Math.min(PAGE_EVENTS, untilSeq - after));
      for (const text of texts) {
        copied.add(JSON.parse(text) as DurableEvent);
        for (const hash of keptFileHashes(text, source.record.id)) copied.kept.add(hash);
        log.appendJson(withSessionId(text, source.record.id, record.id));
      }
      // Wait for each page to be committed, so that a long log does not accumulate in memory.
      await log.whenCommitted(log.lastSeq);
      after = reached;
    }
    if (isSameAgent && untilSeq < source.log.committedSeq) await this.#admitMode(tenantId, source, record.createdBy, copied.choices);
    const loss = untilSeq < source.log.committedSeq ? await inheritedLoss(this.#options.storage, source.record.id, untilSeq) : [];
    for (const event of [...added, ...loss]) log.append(event);
    await log.whenCommitted(log.lastSeq);
    const { status, inputTokens, outputTokens, cost } = copied.totals;
    Object.assign(record, { status, inputTokens, outputTokens, cost, lastSeq: log.lastSeq });
    if (present !== null && (copied.newest?.id ?? present) === present) copied.setNewest(present);
    // Before the first turn, a workspace that is not a clone has its files, but no checkpoint yet.
    const isEarly = copied.newest === null && copied.turnIds.length <= 1 && copied.files.length === 0 && untilSeq < source.log.committedSeq;
    if (isEarly && source.record.source === null) {
      copied.setNewest(await firstCheckpoint(this.#options.storage, source.record.id));
    }
    const files = await ForkedFiles.read(this.#options.storage.layout, source.record, record.id, copied);
    const left = await this.#restoreCheckpoint(tenantId, source, record, copied, files);
    await files.copyVersions();
    await files.write(left ?? files.paths);
    await files.keepSetupEdits(present !== null);
    await files.keepPrivate(await this.#formerPermissions(source, untilSeq));
    // Another agent reads the conversation from the log.
    if (isSameAgent) {
      await copyTranscripts(this.#options.storage.layout, source.record.id, record.id, copied.turnIds);
      if (copied.openTurn === null && mayReadAgentFiles(record, source.record)) await this.#offerAgentSession(source, untilSeq, record.id);
    }
    // Files that were removed meanwhile have been skipped.
    if (source.deletion !== null) throw sessionNotFound(source.record.id);
    await this.#options.storage.applyWal({ sessionId: record.id });
    return copied.openTurn;
  }

  async #formerPermissions({ record, log }: SessionRuntime, untilSeq: number): Promise<ReadonlyMap<string, number>> {
    return untilSeq < log.committedSeq ? formerPermissions(await upToDateQuery(this.#options.storage, record.id), untilSeq) : new Map();
  }

  /** To bring back a mode that the original has left is to choose it. @throws GatewayError as `Approvers.admit` */
  async #admitMode(tenantId: string, { lastSettings, record, log }: SessionRuntime, userId: string, choices: Choices): Promise<void> {
    await lastSettings.load();
    const { current } = lastSettings;
    const wanted = chosenValues(choices);
    if (current.modes === null && current.options.length === 0) {
      // No agent has reported settings since the last choice.
      const { storage, logger } = this.#options;
      const until = { epoch: record.epoch, seq: log.committedSeq };
      const present = await readChoices(storage, record.id, until, logger);
      if (isDeepStrictEqual(wanted, chosenValues(present)) || !wantedSettings(choices, undefined).some(isMode)) return;
    } else if (modeChoices(wanted, current).length === 0) return;
    await this.#options.approvers.admit({ tenantId, userId, creator: userId, action: "choose the mode" });
  }

  /** Lets the fork's agent continue from its own session of the original, unless that contains turns which the fork lacks. */
  async #offerAgentSession(source: SessionRuntime, untilSeq: number, forkId: string): Promise<void> {
    const { storage, history } = this.#options;
    const sessionId = source.record.id;
    // Read the memory before the log: a turn that begins in between then changes the first or shows in the second.
    const memory = await new MemoryFile(storage.layout, sessionId).read();
    if (memory === null || !isForkable(parseStoredSession(memory))) return;
    await source.log.whenCommitted(source.log.lastSeq);
    const { texts, hasMore } = await history.eventTexts(source, untilSeq, PAGE_EVENTS);
    if (hasMore || texts.some((text) => CHANGES_CONVERSATION.has((JSON.parse(text) as DurableEvent).type))) return;
    await new MemoryFile(storage.layout, forkId).setOriginal({ sessionId, memory });
  }

  /** Returns the paths that file versions have to restore; null for all. @throws GatewayError CONFLICT if git fails */
  async #restoreCheckpoint(
    tenantId: string,
    source: SessionRuntime,
    fork: SessionRecord,
    log: ForkedLog,
    files: ForkedFiles,
  ): Promise<string[] | null> {
    const { storage, git } = this.#options;
    const original = source.record;
    const options = { git, layout: storage.layout, tenantId, original, fork, checkpoints: [...log.checkpoints.keys()] };
    try {
      if (log.newest !== null) {
        const left = await forkRepository(options, log.newest, files);
        if (left !== null) return left;
      }
      // A new clone would have newer commits of the origin, which the files of the fork would seem to revert.
      const later = original.source === null ? null : await this.#takeCheckpoint(tenantId, source);
      if (typeof later === "string") await forkEarlierRepository(options, later, log.time);
      return null;
    } catch (error) {
      throw error instanceof GitError ? new GatewayError("CONFLICT", `The repository cannot be forked. ${error.message}`) : error;
    }
  }
}

/** Whether a fork may have the agent's own copy of the conversation, in which the keys and tokens of a person are not redacted. */
function mayReadAgentFiles(fork: SessionRecord, source: SessionRecord): boolean {
  return source.credentialScope !== "personal" || (fork.credentialScope === "personal" && fork.createdBy === source.createdBy);
}

/** Replaces the session ID in an event: in its header, and in links to stored files. */
function withSessionId(json: string, from: string, to: string): string {
  return relinkKeptFiles(json.replace(`"sessionId":"${from}"`, `"sessionId":"${to}"`), from, to);
}
