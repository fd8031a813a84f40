import { hash } from "node:crypto";
import { SCALARS } from "../../../../generated/gateway/scalars.ts";
import type { InlineAttachment } from "../../../../generated/gateway/types.ts";
import type { ModuleContext } from "../../../core/modules/module.ts";
import { requirePermission } from "../../../core/request/authorize.ts";
import { Call } from "../../../core/request/call.ts";
import { GatewayError } from "../../../core/request/gateway-error.ts";
import type { Member } from "../../../core/request/membership.ts";
import { toGatewayError } from "../../../core/request/report-error.ts";
import { isReader } from "../../../core/request/session-access.ts";
import { SerialQueue } from "../../../core/util/queues.ts";
import { codePointCount, excerpt } from "../../../core/util/text.ts";
import { type BackgroundSessions, nullIfDeleted, type SessionSummary } from "../../../sessions/api/background/background-sessions.ts";
import type { SessionsService } from "../../../sessions/api/sessions-service.ts";
import type { Subscriber } from "../../../sessions/log/broadcaster.ts";
import type { SessionRuntime } from "../../../sessions/runtime/session-runtime.ts";
import { DEFAULT_NAME } from "../../../sessions/session-naming.ts";
import type { Channel, IncomingFile, IncomingMessage, Person, ThreadHistory } from "./channel.ts";
import type { Conversation, ConversationStore } from "./conversation-store.ts";
import { MessageInbox } from "./message-inbox.ts";
import type { Participants } from "./participants.ts";
import { requestPost, typedAnswer } from "./request-post.ts";
import type { ThreadFollowers } from "./thread-followers.ts";
import { isKnownPublic } from "./thread-privacy.ts";

export interface ConversationsOptions extends Pick<ModuleContext, "logger" | "now"> {
  readonly tenantId: string;
  /** Name of the integration. */
  readonly name: string;
  /** Returns the agent of new sessions. */
  readonly agentOf: () => Promise<string>;
  readonly projectId: string | undefined;
  readonly channel: Channel;
  readonly store: ConversationStore;
  readonly participants: Participants;
  readonly followers: ThreadFollowers;
  readonly sessions: Pick<SessionsService, "createSession">;
  readonly background: Pick<BackgroundSessions, "summary" | "runTurn" | "answer" | "stopTurn" | "makePrivate" | "invite">;
}

/** Maximum number of files of a turn. */
const ATTACHMENTS = 5;
const EXTERNAL = "I do not work for people of other companies.";
const STAYING_OUT = "I stay out while people talk to each other here. Mention me in a message that is for me.";
const STRANGER =
  "I can only work for members of this tenant. Ask one of its administrators to add you, with the email address that you use here.";

/** Sessions that people hold in the threads of a service: starts them, passes on messages and answers, and shows what the agent does. */
export class Conversations {
  readonly #options: ConversationsOptions;
  readonly #inbox: MessageInbox;
  readonly #notices = new SerialQueue();
  /** Ends the wait for the owners of sessions. */
  readonly #closing = new AbortController();

  constructor(options: ConversationsOptions) {
    this.#options = options;
    const { store, logger, now } = options;
    this.#inbox = new MessageInbox({
      store,
      handle: (message) => this.#pass(message),
      onFailure: async ({ thread, author }, error) => this.#reportError(thread, author, error),
      logger,
      now,
    });
  }

  /** Returns whether a turn with this ID was started from a thread of the service. */
  static isFromThread(name: string, clientTurnId: string | undefined): boolean {
    return clientTurnId?.startsWith(`${name}-`) ?? false;
  }

  /** Continues with everything that an earlier process has left. */
  async open(): Promise<void> {
    await this.#inbox.open();
    await this.#options.followers.open();
  }

  /** See `MessageInbox`. */
  has(thread: string): Promise<boolean> {
    return this.#inbox.has(thread);
  }

  /** See `MessageInbox`. */
  receive(messages: readonly IncomingMessage[]): Promise<void> {
    return this.#inbox.receive(messages);
  }

  /**
   * Answers a question or permission request with one of its choices.
   *
   * @param index number of the choice
   */
  choose(thread: string, personId: string, requestId: string, index: number): Promise<void> {
    return this.#act(thread, personId, async (conversation, member) => {
      const session = await this.#find(conversation, member);
      const request = session.requests.find((open) => open.requestId === requestId);
      const answer = request === undefined ? undefined : requestPost(request).choices[index]?.answer;
      if (answer === undefined) throw new GatewayError("QUESTION_NOT_FOUND", "This has been answered already, or the turn has ended.");
      await this.#admit(conversation, session, member);
      await this.#answer(conversation, member, { requestId, ...answer });
    });
  }

  /** Stops a turn of the thread's session. Does nothing if it has ended. */
  stop(thread: string, personId: string, turnId: string): Promise<void> {
    const { tenantId, background } = this.#options;
    return this.#act(thread, personId, async (conversation, member) => {
      const { sessionId } = conversation;
      requirePermission(member, "session:write");
      await this.#admit(conversation, await this.#find(conversation, member), member);
      await background.stopTurn({ tenantId, sessionId, turnId, userId: member.userId }, this.#closing.signal);
    });
  }

  /** Makes the session of a thread private if the thread is no longer known to be public. */
  async checkPrivacy(thread: string): Promise<void> {
    const { store } = this.#options;
    const conversation = await store.ofThread(thread);
    if (conversation === null || !(await store.isPublic(conversation.sessionId))) return;
    if (!(await this.#isPublic(thread))) await this.#makePrivate(conversation);
  }

  /** Makes the sessions of a place private that is no longer public. @param prefix of the IDs of its threads */
  async restrict(prefix: string): Promise<void> {
    for (const conversation of await this.#options.store.publicWithPrefix(prefix)) await this.#makePrivate(conversation);
  }

  /** Shows in threads what has happened in their sessions. Never rejects. */
  async refresh(): Promise<void> {
    const { followers, logger } = this.#options;
    await followers.refresh().catch((error: unknown) => logger.warn({ error }, "reading the conversations failed"));
  }

  /** Stops handling messages. Those that are not handled yet stay stored. */
  async close(): Promise<void> {
    this.#closing.abort();
    await Promise.all([this.#inbox.close(), this.#options.followers.close()]);
  }

  #isPublic(thread: string): Promise<boolean> {
    const { channel, logger } = this.#options;
    return isKnownPublic(() => channel.isPublic(thread), logger, this.#closing.signal);
  }

  async #makePrivate({ sessionId }: Conversation): Promise<void> {
    const { tenantId, background } = this.#options;
    await background.makePrivate({ tenantId, sessionId }, this.#closing.signal).catch(nullIfDeleted);
  }

  /** Does what a person has clicked on, or explains why not. Never rejects. */
  async #act(thread: string, personId: string, action: (conversation: Conversation, member: Member) => Promise<void>): Promise<void> {
    const { store, channel, participants } = this.#options;
    try {
      const conversation = await store.ofThread(thread);
      if (conversation === null) throw new GatewayError("SESSION_NOT_FOUND", "The session of this thread has been deleted.");
      await this.checkPrivacy(thread);
      const person = await channel.person(personId);
      const member = await participants.memberFor(person);
      if (member === null) this.#notify(thread, personId, rejectionText(person));
      else await action(conversation, member);
    } catch (error) {
      this.#reportError(thread, personId, error);
    }
  }

  /** Passes a message to the session of its thread, as the answer to an open question or as a turn. */
  async #pass(message: IncomingMessage): Promise<void> {
    const { store, channel, participants, followers } = this.#options;
    const { thread, author, starts, markup } = message;
    const known = await store.ofThread(thread);
    if (known === null && !starts) return;
    await this.checkPrivacy(thread);
    const person = await channel.person(author);
    const member = await participants.memberFor(person);
    if (member === null) {
      // People who may only talk to each other are left alone.
      if (markup === undefined) this.#notify(thread, author, rejectionText(person));
      return;
    }
    const conversation = known ?? (await this.#begin(message, member));
    const session = await this.#find(conversation, member);
    const history = await channel.threadHistory(message, session.lastSeq === 0);
    const { addressee = "agent", after } = history;
    const question = session.requests.find((request) => !message.isNoAnswer && typedAnswer(request, message.text) !== null);
    const answer = question === undefined ? null : typedAnswer(question, message.text);
    const isForAgent = addressee === "agent" || (addressee === "asker" && answer !== null);
    if (isForAgent || !participants.standsIn(member)) await this.#admit(conversation, session, member);
    if (addressee === "unclear") return this.#notify(thread, author, STAYING_OUT);
    if (addressee === "others") return;
    if (question !== undefined && answer !== null) {
      // Recorded first: after a crash the question is closed, and its answer must not become a turn.
      await store.handled(message.id);
      await this.#answer(conversation, member, { requestId: question.requestId, ...answer });
    } else if (addressee === "agent") await this.#runTurn(conversation, member, message, history);
    followers.follow(conversation);
    await this.receive(after);
  }

  async #begin({ thread, id, sessionName, isDirect }: IncomingMessage, member: Member): Promise<Conversation> {
    const { name, agentOf, projectId, sessions, store, logger } = this.#options;
    requirePermission(member, "session:create");
    const kind = isDirect ? "direct" : (await this.#isPublic(thread)) ? "public" : "private";
    const message = {
      type: "create_session",
      agentType: await agentOf(),
      name: sessionName?.slice(0, SCALARS.SessionName.maxLength) ?? DEFAULT_NAME,
      visibility: kind === "public" ? "tenant" : "private",
      metadata: { [name]: { thread } },
      ...(projectId === undefined ? {} : { projectId }),
    } as const;
    const call = Call.forMember<SessionRuntime, Subscriber>({ membership: member, session: null, correlationId: id, logger: () => logger });
    const { session } = await sessions.createSession(message, call, undefined, (record) => [store.begin(thread, record.id, kind)]);
    return { thread, sessionId: session.id, shownSeq: 0 };
  }

  /** @throws GatewayError SESSION_NOT_FOUND if the thread is a direct message that is not for the member, or would not show the answers */
  async #find({ sessionId }: Conversation, { userId }: Member): Promise<SessionSummary> {
    const { tenantId, background, participants, store } = this.#options;
    const session = await background.summary({ tenantId, sessionId }, this.#closing.signal);
    const recipient = await store.recipientOf(sessionId);
    if (recipient === null || (isReader(session.readers, userId) && (await participants.mayShowTo(recipient)))) return session;
    throw new GatewayError("SESSION_NOT_FOUND", "You have no access to the session of this thread. Start a new thread.");
  }

  /** Gives a member who takes part in a thread access to its session. Call `#find` first. */
  async #admit({ sessionId }: Conversation, { readers }: SessionSummary, { userId }: Member): Promise<void> {
    const { tenantId, background } = this.#options;
    if (!isReader(readers, userId)) await background.invite({ tenantId, sessionId, userId }, this.#closing.signal);
  }

  /** The message comes first, so that a new session is named after it. */
  async #runTurn({ sessionId }: Conversation, member: Member, message: IncomingMessage, history: ThreadHistory): Promise<void> {
    const { name, tenantId, background } = this.#options;
    requirePermission(member, "session:write");
    const clientTurnId = `${name}-${hash("sha256", message.id, "base64url")}`;
    const { attachments, note } = await this.#attachments([...(message.files ?? []), ...(history.files ?? [])]);
    const { maxLength } = SCALARS.Prompt;
    const context = excerpt(`${history.before === "" ? "" : "\n\n"}${history.before}${note}`, maxLength / 4);
    const text = excerpt(message.text, maxLength - codePointCount(context)) + context;
    const turn = { type: "run_turn", sessionId, text, clientTurnId, whenBusy: "queue" } as const;
    const request = { tenantId, sessionId, userId: member.userId, correlationId: message.id };
    await background.runTurn({ ...request, message: attachments.length === 0 ? turn : { ...turn, attachments } }, this.#closing.signal);
  }

  /** Reads the files of a message. Returns a note about those that cannot be read. */
  async #attachments(files: readonly IncomingFile[]): Promise<{ attachments: InlineAttachment[]; note: string }> {
    const { channel, logger } = this.#options;
    const attachments: InlineAttachment[] = [];
    let note = "";
    for (const file of files.slice(0, ATTACHMENTS)) {
      try {
        const { name, mimeType, content } = await channel.read(file);
        attachments.push({ name: name.slice(0, 255), mimeType: mimeType.slice(0, 127), data: content.toString("base64") });
      } catch (error) {
        logger.warn({ error }, "reading an attached file failed");
        note += `\n\n(The attached file ${file.name} could not be read.)`;
      }
    }
    const others = files.slice(ATTACHMENTS).map(({ name }) => name);
    if (others.length > 0) note += `\n\n(Only ${ATTACHMENTS} files are attached. These are left out: ${others.join(", ")}.)`;
    return { attachments, note };
  }

  async #answer(
    { sessionId }: Conversation,
    member: Member,
    answer: {
      readonly requestId: string;
      readonly optionId?: string;
      readonly answers?: Readonly<Record<string, unknown>>;
      readonly dismissed: boolean;
    },
  ): Promise<void> {
    requirePermission(member, "session:write");
    const { tenantId, background } = this.#options;
    const message = { type: "answer_question", sessionId, ...answer } as const;
    await background.answer({ tenantId, sessionId, userId: member.userId, correlationId: answer.requestId, message });
  }

  #reportError(thread: string, personId: string, error: unknown): void {
    this.#notify(thread, personId, toGatewayError(error, () => this.#options.logger).message);
  }

  /** Explains to a person why their message or click has no effect. The thread does not wait for it. */
  #notify(thread: string, personId: string, text: string): void {
    const { channel, store, logger } = this.#options;
    const { signal } = this.#closing;
    void this.#notices.run(thread, async () => {
      try {
        signal.throwIfAborted();
        await channel.notify(thread, personId, text, (await store.ofThread(thread)) !== null);
      } catch (error) {
        if (!signal.aborted) logger.warn({ error }, "sending an error to a thread failed");
      }
    });
  }
}

function rejectionText({ isExternal }: Person): string {
  return isExternal === true ? EXTERNAL : STRANGER;
}
