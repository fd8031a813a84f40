import type { JobPage, ProblemDetails, TurnRequest, TurnResult } from "../../../../generated/gateway/types.ts";
import type { ScriptedTurn } from "../../../agents/testing/scripted-agents.ts";
import type { TestGateway } from "../../../test/fixtures/test-gateway.ts";

export const token = "acme~ada";
export const COUNT = { type: "object", properties: { count: { type: "integer" } }, required: ["count"] };
export const PERMISSION = { title: "Count", options: [{ optionId: "yes", name: "Yes", kind: "allow_once" as const }] };
/** Makes a request return as soon as its turn is accepted. */
export const AT_ONCE = { prefer: "wait=0" };

/** Sends `POST /api/v1/turns`. Returns its result or problem. */
export async function run(gateway: Pick<TestGateway, "request">, body: TurnRequest, headers: Record<string, string> = {}, caller = token) {
  const response = await gateway.request("POST", "/api/v1/turns", { token: caller, body, headers });
  return { httpStatus: response.status, ...((await response.json()) as Omit<ProblemDetails, "status"> & TurnResult) };
}

/** Ends a turn with a text, which costs 10 input tokens, 1 output token and 0.25 USD. */
export function answer({ output, complete }: ScriptedTurn, text: string): void {
  output.text(text);
  output.emit({ type: "usage.updated", inputTokens: 10, outputTokens: 1, cost: { amount: "0.25", currency: "USD" } });
  complete();
}

/** Lists the jobs of calls. */
export async function callJobs(gateway: Pick<TestGateway, "request">): Promise<JobPage["items"]> {
  return ((await (await gateway.request("GET", "/api/v1/jobs?type=turn.call", { token })).json()) as JobPage).items;
}
