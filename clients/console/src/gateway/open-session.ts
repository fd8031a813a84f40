import { computed, signal } from "@preact/signals";
import { type Attachment, GatewayError, SessionEndedError } from "#sdk";
import { type SessionView, untakenGuidanceOf, type ViewEvent } from "#sdk/view";
import { SessionWindow, type WindowObserver, type WindowState } from "#sdk/window/session-window";
import { draftOf, joined } from "../page/drafts.ts";
import { counted } from "../page/format.ts";
import { oncePerFrame } from "../page/frames.ts";
import { showProblem } from "../page/problems.ts";
import { recoveries } from "../page/reloading.ts";
import { client, closedBy, identity } from "./client.ts";
import { runTurn } from "./run-turn.ts";
import { put, sessions } from "./sessions.ts";

/** Ten turns are loaded at once, or the end of a long one. */
const WINDOW = { lastTurns: 10, splitsTurns: true, batched: oncePerFrame };
/** Number of sessions that stay joined, so that going back to them takes no time. */
const KEPT = 4;

/** A session whose conversation is shown or was shown recently. */
export class OpenSession implements WindowObserver {
  readonly id: string;
  readonly #state = signal<WindowState | null>(null);
  /** The conversation. Null until its last turns are loaded. */
  readonly view = computed(() => this.#state.value?.view ?? null);
  /** The reason why the session cannot be shown; null if it can. */
  readonly problem = signal<Error | null>(null);
  /** Set when the log was replaced, for instance by a backup. */
  readonly wasReplaced = signal(false);
  readonly isLoadingEarlier = computed(() => this.#state.value?.isLoadingEarlier ?? false);
  /** The reason why earlier turns could not be loaded; null if they could. */
  readonly earlierProblem = computed(() => this.#state.value?.earlierFailure ?? null);
  /** False while the person reads earlier turns. They stay loaded then. */
  isFollowed = true;
  /** Null if the client was closed permanently. A window would connect it again. */
  readonly #window: SessionWindow | null;

  constructor(id: string) {
    this.id = id;
    this.problem.value = closedBy.peek();
    this.#window = closedBy.peek() === null ? new SessionWindow(client, id, WINDOW, this) : null;
  }

  close(): void {
    this.#window?.close();
  }

  /** Runs a turn, after the running one if there is any. */
  async run(text: string, attachments: readonly Attachment[] = []): Promise<void> {
    await runTurn(this.id, text, attachments);
  }

  /** Loads what happened before the first event. `earlierProblem` reports a failure. */
  async loadEarlier(): Promise<void> {
    await this.#window?.loadEarlier().catch(() => undefined);
  }

  changed(state: WindowState, events: readonly ViewEvent[]): void {
    const isReplaced = events.some(({ type }) => type === "reset");
    if (isReplaced) this.wasReplaced.value = true;
    for (const event of events) {
      if (event.type === "state_snapshot" && !sessions.peek()?.has(this.id)) put(event.session);
      if (event.type === "session_rewound" && event.filesLeft !== undefined && !isReplaced) {
        showProblem(filesLeftNote(event.filesLeft, event.pathsLeft ?? []));
      }
    }
    if (this.#state.peek() !== null && !isReplaced) this.#returnGuidance(state.view, events);
    this.#state.value = state;
  }

  /** Returns the person's guidance to the text field if a turn was stopped before the agent had taken it. */
  #returnGuidance(view: SessionView | null, events: readonly ViewEvent[]): void {
    for (const event of events) {
      if (event.type !== "turn_stopped" || event.userId === undefined || event.seq <= (this.view.peek()?.lastSeq ?? event.seq)) continue;
      const items = view?.turns.find(({ id }) => id === event.turnId)?.items ?? [];
      const own = untakenGuidanceOf({ items, end: event }).filter(({ userId }) => userId === identity.peek()?.userId);
      const draft = draftOf(this.id);
      draft.value = joined(own.map(({ content }) => content).join("\n\n"), draft.peek());
    }
  }

  failed(error: Error): void {
    const closed = closedBy.peek();
    // A page that cannot connect any more still shows what it has.
    if (closed !== null && this.#state.peek() !== null) return;
    // A session also ends when the person loses access to it.
    const isGone = error instanceof SessionEndedError;
    this.problem.value = closed ?? (isGone ? new GatewayError({ code: "SESSION_NOT_FOUND", message: "There is no such session" }) : error);
  }
}

/** Open sessions, the last one shown last. */
const open = new Map<string, OpenSession>();

/** Sessions that have received their events at least once. */
const synced = new WeakSet<OpenSession>();

client.on("session_synced", ({ sessionId }) => {
  const session = open.get(sessionId);
  if (session === undefined) return;
  if (synced.has(session)) recoveries.value++;
  synced.add(session);
});

/** Returns a session, and joins it if necessary. */
export function openSession(id: string): OpenSession {
  const known = open.get(id);
  const session = known === undefined || known.problem.peek() !== null ? new OpenSession(id) : known;
  open.delete(id);
  open.set(id, session);
  for (const [other, left] of open) {
    if (open.size <= KEPT) break;
    open.delete(other);
    left.close();
  }
  return session;
}

/** Returns the message about files that a rewind could not restore. */
function filesLeftNote(files: number, paths: readonly string[]): string {
  const end = paths.length === 0 ? "." : `: ${paths.join(", ")}${paths.length < files ? ", …" : ""}`;
  return `${counted(files, "file was", "files were")} left unchanged, because the earlier content is unknown or not stored${end}`;
}
