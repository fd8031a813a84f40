import { DEFAULT_NAME } from "./default-name.ts";
import type { SessionRecord } from "./session-record.ts";
import { titleOf } from "./session-title.ts";

/** Decides whether a prompt names its session. */
export class SessionNaming {
  readonly #record: SessionRecord;
  /** Whether the session keeps its name, even if it is the default one. */
  #isNamed: boolean;
  /** Name that the first prompt gave to the session; null if it gave none, or a user has changed it. */
  #promptName: string | null = null;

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

  /** Returns the name that a prompt gives to the session; null if the session has a name. Only one prompt names it. */
  nameFrom(prompt: string): string | null {
    if (this.#isNamed || this.#record.name !== DEFAULT_NAME) return null;
    const title = titleOf(prompt);
    if (title !== null) this.#isNamed = true;
    this.#promptName = title;
    return title;
  }
}
