import { expect, onTestFinished, test, vi } from "vitest";
import { ScriptedGateway } from "../../../testing/scripted-gateway.ts";
import { nextState, testClient } from "../testing/test-client.ts";

test("a token that comes after its time limit connects at once, as after a person has signed in", async () => {
  const gateway = await ScriptedGateway.start();
  const token = Promise.withResolvers<string>();
  const reconnect = { minDelayMs: 600_000, maxDelayMs: 600_000 };
  const client = testClient(gateway.url, { token: () => token.promise, handshakeTimeoutMs: 300, reconnect });
  void client.connect();
  expect((await nextState(client, "waiting")).error?.message).toContain("token function");
  const connecting = nextState(client, "connecting");
  token.resolve("late");
  expect((await connecting).previous).toBe("waiting");
});

test("a client that nobody listens to warns of its first failure, and of an outage beyond its time limit", async () => {
  const warned = Promise.withResolvers<string>();
  const warn = vi.spyOn(console, "warn").mockReturnValueOnce().mockImplementation(warned.resolve);
  onTestFinished(() => warn.mockRestore());
  const gateway = await ScriptedGateway.start();
  void testClient(gateway.url, { token: () => Promise.reject(new Error("The issuer is away.")), requestTimeoutMs: 20 }).connect();
  expect(await warned.promise).toMatch(/no connection for 20 ms.*The issuer is away/);
  expect(warn.mock.calls[0]?.[0]).toMatch(/has not responded yet.*The issuer is away/);
});
