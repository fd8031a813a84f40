import type { DiminuendoClient } from "../gateway/client.ts";
import type { JoinedSession } from "../gateway/session.ts";
import { SessionEndedError } from "../shared/errors.ts";
import { advance } from "../view/advance.ts";
import { EMPTY_VIEW, type SessionView, type ViewEvent } from "../view/session-view.ts";

/** Receives the changes of a session. */
export interface ViewObserver {
  /** Called once the whole log is read, and after that for each batch of events. */
  changed(view: SessionView, events: readonly ViewEvent[]): void;
  /** The session can no longer be followed. */
  failed(error: Error): void;
}

/** Connects the client, and follows a session from its first event until the signal is aborted. Never rejects. */
export async function followView(client: DiminuendoClient, sessionId: string, observer: ViewObserver, signal: AbortSignal): Promise<void> {
  try {
    await client.connect();
    if (signal.aborted) return;
    const session = await client.join(sessionId, { afterSeq: 0 });
    if (signal.aborted) return await session.leave();
    signal.addEventListener("abort", () => void session.leave());
    await deliverViews(session, observer, signal);
    throw new SessionEndedError("The session was deleted, or the client was closed.");
  } catch (error) {
    if (!signal.aborted) observer.failed(error as Error);
  }
}

async function deliverViews(session: JoinedSession, observer: ViewObserver, signal: AbortSignal): Promise<void> {
  let view = EMPTY_VIEW;
  let batch: ViewEvent[] = [session.snapshot];
  let applied = 0;
  let loadedAt = session.snapshot.lastSeq;
  let timer: ReturnType<typeof setTimeout> | undefined;
  const flush = () => {
    clearTimeout(timer);
    timer = undefined;
    view = advance(view, batch.slice(applied));
    applied = batch.length;
    // Half a history would look like a running turn.
    if (view.lastSeq < loadedAt || signal.aborted) return;
    const events = batch;
    [batch, applied] = [[], 0];
    observer.changed(view, events);
  };
  flush();
  try {
    for await (const event of session.events()) {
      if (event.type === "reset") loadedAt = event.snapshot.lastSeq;
      batch.push(event);
      timer ??= setTimeout(flush);
    }
  } finally {
    flush();
  }
}
