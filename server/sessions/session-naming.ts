import { DEFAULT_NAME } from "./default-name.ts";
import type { SessionRecord } from "./session-record.ts";
import { titleOf } from "./session-title.ts";

/** Decides whether a prompt or the agent names a session. */
export class SessionNaming {
  readonly #record: SessionRecord;
  /** Whether the session keeps its name, even if it is the default one. */
  #isNamed: boolean;
  /** Name that the first prompt gave to the session; null if it gave none, or a user has changed it. */
  #promptName: string | null = null;
  #onTitle: ((name: string) => void) | undefined;

  constructor(record: SessionRecord, hadTurns: boolean) {
    this.#record = record;
    this.#isNamed = hadTurns;
  }

  /** Keeps the current name: later prompts do not rename the session. */
  keepName(): void {
    this.#isNamed = true;
    this.#promptName = null;
  }

  /** Whether the session still has the name that its first prompt gave it. */
  get isNamedByPrompt(): boolean {
    return this.#promptName !== null && this.#promptName === this.#record.name;
  }

  /** Whether the first prompt has named the session, and no user since. False after the session was loaded again, when that is unknown. */
  get isAutomatic(): boolean {
    return this.#promptName !== null;
  }

  /** Sets the function that receives the names from `offer`. */
  onTitle(listener: (name: string) => void): void {
    this.#onTitle = listener;
  }

  /** Offers a title of the agent as the name. */
  offer(title: string): void {
    const name = titleOf(title);
    if (name === null || this.#promptName === null) return;
    // An agent without a title reports its prompt, which can continue with instructions that users must not see.
    if (!name.startsWith(this.#promptName.replace(/…$/, ""))) this.#onTitle?.(name);
  }

  /** Returns the name that a prompt gives to the session; null if the session has a name. Only one prompt names it. */
  nameFrom(prompt: string): string | null {
    if (this.#isNamed || this.#record.name !== DEFAULT_NAME) return null;
    const title = titleOf(prompt);
    if (title !== null) this.#isNamed = true;
    this.#promptName = title;
    return title;
  }
}
