import { expect, test, vi } from "vitest";
import { CLOSE_CODES } from "../../../generated/gateway/close-codes.ts";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import { TestClient } from "../../test/fixtures/test-client.ts";
import { startTestGateway } from "../../test/fixtures/test-gateway.ts";

test("who does not authenticate in time is told so and disconnected, and who does is not", async () => {
  vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout"] });
  const gateway = await startTestGateway({ withTokens: true });
  const [late, prompt] = [TestClient.open(gateway.url), TestClient.open(gateway.url)];
  await Promise.all([late.next("connected"), prompt.next("connected")]);
  await prompt.request({ type: "authenticate", token: "acme~ada" }, "authenticated");
  vi.advanceTimersByTime(LIMITS.authenticateTimeout - 1);
  expect(late.heard.some(({ type }) => type === "error")).toBe(false);
  vi.advanceTimersByTime(1);
  expect((await late.next("error")).code).toBe("AUTH_TIMEOUT");
  expect((await late.closed).code).toBe(CLOSE_CODES.NOT_AUTHENTICATED);
  expect(await prompt.ask({ type: "ping" })).toMatchObject({ type: "pong" });
});
