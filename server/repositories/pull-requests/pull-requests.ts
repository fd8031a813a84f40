import { isDeepStrictEqual } from "node:util";
import { LRUCache } from "lru-cache";
import type {
  JournalData,
  NewPush,
  PullRequestFeedback,
  PullRequestProposal,
  PushReceipt,
  SessionPullRequest,
  TurnReceipt,
} from "../../../generated/gateway/types.ts";
import type { ModuleContext } from "../../core/modules/module.ts";
import { GatewayError, invalidField } from "../../core/request/gateway-error.ts";
import { reportStep } from "../../core/request/progress.ts";
import { type Actor, BY_GATEWAY, type DraftOf, eventEntry } from "../../core/storage/journal-entry.ts";
import { omitUndefined } from "../../core/util/objects.ts";
import { SerialQueue } from "../../core/util/queues.ts";
import { expectCloned, reportingGitErrors } from "../../sessions/changes/diffs.ts";
import { sessionArchived, sessionNotFound } from "../../sessions/errors.ts";
import { OBJECT_ID } from "../../sessions/git/checkpoint.ts";
import { isReservedFor } from "../../sessions/git/session-branch.ts";
import { isAncestor } from "../../sessions/git/store-queries.ts";
import type { RepositoryPlan } from "../../sessions/restoring/repository-plan.ts";
import type { SessionRuntime } from "../../sessions/runtime/session-runtime.ts";
import type { SessionCall } from "../../sessions/session-call.ts";
import type { SessionGit } from "../../sessions/session-git.ts";
import { isReviewer } from "../../sessions/session-kinds.ts";
import type { SessionRecord } from "../../sessions/session-record.ts";
import { nullIfGitFails, orElse } from "../failures.ts";
import { type FolderServer, folderServers, pushServer } from "../folders/folder-servers.ts";
import type { CodeHost, HostedPullRequest, PullRequestFields } from "../hosts/code-host.ts";
import type { ProgramPush } from "../remotes/proxy/folder-relay.ts";
import { BRANCHES } from "../remotes/proxy/ref-updates.ts";
import { searchPullRequest } from "../remotes/pull-request-search.ts";
import type { Remote } from "../remotes/remote.ts";
import type { Remotes } from "../remotes/remotes.ts";
import { ownBranchOf, type SessionBranches } from "../remotes/session-branches.ts";
import { digest, selected, supersededFailures } from "./feedback/feedback.ts";
import { feedbackPrompt } from "./feedback/feedback-prompt.ts";
import type { FeedbackReader } from "./feedback/feedback-reader.ts";
import type { CodeHosts } from "./host-access/code-hosts.ts";
import { isDenial, offeringAccounts } from "./host-access/gh-accounts.ts";
import { agreementNeeded, webAddress } from "./host-access/own-login.ts";
import { agreedLocation, upstreamOf } from "./host-access/upstream.ts";
import { cancelAutoMerge } from "./pull-request-actions.ts";
import type { Change } from "./pull-request-change.ts";
import {
  awaitingChecks,
  type Details,
  keptFor,
  lastingProblem,
  newOfBranch,
  readCurrentState,
  readDetails,
  withChecks,
  withDetails,
} from "./pull-request-state.ts";
import { watch } from "./pull-request-watch.ts";
import type { Pushed, Pusher, PushRequest } from "./push/pusher.ts";

/** Time after a push in which a host may still report the previous commit, in ms. */
const LAG_MS = 60_000;
/** Time for which a new commit waits for the checks that its predecessor had, in ms. */
const CHECKS_MS = 60_000;
const MAX_RECENT_PUSHES = 1000;
/** Time for which polls use the same details of an unchanged pull request, in ms. Resolving a thread or changing a rule leaves no trace. */
const DETAILS_MS = 120_000;
const MAX_CACHED_DETAILS = 200;

export interface PullRequestsOptions extends Pick<ModuleContext, "storage" | "now"> {
  readonly git: Pick<SessionGit, "setFields">;
  readonly remotes: Pick<Remotes, "ofSession">;
  readonly hosts: CodeHosts;
  readonly pusher: Pusher;
  readonly branches: Pick<SessionBranches, "hasCreated" | "lastCommits">;
  readonly reader: FeedbackReader;
  readonly devMode: boolean;
}

interface Proposed {
  readonly pullRequest: SessionPullRequest;
  readonly isNew: boolean;
}

/** Pushes the work of sessions, and keeps their pull requests. Handles one request of a session at a time, on the gateway that owns it. */
export class PullRequests {
  readonly #options: PullRequestsOptions;
  readonly #queue = new SerialQueue();
  readonly #busy = new Set<string>();
  /** The commit that the last push of each session has replaced. */
  readonly #replaced = new LRUCache<string, { readonly commit: string; readonly until: number }>({ max: MAX_RECENT_PUSHES });
  /** The checks that the previous commit of each pull request had. */
  readonly #expected = new LRUCache<string, { readonly names: readonly string[]; readonly until: number }>({ max: MAX_RECENT_PUSHES });
  readonly #details = new LRUCache<string, Details & { readonly key: string; readonly until: number }>({ max: MAX_CACHED_DETAILS });

  constructor(options: PullRequestsOptions) {
    this.#options = options;
  }

  isBusy(sessionId: string): boolean {
    return this.#busy.has(sessionId);
  }

  push(request: NewPush, call: SessionCall): Promise<PushReceipt> {
    const { session } = call;
    return this.#alone(session, async () => {
      const remote = await this.#writableRemote(call);
      const back = request.pushBack && { to: await sourceBranch(remote, session.record) };
      return this.#push(request, remote, call, { preferred: preferredBranch(session.record), ...back });
    }).finally(() => session.log.whenPersisted());
  }

  /** Pushes for the programs of a folder's session. Git has run the hook, and rejected an unforced push that loses commits. */
  pushForProgram(session: SessionRuntime, { remote, server, update, signal }: ProgramPush): Promise<void> {
    const [{ commit, previous }, to] = [update, { url: server.pushUrl, branch: update.ref.slice(BRANCHES.length) }];
    return this.#alone(session, async () => {
      await this.#options.pusher
        .push({ commit, replaces: previous, session, remote, preferred: null, to, skipHooks: true, isOfProgram: true, signal })
        .catch((error: unknown) => {
          const isUnknown = error instanceof GatewayError && error.code === "NOT_FOUND";
          throw isUnknown ? new GatewayError("NOT_FOUND", "Only HEAD and its ancestors can be pushed. Check the commit out first.") : error;
        });
      await this.#search(remote, session.record, to.branch);
    });
  }

  /** Gives a pushed commit to the open pull request of its branch, without the state of the commit that it replaces. */
  async followPush(tenantId: string, session: SessionRuntime, { commit, branch, previous }: Pushed): Promise<void> {
    const { id, pullRequest: known } = session.record;
    if (known?.state !== "open" || known.head !== branch || previous === commit) return;
    if (previous !== undefined) this.#replaced.set(id, { commit: previous, until: this.#options.now() + LAG_MS });
    // Somebody may have turned on the automatic merge while a program was pushing.
    if (known.merge?.autoMerge === "enabled") await this.stopAutoMerge(tenantId, session, branch).catch(orElse(null));
    const { merge: _outdated, ...pushed } = { ...known, commit, checks: [] };
    await this.#store(tenantId, session, { ...pushed, ...keptFor(pushed, known) });
    await this.#watch(tenantId, session.record, true);
  }

  /** Returns the base of any pull request of a repository; null if its host cannot be asked. @param server the remote of a folder that has it */
  async baseOf(remote: Remote, server: FolderServer | undefined, number: number): Promise<string | null> {
    const host = server === undefined ? this.#options.hosts.of(remote) : this.#hostAt(remote, server.fetchUrl);
    return host.then(async (found) => (await found.read(number)).base).catch(orElse(null));
  }

  /** Returns the web address of a repository; null if it has none. @param server the remote of a folder */
  async addressOf(remote: Remote, server: FolderServer | undefined): Promise<string | null> {
    if (server !== undefined) return webAddress(remote, server.url).catch(() => null);
    const { location } = remote;
    const url = /^https?:/i.test(location) ? URL.parse(location) : null;
    return url && url.origin + url.pathname.replace(/(\.git)?\/?$/, "");
  }

  /** Pushes a commit, and updates the open pull request of its branch or creates one. */
  propose(proposal: PullRequestProposal, call: SessionCall): Promise<Proposed> {
    const { session, membership } = call;
    const { record } = session;
    return this.#alone(session, async () => {
      const remote = await this.#writableRemote(call);
      const { host, baseUrl, pushRemote } = await this.#hostOf(remote, record);
      const known = record.pullRequest;
      const ref = record.source?.ref ?? "";
      const base = proposal.base ?? (known?.state === "open" ? known.base : ref);
      const preferred = preferredBranch(record);
      const { commit, branch: head } = await this.#push(proposal, remote, call, { preferred, base, baseUrl });

      const open = await host.openFor(head);
      const current = open.find((each) => each.base === base) ?? open.find(({ number }) => number === known?.number) ?? open[0];
      const fields: PullRequestFields = {
        title: proposal.title,
        body: proposal.body ?? current?.body ?? "",
        base: proposal.base ?? current?.base ?? base,
        draft: proposal.draft ?? current?.draft ?? false,
      };
      reportStep(current === undefined ? "Opening the pull request" : "Updating the pull request");
      const hosted = current === undefined ? await host.create(head, fields) : await updated(host, current, fields);
      let pullRequest: SessionPullRequest = { ...(await withChecks(host, hosted, commit, known)), ...omitUndefined({ pushRemote }) };
      // After a push, the host may still report on the previous commit.
      if (pullRequest.merge === undefined && hosted.commit === commit) {
        const details = await readDetails(host, pullRequest, hosted.author);
        pullRequest = awaitingChecks(withDetails(pullRequest, details), this.#expectedChecks(record, pullRequest));
        this.#details.delete(record.id);
      }
      await this.#store(membership.tenantId, session, pullRequest);
      await this.#watch(membership.tenantId, record, false);
      return { pullRequest, isNew: current === undefined };
    }).finally(() => session.log.whenPersisted());
  }

  /** Records who has proposed a commit. */
  recordProposal({ membership, session, actor }: SessionCall, { pullRequest, isNew }: Proposed): Promise<void> {
    const { number, commit, head, base } = pullRequest;
    return this.#auditor(membership.tenantId, session.record, actor)("pull_request.proposed", { number, commit, head, base, isNew });
  }

  /**
   * Reads the session's pull request from its host, and stores it. Without an open one, it first searches for one.
   *
   * @param branch see `find`
   * @throws GatewayError NOT_FOUND if it has none
   */
  async refresh(tenantId: string, session: SessionRuntime, branch?: string): Promise<SessionPullRequest> {
    const { record } = session;
    const pullRequest = await this.#alone(session, async () => {
      const isSearched = record.pullRequest?.state !== "open" && !record.archived;
      const found = isSearched
        ? await this.find(tenantId, record, branch ?? (await this.#searchedBranch(tenantId, session))).catch(orElse(null))
        : null;
      const current = await this.#reread(tenantId, session, found ?? knownOf(record)).catch(async (error: unknown) => {
        const [known, checksProblem] = [record.pullRequest, lastingProblem(error)];
        if (known?.state === "open" && checksProblem !== undefined) await this.#store(tenantId, session, { ...known, checksProblem });
        throw error;
      });
      // The entry lets the session's thread in Slack or Linear show the link.
      if (found !== null) await this.#auditor(tenantId, record, BY_GATEWAY)("pull_request.found", { number: found.number });
      // The watch may have ended, after a long idle time or while the pull request was closed.
      await this.#watch(tenantId, record, false);
      return current;
    });
    await session.log.whenPersisted();
    return pullRequest;
  }

  /** Reads a pull request from its host, on any gateway. Its details are read again only after a change, or after a while. */
  async read(tenantId: string, record: SessionRecord, known: SessionPullRequest): Promise<SessionPullRequest> {
    const { host, current, revision, author } = await this.#current(tenantId, record, known);
    if (current.state !== "open") return current;
    const [key, now] = [
      digest(revision, current.number, current.commit, current.checks, current.merge?.blocker === "queued"),
      this.#options.now(),
    ];
    let cached = this.#details.get(record.id);
    if (cached?.key !== key || cached.until <= now || cached.merge?.blocker === "checking") {
      cached = { ...(await readDetails(host, current, author)), key, until: now + DETAILS_MS };
      this.#details.set(record.id, cached);
    }
    return awaitingChecks(withDetails(current, cached), this.#expectedChecks(record, current));
  }

  /**
   * Returns the open pull request of a branch, else one that was merged before it was noticed, else the open one that the session began
   * from; null if there is none. Works on any gateway.
   *
   * @param branch that the session has pushed
   */
  async find(tenantId: string, record: SessionRecord, branch: string | undefined): Promise<SessionPullRequest | null> {
    const { host, pushRemote } = await this.#hostOf(await this.#remoteOf(tenantId, record), record);
    const began = record.pullRequest === null ? record.source?.pullRequest : undefined;
    const { branches, storage } = this.#options;
    const readPushed = (name: string) =>
      storage.files.sessions.read(tenantId, record.id, (layout) => branches.lastCommits(record.id, name, layout), ["branches"]);
    const ofBranch = branch === undefined ? undefined : await newOfBranch(host, record, branch, () => readPushed(branch));
    const found = ofBranch ?? (began === undefined ? undefined : await host.read(began));
    if (found?.commit == null || !OBJECT_ID.test(found.commit)) return null;
    if (ofBranch === undefined && (found.state !== "open" || !isOfSource(found.url, record.source))) return null;
    return { ...(await withChecks(host, found, found.commit, record.pullRequest)), ...omitUndefined({ pushRemote }) };
  }

  /** Reads the comments and failed checks of the session's pull request. @param needsWriter see `FeedbackReader.read` */
  async feedback(tenantId: string, { record }: SessionRuntime, { needsWriter = false } = {}): Promise<PullRequestFeedback> {
    const { host, current, author } = await this.#current(tenantId, record, knownOf(record));
    return (await this.#options.reader.read(tenantId, record, host, current, author, needsWriter)).feedback;
  }

  /** Runs a turn with feedback, and records that the agent has it. @param ids by default all that is new */
  async sendFeedback(ids: readonly string[] | undefined, call: SessionCall): Promise<TurnReceipt> {
    const { session, membership } = call;
    const [{ record }, { tenantId, userId, pairedDeviceId }] = [session, membership];
    if (record.archived) throw sessionArchived();
    await session.scope.admit(call);
    reportStep("Reading the feedback");
    return this.#alone(session, async () => {
      const { host, current, author } = await this.#current(tenantId, record, knownOf(record));
      const { feedback, threads } = await this.#options.reader.read(tenantId, record, host, current, author);
      const store = (sent?: string[]) => this.#store(tenantId, session, withDetails(current, { threads, merge: undefined }, sent));
      this.#details.delete(record.id);
      await store();
      const prompt = feedbackPrompt(current.number, selected(feedback, ids));
      const message = { type: "run_turn", sessionId: record.id, text: prompt.text, writtenBy: "gateway", whenBusy: "queue" } as const;
      const { turnId, queued, position, begin } = await session.accept(message, userId, null, { pairedDeviceId });
      begin();
      const earlier = [...feedback.threads, ...feedback.checks].filter(
        ({ id, status }) => status === "sent" || current.feedback?.sent.includes(id),
      );
      await store([...new Set([...earlier.map(({ id }) => id), ...prompt.ids])]);
      return { turnId, ...omitUndefined({ queued, position }) };
    });
  }

  /** Records that the agent has received feedback in a turn of a job. The next read of the pull request updates the counts. */
  markSent(tenantId: string, session: SessionRuntime, ids: readonly string[]): Promise<void> {
    return this.#alone(session, async () => {
      const known = session.record.pullRequest;
      if (known === null || ids.length === 0) return;
      const { feedback = { comments: 0, checks: 0, version: known.commit, sent: [] } } = known;
      await this.#store(tenantId, session, { ...known, feedback: { ...feedback, sent: [...new Set([...feedback.sent, ...ids])] } });
    });
  }

  /** Changes the session's pull request at its host, and returns its new state. */
  change(call: SessionCall, work: (change: Change) => Promise<void>, { allowArchived = false } = {}): Promise<SessionPullRequest> {
    const { session, membership, actor } = call;
    return this.#alone(session, async () => {
      if (session.record.archived && !allowArchived) throw sessionArchived();
      await this.#change(membership.tenantId, session, actor, work);
      return knownOf(session.record);
    }).finally(() => session.log.whenPersisted());
  }

  /**
   * Turns off the automatic merge before a branch gets another commit. The host would merge that too, although neither the agent nor every
   * member may merge.
   *
   * @throws GatewayError if it stays on
   */
  async stopAutoMerge(tenantId: string, session: SessionRuntime, branch: string): Promise<void> {
    const known = session.record.pullRequest;
    if (known?.state !== "open" || known.head !== branch) return;
    // A push needs no access to the host's API.
    const isEnabled = await this.hostFor(tenantId, session.record)
      .then((host) => host.hasAutoMerge(known.number))
      .catch(orElse(known.merge?.autoMerge === "enabled"));
    if (!isEnabled) return;
    await this.#change(tenantId, session, BY_GATEWAY, async (change) => {
      if (change.current.state === "open") await cancelAutoMerge(change);
    }).catch((error: unknown) => {
      if (!(error instanceof GatewayError)) throw error;
      throw new GatewayError(error.code, `The automatic merge must be turned off first. ${error.message}`, error.data);
    });
  }

  /** Turns off the automatic merge of a member who has left. @throws GatewayError if it stays on */
  withdrawAutoMerge(tenantId: string, session: SessionRuntime, number: number): Promise<void> {
    return this.#alone(session, async () => {
      const known = session.record.pullRequest;
      if (known?.number === number) await this.stopAutoMerge(tenantId, session, known.head);
    });
  }

  /** Turns off the automatic merge before a rewind undoes a commit of the pull request. @throws GatewayError CONFLICT if it stays on */
  async beforeRewind(tenantId: string, session: SessionRuntime, { store, target, present }: RepositoryPlan): Promise<void> {
    const known = session.record.pullRequest;
    if (known?.state !== "open" || typeof target !== "object" || target.head === present?.head) return;
    // Git fails for a commit of somebody else that the session has not fetched.
    if (target.head !== null && (await isAncestor(store.git, known.commit, target.head).catch(nullIfGitFails))) return;
    await this.stopAutoMerge(tenantId, session, known.head).catch((error: unknown) => {
      throw error instanceof GatewayError ? new GatewayError("CONFLICT", error.message) : error;
    });
  }

  async #change(tenantId: string, session: SessionRuntime, actor: Actor, work: (change: Change) => Promise<void>): Promise<void> {
    const { record } = session;
    const { host, current } = await this.#current(tenantId, record, knownOf(record));
    try {
      await work({
        host,
        current,
        expectedChecks: this.#expectedChecks(record, current),
        ownsBranch: () => this.#ownsBranch(tenantId, session, current),
        store: (pullRequest) => this.#store(tenantId, session, pullRequest),
        reread: () => this.#reread(tenantId, session, knownOf(record)),
        audit: this.#auditor(tenantId, record, actor),
      });
    } finally {
      // The host may still complete a change that it has not confirmed.
      this.#details.delete(record.id);
      await this.#watch(tenantId, record, true);
    }
  }

  #auditor(tenantId: string, { id }: SessionRecord, actor: Actor): Change["audit"] {
    return async (type, data) => {
      const draft = { type, subject: `sessions/${id}`, data, before: null, after: { ...data } } as DraftOf<JournalData>;
      await this.#options.storage.transact({ kind: "registry", tenantId }, [eventEntry(actor, draft)]);
    };
  }

  /** Reads a pull request without cached details, and stores it. */
  async #reread(tenantId: string, session: SessionRuntime, known: SessionPullRequest): Promise<SessionPullRequest> {
    this.#details.delete(session.record.id);
    const { canDeleteBranch: _outdated, ...read } = await this.read(tenantId, session.record, known);
    const readTip = async () => (await this.hostFor(tenantId, session.record)).branchCommit(read.head);
    const tip = read.state === "merged" && (await this.#ownsBranch(tenantId, session, read)) ? await readTip().catch(orElse(null)) : null;
    const current = { ...read, ...(tip === read.commit && { canDeleteBranch: true }) };
    await this.#store(tenantId, session, current);
    return current;
  }

  async hostFor(tenantId: string, record: SessionRecord): Promise<CodeHost> {
    return (await this.#hostOf(await this.#remoteOf(tenantId, record), record)).host;
  }

  async #current(tenantId: string, record: SessionRecord, known: SessionPullRequest) {
    const host = await this.hostFor(tenantId, record);
    const replaced = this.#replaced.get(record.id);
    const outdated = replaced !== undefined && replaced.until > this.#options.now() ? replaced.commit : undefined;
    const { revision, author, ...current } = await readCurrentState(host, known, outdated);
    return { host, current, revision, author };
  }

  async #alone<Result>({ record, log }: SessionRuntime, work: () => Promise<Result>): Promise<Result> {
    try {
      return await this.#queue.run(record.id, () => {
        this.#busy.add(record.id);
        return work().finally(() => this.#busy.delete(record.id));
      });
    } catch (error) {
      if (record.source?.kind !== "folder" || !isDenial(error)) throw error;
      throw await offeringAccounts(error, await this.#remoteOf(log.tenantId, record));
    }
  }

  /** Pushes, and reports that. */
  async #push(
    given: NewPush,
    remote: Remote,
    call: SessionCall,
    target: Pick<PushRequest, "preferred" | "base" | "baseUrl" | "to">,
  ): Promise<PushReceipt> {
    const { session, membership } = call;
    const signal = call.isAutomatic ? new AbortController().signal : call.http.closed;
    const { commit, branch, previous } = await this.#options.pusher.push({
      ...given,
      ...target,
      session,
      remote,
      signal,
      isUnattended: call.isAutomatic,
      beforeUpdate: (name) => this.stopAutoMerge(remote.tenantId, session, name),
    });
    if (session.deletion !== null) throw sessionNotFound(session.record.id);
    const isProposal = target.base !== undefined;
    if (previous !== commit || !isProposal) {
      const actor = { userId: membership.userId, ...(call.isOfJob && { doneBy: "gateway" as const }) };
      session.append([{ type: "commit.delivered", commit, how: "push", branch, ...actor }]);
    }
    if (!isProposal) await this.#search(remote, session.record, branch);
    await this.followPush(remote.tenantId, session, { commit, branch, previous });
    return { commit, branch };
  }

  /** Returns the session's branch, unless an open pull request of a branch with its name may be somebody else's. */
  async #searchedBranch(tenantId: string, session: SessionRuntime): Promise<string | undefined> {
    const { record } = session;
    const name = ownBranchOf(record);
    if (isReservedFor(record.id, name)) return name;
    if (name === record.pullRequest?.head) return undefined;
    return (await this.#hasCreated(tenantId, session, name)) ? name : undefined;
  }

  async #ownsBranch(tenantId: string, session: SessionRuntime, { number, head }: SessionPullRequest): Promise<boolean> {
    const { source } = session.record;
    return number !== source?.pullRequest && head !== source?.ref && this.#hasCreated(tenantId, session, head);
  }

  #hasCreated(tenantId: string, { record, workspace: { lacksFolder } }: SessionRuntime, name: string): Promise<boolean> {
    const { branches, storage } = this.#options;
    return lacksFolder
      ? storage.files.sessions.read(tenantId, record.id, (layout) => branches.hasCreated(record.id, name, layout), ["branches"])
      : branches.hasCreated(record.id, name);
  }

  /** Returns the names of the checks that earlier commits had, while they may still appear for this one. */
  #expectedChecks({ id, pullRequest: known }: SessionRecord, { number, commit }: SessionPullRequest): readonly string[] {
    if (known?.number !== number) return [];
    const expected = this.#expected.get(id);
    const earlier = expected !== undefined && expected.until > this.#options.now() ? expected.names : [];
    return known.commit === commit ? earlier : [...new Set([...earlier, ...known.checks.map(({ name }) => name)])];
  }

  async #store(tenantId: string, session: SessionRuntime, pullRequest: SessionPullRequest): Promise<void> {
    if (session.deletion !== null || isDeepStrictEqual(pullRequest, session.record.pullRequest)) return;
    if (pullRequest.commit !== session.record.pullRequest?.commit) {
      const names = this.#expectedChecks(session.record, pullRequest);
      this.#expected.set(session.record.id, { names, until: this.#options.now() + CHECKS_MS });
    }
    this.#options.reader.forgetLogs(session.record.id, supersededFailures(session.record.pullRequest, pullRequest));
    session.append([{ type: "pull_request.updated", pullRequest }]);
    await this.#options.git.setFields(tenantId, session.record.id, { pullRequest });
  }

  async #watch(tenantId: string, { id: sessionId, pullRequest, archived }: SessionRecord, isPushed: boolean): Promise<void> {
    if (pullRequest?.state !== "open" || archived) return;
    const { storage, now } = this.#options;
    await storage.transact({ kind: "registry", tenantId }, watch({ sessionId, number: pullRequest.number }, isPushed, now()));
  }

  /** Searches for a pull request that somebody opens elsewhere for a pushed branch. */
  async #search({ tenantId, kind }: Remote, { id: sessionId, pullRequest }: SessionRecord, branch: string): Promise<void> {
    if (kind === "git" || pullRequest?.state === "open") return;
    const { storage, now } = this.#options;
    await storage.transact({ kind: "registry", tenantId }, searchPullRequest({ sessionId, branch }, now()));
  }

  #writableRemote({ session, membership }: SessionCall): Promise<Remote> {
    if (isReviewer(session.record))
      throw new GatewayError("INVALID_STATE", "The copy of a reviewer cannot be pushed. Send its findings to the author.");
    if (session.deletion !== null) throw sessionNotFound(session.record.id);
    if (session.record.archived) throw sessionArchived();
    expectCloned(session);
    session.log.assertNotStalled();
    return this.#remoteOf(membership.tenantId, session.record);
  }

  async #remoteOf(tenantId: string, record: SessionRecord): Promise<Remote> {
    if (record.inPlaceFolder !== null) throw new GatewayError("INVALID_STATE", "The session works in your folder. Push from there.");
    const remote = await this.#options.remotes.ofSession(tenantId, record);
    if (remote === null) throw new GatewayError("INVALID_STATE", "The session began without a repository. Download the patch instead.");
    if (remote.kind === "folder" && !this.#options.devMode) {
      const advice = "Bring the commit into the folder as a branch, and push it from there.";
      throw new GatewayError("INVALID_STATE", `The gateway uses the remote of a folder only in development mode. ${advice}`);
    }
    return remote;
  }

  /** Returns the host and the `pushRemote` of a session's pull requests, and the URL of their repository if it pushes to a fork of that. */
  async #hostOf(remote: Remote, record: SessionRecord): Promise<{ host: CodeHost; baseUrl?: string; pushRemote?: string | undefined }> {
    if (remote.kind !== "folder") return { host: await this.#options.hosts.of(remote) };
    const { name, pushUrl: url } = await reportingGitErrors(() => pushServer(remote.location, record));
    const pushRemote = record.pullRequest === null ? name : record.pullRequest.pushRemote;
    const own = await this.#hostAt(remote, url);
    const upstream = await reportingGitErrors(() => upstreamOf(remote, url, record));
    const host = upstream && (await own.upstream(upstream.path));
    return upstream === null || host === null ? { host: own, pushRemote } : { host, pushRemote, baseUrl: upstream.url };
  }

  /** Returns the host of a folder's remote. @param url as it is configured */
  async #hostAt(folder: Remote, url: string): Promise<CodeHost> {
    const { tenantId } = folder;
    const { hosts, devMode } = this.#options;
    if (!devMode) throw new GatewayError("INVALID_STATE", "The gateway uses the remote of a folder only in development mode.");
    const address = await reportingGitErrors(() => webAddress(folder, url));
    if (address === null) throw new GatewayError("INVALID_STATE", "The folder's remote is not at a server. Push without a pull request.");
    const agreed = await reportingGitErrors(() => agreedLocation(folder, address));
    if (agreed !== null) return hosts.ofOwnLogin(tenantId, folder, agreed, url);
    // A registered server shows the port and the root that an SSH address lacks.
    const host = (/^https?:/i.test(url) ? null : await hosts.ofRemote(tenantId, url)) ?? (await hosts.ofRemote(tenantId, address));
    if (host === null) throw agreementNeeded(address);
    return host;
  }
}

/** Whether a pull request is in the repository that a session began from. The other remotes of a folder use the same numbers. */
function isOfSource(url: string, source: SessionRecord["source"]): boolean {
  const repositoryOf = (page = "") =>
    URL.parse(page)
      ?.pathname.replace(/\/\w+\/\d+$/, "")
      .toLowerCase();
  return source?.kind !== "folder" || repositoryOf(url) === repositoryOf(source.pullRequestUrl);
}

/** @throws GatewayError NOT_FOUND */
function knownOf({ pullRequest }: SessionRecord): SessionPullRequest {
  if (pullRequest === null) throw new GatewayError("NOT_FOUND", "The session has no pull request.");
  return pullRequest;
}

/** Returns the branch of a folder's remote that a session began from. @throws GatewayError INVALID_MESSAGE if there is none */
async function sourceBranch(remote: Remote, { source }: SessionRecord): Promise<{ url: string; branch: string }> {
  const server = (await reportingGitErrors(() => folderServers(remote))).find(({ name }) => name === source?.remote);
  if (server !== undefined && source?.head !== undefined) return { url: server.pushUrl, branch: source.head };
  const message =
    "The session did not begin from a branch of the folder's remote, or from its default branch. Push its own branch instead.";
  throw invalidField("/pushBack", "requires source.head", message);
}

/** Changes a pull request, unless it has these fields. @throws GatewayError CONFLICT if it has ended, perhaps without the pushed commit */
async function updated(host: CodeHost, current: HostedPullRequest, fields: PullRequestFields): Promise<HostedPullRequest> {
  const after = isDeepStrictEqual({ ...current, ...fields }, current) ? current : await host.update(current, fields);
  if (after.state === "open") return after;
  throw new GatewayError("CONFLICT", `Pull request #${after.number} was ${after.state} meanwhile. Try again to open a new one.`);
}

/** Returns the branch that a session would rather push to than its own. Only `pushBack` writes that of the pull request it began from. */
function preferredBranch({ source, pullRequest }: SessionRecord): string | null {
  return pullRequest?.state === "open" && pullRequest.number !== source?.pullRequest ? pullRequest.head : null;
}
