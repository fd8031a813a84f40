import { signal } from "@preact/signals";
import type { Session } from "#sdk";

/** A page of the gateway's list of sessions. */
export interface SessionPage {
  readonly sessions: readonly Session[];
  /** Null if there are no further sessions. */
  readonly nextCursor: string | null;
}

/** Sessions of the gateway's list that are loaded on request, a few at a time. */
export class SessionPages {
  /** Whether all sessions are loaded. */
  readonly isOver = signal(false);
  readonly #read: (cursor: string | undefined) => Promise<SessionPage>;
  readonly #isWanted: (session: Session) => boolean;
  #cursor: string | undefined;
  #loading: Promise<readonly Session[]> | null = null;

  /** @param isWanted whether a session is worth another page */
  constructor(read: (cursor: string | undefined) => Promise<SessionPage>, isWanted: (session: Session) => boolean) {
    this.#read = read;
    this.#isWanted = isWanted;
  }

  /** Loads pages until one has a wanted session, or the list is at its end. Returns the wanted ones. @throws GatewayError */
  next(): Promise<readonly Session[]> {
    this.#loading ??= this.#load().finally(() => {
      this.#loading = null;
    });
    return this.#loading;
  }

  async #load(): Promise<readonly Session[]> {
    while (!this.isOver.value) {
      const { sessions, nextCursor } = await this.#read(this.#cursor);
      this.#cursor = nextCursor ?? undefined;
      this.isOver.value = nextCursor === null;
      const wanted = sessions.filter(this.#isWanted);
      if (wanted.length > 0) return wanted;
    }
    return [];
  }
}
