import type { Post } from "./post.ts";
import type { Progress } from "./thread-posts.ts";

/** Somebody who writes in a thread. */
export interface Person {
  readonly name: string;
  /** Email address that the service has proven to belong to the person; null if there is none. */
  readonly email: string | null;
  /** Whether the person belongs to another company. Such people never act for a member. */
  readonly isExternal?: boolean;
}

/** A file that somebody has attached to a message. */
export interface IncomingFile {
  readonly name: string;
  readonly mimeType: string;
  /** Empty if the service has not named it. */
  readonly url: string;
  /** ID by which the channel asks for the details of a file without URL. */
  readonly id?: string;
}

/** An attached file with its content. */
export interface ReadFile extends Pick<IncomingFile, "name" | "mimeType"> {
  readonly content: Buffer;
}

/** A message that somebody has written for the agent. */
export interface IncomingMessage {
  /** The same whenever the service delivers the message, and no other message of the service has it. */
  readonly id: string;
  readonly thread: string;
  /** ID of the person at the service. */
  readonly author: string;
  readonly text: string;
  readonly files?: readonly IncomingFile[];
  /** Whether it starts a session if the thread has none. Otherwise it is ignored then. */
  readonly starts: boolean;
  /** Whether only its author and the bot can read it. The session that it starts is private. */
  readonly isDirect?: true;
  /** Whether it is a turn even if the agent waits for an answer. */
  readonly isNoAnswer?: boolean;
  /** The text as the service has it. Only messages that may be talk between people have it: `threadHistory` finds out whom they are for. */
  readonly markup?: string;
  /** IDs of earlier messages that its text contains. They are not handled again. */
  readonly covers?: readonly string[];
  /** Name of the session that it starts. By default, the session is named after the prompt. */
  readonly sessionName?: string;
}

/**
 * Recipient of a message. `asker`: the agent if it has asked a question, otherwise other people. `unclear`: other people, but its author may think
 * that the agent still listens.
 */
export type Addressee = "agent" | "asker" | "unclear" | "others";

/** Context of a message, from the other messages of its thread. */
export interface ThreadHistory {
  /** Earlier messages as text, for the agent to know what people talk about; empty if there are none. */
  readonly before: string;
  /** Files of these messages, the most important first. */
  readonly files?: readonly IncomingFile[];
  /** Messages after the first one of a session, which may have been delivered earlier. */
  readonly after: readonly IncomingMessage[];
  /** By default the agent. */
  readonly addressee?: Addressee;
}

/** Details of posts that a channel cannot know by itself. */
export interface PostContext {
  /** Name of the member who has sent the prompt or answered the request; null if nobody has. */
  readonly author: string | null;
  /** URL of the session in the web console; null if the gateway does not know its own URL. */
  readonly url: string | null;
}

/**
 * Threads of a service in which people talk to agents. A thread has an ID of the service's own. All methods that call the service throw
 * `RejectedError` if it will never accept the call, and any other error if a later call may succeed.
 *
 * @typeParam Content message as the service takes it; JSON
 */
export interface Channel<Content = unknown> {
  /** Spaces the edits of all answers that grow; null if only complete answers are shown. */
  readonly growth: Throttle | null;
  /** Returns the messages that show a post: several if it is long, none if it is not shown. */
  render(post: Post, context: PostContext): Promise<readonly Content[]>;
  /** Returns at least `count` messages without formatting that take the place of one after a `FormatError`. Pure. */
  plain?(content: Content, count: number): readonly Content[];
  /** Sends a message. Returns its ID. @param key identifies the message for `find` */
  send(thread: string, key: string, content: Content): Promise<string>;
  /** May throw `RateError`, so that new messages need not wait for edits. */
  edit(thread: string, id: string, content: Content): Promise<void>;
  /** Returns the ID of a message that may have been sent by a gateway that was killed before it knew; null if it was not. */
  find(thread: string, key: string): Promise<string | null>;
  /** Returns whether the service confirms that the whole company, and nobody else, can read a thread. */
  isPublic(thread: string): Promise<boolean>;
  /** Returns who somebody is. */
  person(id: string): Promise<Person>;
  /** Explains to a person why their message has no effect, if possible only them. @param hasSession whether the thread has a session */
  notify(thread: string, personId: string, text: string, hasSession: boolean): Promise<void>;
  /** @param isFirst whether the message is the first one of its session */
  threadHistory(message: IncomingMessage, isFirst: boolean): Promise<ThreadHistory>;
  /** Returns the content of an attached file. */
  read(file: IncomingFile): Promise<ReadFile>;
  /** Shows how the agent gets on, where the service has a place for it. @param url see `PostContext` */
  show?(thread: string, progress: Progress, url: string | null): Promise<void>;
}

/** The service will never accept a call. */
export class RejectedError extends Error {
  override readonly name: string = "RejectedError";
}

/** The service rejects the formatting of a message, and may accept its text. */
export class FormatError extends RejectedError {
  override readonly name = "FormatError";
}

/** The service accepts no calls of this kind for a while. */
export class RateError extends Error {
  override readonly name = "RateError";
  readonly waitMs: number;

  constructor(waitMs: number) {
    super("The service limits the rate of requests.");
    this.waitMs = waitMs;
  }
}

/** Spaces calls that can be left out, such as edits of an answer that grows. */
export class Throttle {
  readonly #intervalMs: number;
  readonly #now: () => number;
  #free = 0;

  /** @param now returns milliseconds that never go back */
  constructor(intervalMs: number, now: () => number = () => performance.now()) {
    this.#intervalMs = intervalMs;
    this.#now = now;
  }

  /** Returns 0 if a call may be made now, which takes the place; otherwise the time to wait, in ms. */
  take(): number {
    const now = this.#now();
    if (now < this.#free) return this.#free - now;
    this.#free = now + this.#intervalMs;
    return 0;
  }
}
