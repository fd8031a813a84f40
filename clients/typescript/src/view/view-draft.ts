import type {
  Cost,
  DurableEvent,
  PendingRequest,
  QueuedTurn,
  SessionRewound,
  SessionUsage,
  StateSnapshot,
  TurnQueued,
  TurnUsage,
} from "../generated/types.ts";
import { withChange, withoutTurn, withQueued } from "../shared/turn-queue.ts";
import { addDecimals } from "./decimals.ts";
import { itemsOf, turnChangeOf } from "./event-items.ts";
import { omitUndefined } from "./omit-undefined.ts";
import { type ChangedFile, EMPTY_VIEW, type SessionView, type TurnView, type WorkspaceEvent } from "./session-view.ts";
import { FileList, TurnDraft } from "./turn-draft.ts";

const UNSTORED_EVENTS: ReadonlySet<string> = new Set(["files_unstored", "files_stored", "files_lost"]);

/** A view while a batch of events changes it. Copies each of its parts once. */
export class ViewDraft {
  #view: SessionView;
  /** A copy of the turns; null while none has changed. */
  #turns: TurnView[] | null = null;
  /** The turn being changed, and its position. */
  #draft: { readonly turn: TurnDraft; readonly id: string; readonly index: number } | null = null;
  #files: FileList | null = null;
  /** A copy of the workspace's events; null while they are unchanged. */
  #workspaceEvents: WorkspaceEvent[] | null = null;
  #hasNewRequests = false;

  constructor(view: SessionView) {
    this.#view = view;
  }

  /** Returns the changed view; the original one if nothing has changed. No further changes are allowed. */
  finish(): SessionView {
    this.#closeTurn();
    if (this.#files !== null) this.#set({ files: this.#files.finish() });
    if (this.#workspaceEvents !== null) this.#set({ workspaceEvents: this.#workspaceEvents });
    if (this.#turns === null) return this.#view;
    const last = this.#turns.at(-1);
    const activeTurn = last === undefined || last.end !== undefined ? null : last;
    this.#set({ turns: this.#turns, activeTurn });
    if (this.#hasNewRequests) this.#setRequests(openRequests(activeTurn));
    return this.#view;
  }

  /** Applies the state of the session at a join. Starts again if the view does not continue there. */
  join(snapshot: StateSnapshot): void {
    const { epoch, resume, replayFrom, session } = snapshot;
    const { epoch: known, lastSeq, usageSeq } = this.#view;
    const isContinued = resume !== "reset" && (known ?? epoch) === epoch && lastSeq > 0 && replayFrom <= lastSeq + 1;
    if (!isContinued) {
      this.restart(snapshot);
      return;
    }
    // The snapshot includes the usage of turns before the view.
    const total = snapshot.lastSeq < usageSeq ? {} : { usage: session.usage, usageSeq: snapshot.lastSeq };
    if (this.#view.hasUnstoredFiles) this.#set({ hasUnstoredFiles: false });
    this.#set({ epoch, ...total, ...reportedBy(snapshot) });
  }

  /** Discards everything, and starts at a snapshot. */
  restart(snapshot: StateSnapshot): void {
    const { epoch, replayFrom, lastSeq, session } = snapshot;
    this.#draft = null;
    this.#files = null;
    this.#workspaceEvents = null;
    const { status, usage } = session;
    const position = { epoch, firstSeq: replayFrom, lastSeq: replayFrom - 1 };
    this.#view = { ...EMPTY_VIEW, ...position, status, usage, usageSeq: lastSeq, ...reportedBy(snapshot) };
    const turn = earlierTurn(snapshot);
    this.#turns = turn === null ? [] : [turn];
    this.#hasNewRequests = true;
  }

  /** Replaces the turn queue. Turns that have started in the meantime are left out. */
  setQueue(turns: readonly QueuedTurn[]): void {
    this.#set({ queue: turns.filter(({ turnId }) => !this.#hasStarted(turnId)) });
  }

  addQueued({ turn, position }: TurnQueued): void {
    if (!this.#hasStarted(turn.turnId)) this.#set({ queue: withQueued(this.#view.queue, turn, position) });
  }

  /** Applies an event of the log. Ignores one that the view already has. */
  add(event: DurableEvent): void {
    const { seq } = event;
    const { firstSeq, lastSeq, usage, usageSeq, queue } = this.#view;
    if (seq <= lastSeq) return;
    this.#set({ lastSeq: seq, usageSeq: Math.max(seq, usageSeq), ...(lastSeq < firstSeq ? { firstSeq: seq } : {}) });
    // A snapshot includes the earlier warnings. Those in the copied log of a fork do not apply.
    if (seq > usageSeq && UNSTORED_EVENTS.has(event.type)) this.#set({ hasUnstoredFiles: event.type === "files_unstored" });
    switch (event.type) {
      case "session_state":
        this.#set({ status: event.status });
        return;
      case "commands.updated":
        this.#set({ commands: event.commands });
        return;
      case "settings.updated": {
        const { modes, options, account, userId } = event;
        this.#set({
          settings: { modes, options, ...(account === undefined ? {} : { account }), ...(userId === undefined ? {} : { userId }) },
        });
        return;
      }
      case "plan.updated":
        this.#set({ plan: event });
        return;
      case "checkpoint.created":
        this.#set({ checkpoint: event });
        return;
      case "review.updated":
        this.#set({ review: event });
        return;
      case "tests.updated":
        this.#set({ tests: event });
        return;
      case "changes.discarded":
      case "changes.restored":
      case "checkpoint.failed":
      case "files_lost":
      case "commit.created":
      case "commit.delivered":
      case "branch.updated":
      case "pull_request.updated":
      case "process.started":
      case "process.output":
      case "process.exited":
        this.#allWorkspaceEvents.push(event);
        return;
      case "conversation.started":
        this.#allWorkspaceEvents.push(event);
        this.#forgetContext();
        return;
      case "usage.updated":
        if (event.context !== undefined) this.#set({ context: event.context });
        break;
      case "queue.updated":
        this.#set({ queue: withChange(queue, event) });
        return;
      case "turn_started":
        this.#set({ queue: withoutTurn(queue, event.turnId) });
        if (event.withdrawn) return;
        break;
      case "session_rewound":
        this.#rewind(event);
        return;
      case "file_restored":
      case "file_saved":
        this.#addFile({ path: event.path, first: event, last: event });
        return;
      case "file_changed":
        this.#addFile({ path: event.path, first: event, last: event });
        break;
      case "turn_complete":
      case "turn_stopped":
        if (event.type === "turn_stopped" && event.withdrawn) return;
        if (seq > usageSeq) this.#set({ usage: addUsage(usage, event.usage) });
        break;
    }
    const change = turnChangeOf(event);
    // A limit that is exceeded between turns is shown at the end of the latest one.
    const turnId =
      ("turnId" in event ? event.turnId : undefined) ?? (event.type === "sandbox.limit_exceeded" ? this.#latestTurnId : undefined);
    if (turnId === undefined || change === null) return;
    this.#hasNewRequests ||= (change.start ?? change.end) !== undefined || change.items?.some(({ type }) => type === "request") === true;
    this.#turn(turnId, event.type === "turn_started").merge(change);
  }

  /** Adds the later part of the same session. */
  append(later: SessionView): void {
    const spent = this.#view.usage;
    const { rewoundTo } = later;
    if (rewoundTo !== null) this.#rewind({ afterSeq: rewoundTo });
    if (later.workspaceEvents.some(({ type }) => type === "conversation.started")) this.#forgetContext();
    for (const turn of later.turns) this.#appendTurn(turn, later.firstSeq);
    for (const file of later.files) this.#addFile(file);
    for (const event of later.workspaceEvents) if (event.seq >= later.firstSeq) this.#allWorkspaceEvents.push(event);
    this.#closeTurn();
    const { status, plan, settings, commands } = this.#view;
    const { epoch, lastSeq, usageSeq, queue } = later;
    this.#set({
      queue,
      epoch,
      lastSeq,
      usageSeq,
      // A snapshot includes the usage of all turns before it.
      usage: epoch === null ? this.#usageWith(spent, later) : later.usage,
      status: later.status ?? status,
      plan: later.plan ?? plan,
      settings: later.settings ?? settings,
      commands: later.commands ?? commands,
      ...omitUndefined({ context: later.context, checkpoint: later.checkpoint, review: later.review, tests: later.tests }),
      ...omitUndefined({ hasUnstoredFiles: later.hasUnstoredFiles }),
    });
    this.#hasNewRequests = true;
  }

  /** Returns the usage of all turns, including those that were rewound. */
  #usageWith(spent: SessionUsage, later: SessionView): SessionUsage {
    return this.#view.rewoundTo === null ? usageOf(this.#allTurns) : addUsage(spent, later.usage);
  }

  /** Removes the turns that started after an event. Their usage, their changes to files and deliveries remain. */
  #rewind({ afterSeq }: Pick<SessionRewound, "afterSeq">): void {
    this.#closeTurn();
    const { firstSeq, rewoundTo } = this.#view;
    // A turn without its start began before the view.
    this.#turns = this.#allTurns.filter(({ start }) => (start?.seq ?? firstSeq) <= afterSeq);
    this.#workspaceEvents = this.#allWorkspaceEvents.filter(
      ({ type, seq }) => seq <= afterSeq || !/^(commit\.created|branch\.updated|changes\.|conversation\.)/.test(type),
    );
    if (this.#view.checkpoint !== undefined) this.#set({ checkpoint: undefined });
    this.#forgetContext();
    this.#set({ rewoundTo: Math.min(afterSeq, rewoundTo ?? afterSeq) });
    this.#hasNewRequests = true;
  }

  #forgetContext(): void {
    if (this.#view.context !== undefined) this.#set({ context: undefined });
    this.#set({ plan: null });
  }

  #appendTurn(turn: TurnView, firstSeq: number): void {
    // A turn that began earlier may have its first part here.
    const index = (turn.start?.seq ?? 0) < firstSeq ? this.#allTurns.findLastIndex(({ id }) => id === turn.id) : -1;
    if (index === -1) {
      this.#closeTurn();
      this.#allTurns.push(turn);
    } else {
      this.#turn(turn.id).merge(turn);
    }
  }

  #hasStarted(turnId: string): boolean {
    return this.#draft?.id === turnId || (this.#turns ?? this.#view.turns).some(({ id }) => id === turnId);
  }

  get #latestTurnId(): string | undefined {
    this.#closeTurn();
    return this.#allTurns.at(-1)?.id;
  }

  get #allTurns(): TurnView[] {
    this.#turns ??= [...this.#view.turns];
    return this.#turns;
  }

  get #allWorkspaceEvents(): WorkspaceEvent[] {
    this.#workspaceEvents ??= [...this.#view.workspaceEvents];
    return this.#workspaceEvents;
  }

  /** Returns a turn to change it. @param isNew whether only the last turn can be it */
  #turn(id: string, isNew = false): TurnDraft {
    if (this.#draft?.id === id) return this.#draft.turn;
    this.#closeTurn();
    const turns = this.#allTurns;
    const oldest = isNew ? turns.length - 1 : 0;
    let index = turns.length - 1;
    while (index >= oldest && turns[index]?.id !== id) index--;
    if (index < oldest) index = turns.length;
    const turn = new TurnDraft(turns[index] ?? { id, items: [], files: [] });
    this.#draft = { turn, id, index };
    return turn;
  }

  #closeTurn(): void {
    if (this.#draft === null) return;
    this.#allTurns[this.#draft.index] = this.#draft.turn.finish();
    this.#draft = null;
  }

  #addFile(file: ChangedFile): void {
    this.#files ??= new FileList(this.#view.files);
    this.#files.add(file);
  }

  #setRequests(requests: readonly PendingRequest[]): void {
    const { requests: known } = this.#view;
    if (requests.length !== known.length || requests.some((request, index) => request !== known[index])) this.#set({ requests });
  }

  #set(fields: Partial<SessionView>): void {
    this.#view = { ...this.#view, ...fields };
  }
}

/** Returns the parts of a view that only a snapshot repeats, if the agent reported them earlier. */
function reportedBy({ queuedTurns, settings, context, plan, replayFrom, session }: StateSnapshot): Partial<SessionView> {
  const { commands, ...reported } = settings;
  return {
    queue: queuedTurns,
    ...(reported.modes === null && reported.options.length === 0 && reported.account === undefined ? {} : { settings: reported }),
    ...(commands.length === 0 ? {} : { commands }),
    ...(context === undefined ? {} : { context }),
    ...(session.hasUnstoredFiles ? { hasUnstoredFiles: true } : {}),
    ...(plan === undefined || plan.seq >= replayFrom ? {} : { plan }),
  };
}

/** Returns the turn that was running before the first event that follows a snapshot; null if there was none. */
function earlierTurn({ activeTurn, pendingRequests, replayFrom, lastSeq }: StateSnapshot): TurnView | null {
  const isLive = replayFrom > lastSeq;
  const open = pendingRequests.filter(({ seq }) => isLive || seq < replayFrom);
  // Otherwise its first event may follow.
  if (activeTurn === null || !(isLive || open.length > 0)) return null;
  const { turnId, startedAt, text, separatedText = text, retry } = activeTurn;
  const items = open.flatMap(itemsOf);
  return {
    id: turnId,
    startedAt,
    ...(isLive && text !== "" ? { earlierText: separatedText } : {}),
    ...omitUndefined({ retry }),
    items,
    files: [],
  };
}

function openRequests(turn: TurnView | null): PendingRequest[] {
  return (turn?.items ?? []).flatMap((item) =>
    item.type === "request" && item.request !== undefined && item.answer === undefined ? [item.request] : [],
  );
}

function usageOf(turns: readonly TurnView[]): SessionUsage {
  return turns.reduce(
    (sum, { end }) => (end === undefined || end.type === "turn_error" ? sum : addUsage(sum, end.usage)),
    EMPTY_VIEW.usage,
  );
}

/** Adds the usage of a turn, or of several, to a total. Costs in other currencies than that of the total are not included. */
function addUsage({ inputTokens, outputTokens, cost }: SessionUsage, usage: TurnUsage | SessionUsage): SessionUsage {
  return {
    inputTokens: inputTokens + usage.inputTokens,
    outputTokens: outputTokens + usage.outputTokens,
    cost: addCost(cost, usage.cost),
  };
}

function addCost(sum: Cost | null, cost: Cost | null | undefined): Cost | null {
  if (sum === null || cost === undefined || cost === null) return sum ?? cost ?? null;
  return cost.currency === sum.currency ? { ...sum, amount: addDecimals(sum.amount, cost.amount) } : sum;
}
