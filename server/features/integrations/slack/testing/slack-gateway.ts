import { expect } from "vitest";
import type { Session } from "../../../../../generated/gateway/types.ts";
import { useGateway } from "../../../../test/fixtures/shared-gateway.ts";
import type { TestGateway, TestGatewayOptions } from "../../../../test/fixtures/test-gateway.ts";
import { type MockMessage, MockSlack, shownText } from "./mock-slack.ts";

export const ADA = "acme~ada";
const CONNECTION = { token: "xoxb-1", appToken: "xapp-1", agentType: "echo" };

/** Starts a gateway with a tenant that has Ada as its owner and is connected to a mock of Slack. */
export async function startWithSlack(
  body: object = {},
  options: TestGatewayOptions = {},
): Promise<{ gateway: TestGateway; slack: MockSlack }> {
  const slack = await MockSlack.start();
  slack.addPerson("UADA", "Ada@example.com");
  slack.addPerson("UEVE", "eve@elsewhere.example");
  const gateway = await useGateway({ withTokens: true, config: { integrationNetworks: ["127.0.0.1"] }, ...options });
  const response = await connectSlack(gateway, slack, body);
  expect(response.status, await response.clone().text()).toBe(200);
  return { gateway, slack };
}

export function connectSlack(gateway: TestGateway, slack: MockSlack, body: object = {}, token = ADA): Promise<Response> {
  return gateway.request("PUT", "/api/v1/integrations/slack", { token, body: { ...CONNECTION, url: slack.url, ...body } });
}

export async function sessionsOf(gateway: TestGateway, token = ADA): Promise<Session[]> {
  return ((await (await gateway.request("GET", "/api/v1/sessions", { token })).json()) as { items: Session[] }).items;
}

/** Resolves with the answers in a thread once one of them contains a text. */
export function answered(slack: MockSlack, thread: MockMessage, text: string): Promise<MockMessage[]> {
  return slack.changes.until(() => {
    const answers = slack.answersIn(thread);
    return answers.some((answer) => shownText(answer).includes(text)) ? answers : null;
  });
}
