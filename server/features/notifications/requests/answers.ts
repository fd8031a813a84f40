import type { RequestAnswer } from "../../../agents/runtime/turn-outcome.ts";
import { requirePermission } from "../../../core/request/authorize.ts";
import { GatewayError } from "../../../core/request/gateway-error.ts";
import type { MemberDirectory } from "../../../identity/people/members/member-directory.ts";
import type { BackgroundSessions } from "../../../sessions/api/background/background-sessions.ts";
import type { SessionDirectory } from "../../../sessions/directory/session-directory.ts";
import type { RequestPost } from "../../integrations/conversations/post.ts";
import { typedAnswer } from "../../integrations/conversations/request-post.ts";
import type { InboxStore } from "../inbox/inbox-store.ts";
import type { AnswerLinks } from "./answer-links.ts";
import { findOfferedChoice, findRequest, type OpenRequest } from "./open-request.ts";

export interface AnswersOptions {
  readonly links: Pick<AnswerLinks, "read">;
  readonly inbox: Pick<InboxStore, "find">;
  readonly directory: Pick<SessionDirectory, "hasTenant">;
  readonly members: Pick<MemberDirectory, "read" | "membership">;
  readonly sessions: Pick<BackgroundSessions, "summary" | "answer">;
}

/** An answer as a form has it: one of the choices, or a text. */
export interface FormAnswer {
  readonly choice: string | null;
  readonly text: string | null;
}

/** Request that a link is about. */
export interface LinkedRequest {
  readonly sessionId: string;
  readonly sessionName: string;
  /** Null if nothing is left to answer. */
  readonly post: RequestPost | null;
}

/** Client of an answer. */
interface Client {
  readonly address: string;
  readonly requestId: string;
}

/** Answers requests of agents for people who have followed a link in an email, or used a button of a notification. */
export class RequestAnswers {
  readonly #options: AnswersOptions;

  constructor(options: AnswersOptions) {
    this.#options = options;
  }

  /** Returns what a link is about. @throws GatewayError NOT_FOUND if the link is invalid, has expired, or belongs to somebody who may not read the session any more */
  async show(token: string): Promise<LinkedRequest> {
    const { sessionId, sessionName, found } = await this.#open(token);
    return { sessionId, sessionName, post: found?.post ?? null };
  }

  /**
   * Answers the request of a link on behalf of the person that the link was sent to.
   *
   * @throws GatewayError NOT_FOUND as `show`, QUESTION_NOT_FOUND if nothing is left to answer, INVALID_MESSAGE for an answer that the link does
   *   not offer, FORBIDDEN if the person must not answer any more
   */
  async answer(token: string, form: FormAnswer, { address, requestId: correlationId }: Client): Promise<LinkedRequest> {
    const { member, sessionId, sessionName, found } = await this.#open(token);
    if (found === null)
      throw new GatewayError("QUESTION_NOT_FOUND", "This has been answered already, or the agent does not wait any more.");
    const answer = toRequestAnswer(found, form);
    if (answer === null) throw new GatewayError("INVALID_MESSAGE", "This answer can only be given on the page of the session.");
    requirePermission(member, "session:write");
    const { tenantId, userId } = member;
    const message = { type: "answer_question", sessionId, requestId: found.post.requestId, ...answer } as const;
    await this.#options.sessions.answer({ tenantId, sessionId, userId, address, correlationId, message });
    return { sessionId, sessionName, post: null };
  }

  async #open(token: string) {
    const { links, inbox, members, directory, sessions } = this.#options;
    const target = await links.read(token);
    const item = target === null || !(await directory.hasTenant(target.tenantId)) ? null : await inbox.find(target.tenantId, target.itemId);
    const { sessionId, title: sessionName } = item?.entry ?? {};
    if (target === null || item === null || sessionId === undefined || sessionName === undefined) throw invalidLink();
    const { tenantId } = target;
    // Never let a person join by this.
    const row = await members.read(tenantId, item.userId);
    if (row === undefined || row.removed === 1) throw invalidLink();
    const member = await members.membership({ tenantId, userId: item.userId, email: "", expiresAt: null });
    if (!member.may("session:read")) throw invalidLink();
    const found = item.entry.closedAt === null ? await findRequest(sessions, tenantId, sessionId, item.key) : null;
    return { member, sessionId, sessionName, found };
  }
}

function toRequestAnswer({ post, request }: OpenRequest, { choice, text }: FormAnswer): RequestAnswer | null {
  if (choice !== null) return findOfferedChoice(post, choice)?.answer ?? null;
  return text === null || text.trim() === "" ? null : typedAnswer(request, text);
}

function invalidLink(): GatewayError {
  return new GatewayError("NOT_FOUND", "The link is not valid any more. Links in emails work for 24 hours.");
}
