import { DEFAULT_NAME } from "./default-name.ts";
import type { SessionRecord } from "./session-record.ts";
import { promptTitle } from "./session-title.ts";

/** Decides whether a prompt or the agent names a session. */
export class SessionNaming {
  readonly #record: SessionRecord;
  /** Whether the session keeps its name, even if it is the default one. */
  #isNamed: boolean;
  /** Name that the first prompt gave to the session; null if it gave none, or a user has changed it. */
  #promptName: string | null = null;
  /** Whether the first prompt was before the session was loaded, and `recall` has not been called since. */
  #isUnknown: boolean;

  constructor(record: SessionRecord, hadTurns: boolean) {
    this.#record = record;
    this.#isNamed = hadTurns;
    this.#isUnknown = hadTurns;
  }

  /** Keeps the current name: later prompts do not rename the session. */
  keepName(): void {
    this.#isNamed = true;
    this.#isUnknown = false;
    this.#promptName = null;
  }

  /** Whether the session still has the name that its first prompt gave it. */
  get isNamedByPrompt(): boolean {
    return this.#promptName !== null && this.#promptName === this.#record.name;
  }

  /** Whether the first prompt has named the session, and no user since. */
  get isAutomatic(): boolean {
    return this.#promptName !== null;
  }

  /** Finds out whether a session that was loaded again still has the name from its first prompt. */
  async recall(readFirstPrompt: () => Promise<string>): Promise<void> {
    if (!this.#isUnknown) return;
    const name = promptTitle(await readFirstPrompt());
    if (this.#isUnknown && name === this.#record.name) this.#promptName = name;
    this.#isUnknown = false;
  }

  /** Returns the name that a title of the agent gives to the session; null if the session keeps its name. */
  nameFromTitle(title: string): string | null {
    const name = promptTitle(title);
    if (name === null || this.#promptName === null) return null;
    // An agent without a title reports its prompt, which can continue with instructions that users must not see.
    return name.startsWith(this.#promptName.replace(/…$/, "")) ? null : name;
  }

  /** Returns the name that a prompt gives to the session; null if the session has a name. Only one prompt names it. */
  nameFrom(prompt: string): string | null {
    if (this.#isNamed || this.#record.name !== DEFAULT_NAME) return null;
    const title = promptTitle(prompt);
    if (title !== null) this.#isNamed = true;
    this.#promptName = title;
    return title;
  }
}
