import { expect, test } from "vitest";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import { testVerifier } from "../../identity/people/auth/testing/test-verifier.ts";
import { startTestGateway } from "../../test/fixtures/test-gateway.ts";
import { TestIssuer } from "../../test/fixtures/test-issuer.ts";

/** A gateway behind a proxy on this machine, and a function that asks it as a client with this address. */
async function start(trustedProxies: string[]) {
  const verifier = await testVerifier((await TestIssuer.start()).url);
  const log: { address?: string; level: string }[] = [];
  const gateway = await startTestGateway({
    withTokens: true,
    config: { trustedProxies },
    verifier: {
      verify(token, address) {
        if (token === "broken") throw new Error("A fault.");
        return verifier.verify(token, address);
      },
    },
    logLevel: "error",
    logTo: (line) => log.push(JSON.parse(line)),
  });
  const ask = async (address: string, token = "wrong") =>
    (await gateway.request("GET", "/api/v1/sessions", { token, headers: { "x-forwarded-for": address } })).status;
  return { ask, log };
}

const attempts = Array.from({ length: LIMITS.authenticationAttempts }, (_, index) => `203.0.113.${index + 1}`);

test("a client behind a trusted proxy that guesses tokens is limited, and no other one is", async () => {
  const { ask } = await start(["127.0.0.1"]);
  for (const _ of attempts) expect(await ask("203.0.113.1")).toBe(401);
  expect(await ask("203.0.113.1")).toBe(429);
  expect(await ask("203.0.113.2")).toBe(401);
});

test("a client that is no trusted proxy is limited, whatever addresses it names", async () => {
  const { ask } = await start(["192.0.2.1"]);
  for (const address of attempts) expect(await ask(address)).toBe(401);
  expect(await ask("203.0.113.99")).toBe(429);
});

test.each([
  ["names the client that a trusted proxy forwards", "127.0.0.1", "203.0.113.1"],
  ["does not believe anybody else", "192.0.2.1", "127.0.0.1"],
])("the log of a failed request %s", async (_name, trusted, address) => {
  const { ask, log } = await start([trusted]);
  expect(await ask("203.0.113.1", "broken")).toBe(500);
  expect(log).toMatchObject([{ level: "error", address }]);
});
