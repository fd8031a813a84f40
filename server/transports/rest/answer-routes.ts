import type { FastifyInstance, FastifyReply, FastifyRequest } from "fastify";
import { CUSTOM_ROUTES } from "../../../generated/gateway/custom-routes.ts";
import { ERROR_CODES } from "../../../generated/gateway/error-codes.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import { ANSWER_POLICY, type AnswerPage, answerPage } from "../../features/notifications/requests/answer-page.ts";
import type { LinkedRequest, RequestAnswers } from "../../features/notifications/requests/answers.ts";
import type { ReverseProxies } from "../http/reverse-proxies.ts";

/** Maximum size of a form in bytes. */
const FORM_BYTES = 64 * 1024;

interface AnswerRoute {
  Params: { token: string };
  Querystring: { choice?: string };
}

/** Serves the links by which people answer an agent without signing in. The token in the link identifies them. */
export function addAnswerRoutes(app: FastifyInstance, answers: RequestAnswers, proxies: ReverseProxies): void {
  app.removeAllContentTypeParsers();
  app.addContentTypeParser("application/x-www-form-urlencoded", { parseAs: "string", bodyLimit: FORM_BYTES }, (_request, body, done) =>
    done(null, new URLSearchParams(body as string)),
  );
  const sessionUrl = (request: FastifyRequest, { sessionId }: LinkedRequest) => `${proxies.rootFor(request.raw)}s/${sessionId}`;

  app.get<AnswerRoute>(CUSTOM_ROUTES.answerLinks.show.path, async (request, reply) => {
    const { choice } = request.query;
    const shown = await attempt(reply, () => answers.show(request.params.token));
    if (shown === null) return reply;
    const { sessionName, post } = shown;
    const url = sessionUrl(request, shown);
    const chosen = typeof choice === "string" ? choice : null;
    return send(
      reply,
      post === null ? { state: "closed", sessionName, sessionUrl: url } : { state: "open", sessionName, post, chosen, sessionUrl: url },
    );
  });

  app.post<AnswerRoute>(CUSTOM_ROUTES.answerLinks.answer.path, async (request, reply) => {
    const form = request.body instanceof URLSearchParams ? request.body : new URLSearchParams();
    const given = { choice: form.get("choice"), text: form.get("text") };
    const client = { address: proxies.callerOf(request.raw), requestId: request.id };
    const answered = await attempt(reply, () => answers.answer(request.params.token, given, client));
    if (answered === null) return reply;
    return send(reply, { state: "answered", sessionName: answered.sessionName, sessionUrl: sessionUrl(request, answered) });
  });
}

/** Runs an action. Shows the page of its error, and returns null, if the person can do something about it. */
async function attempt<T>(reply: FastifyReply, action: () => Promise<T>): Promise<T | null> {
  try {
    return await action();
  } catch (error) {
    if (!(error instanceof GatewayError)) throw error;
    send(reply.code(ERROR_CODES[error.code].status), { state: "failed", message: error.message });
    return null;
  }
}

function send(reply: FastifyReply, page: AnswerPage): FastifyReply {
  return reply
    .headers({
      "content-type": "text/html; charset=utf-8",
      "content-security-policy": ANSWER_POLICY,
      "x-content-type-options": "nosniff",
      // Keeps the token out of the referrer. With `no-referrer`, the form would send the origin `null`.
      "referrer-policy": "strict-origin",
      "cache-control": "no-store",
    })
    .send(answerPage(page));
}
