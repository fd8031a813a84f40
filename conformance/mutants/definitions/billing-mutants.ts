import type { Mutant } from "../mutant.ts";
import { JSON_TYPE, onAnswer, onRequest, onServerFrame, replacedInBody, withoutField } from "../tamper.ts";

const ACCEPTED = { status: 202, headers: JSON_TYPE, body: { turnId: "e4a1f6b2-8c3d-4e5f-9a0b-1c2d3e4f5a6b" } };

/** Servers that violate the requirements for credits and budgets. */
export const BILLING_MUTANTS: readonly Mutant[] = [
  onServerFrame(
    { name: "turn-without-credits", rule: "WS-TURN-12", about: "Acknowledges a turn that the balance does not cover." },
    (frame) => (frame["code"] === "INSUFFICIENT_CREDITS" ? { type: "ack", ref: frame["ref"] ?? null, messageType: "run_turn" } : frame),
  ),
  onAnswer(
    { name: "turns-beyond-the-balance", rule: "REST-BILLING-1", about: "Accepts turns that the balance does not cover." },
    ({ method }, answer) =>
      method === "POST" && answer.status === 402 && errorCode(answer.body) === "INSUFFICIENT_CREDITS" ? ACCEPTED : answer,
  ),
  onAnswer(
    { name: "turns-beyond-the-budget", rule: "REST-BILLING-2", about: "Accepts turns that exceed a hard limit of the budget." },
    ({ method }, answer) =>
      method === "POST" && answer.status === 402 && errorCode(answer.body) === "BUDGET_EXCEEDED" ? ACCEPTED : answer,
  ),
  onAnswer({ name: "budget-seems-complete", rule: "REST-BILLING-3", about: "Names no uncovered agents." }, (_request, answer) =>
    withoutField(answer, "uncoveredAgents"),
  ),
  onRequest({ name: "prices-erased", rule: "REST-BILLING-4", about: "Removes the prices if a request omits them." }, (request) =>
    request.path.endsWith("/budget") && !request.body.includes('"prices"') ? replacedInBody(request, /^\{(?=")/, '{"prices":{},') : request,
  ),
  onRequest({ name: "uncovered-agent-runs", rule: "REST-BILLING-5", about: "Ignores `rejectUncovered`." }, (request) =>
    replacedInBody(request, '"rejectUncovered":true', '"rejectUncovered":false'),
  ),
];

function errorCode(body: unknown): unknown {
  return (body as { code?: unknown } | null)?.code;
}
