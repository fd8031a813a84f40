import { expect, test } from "vitest";
import { GatewayError } from "../../../../core/request/gateway-error.ts";
import { stub } from "../../../../core/request/testing/access-checks.ts";
import { Installation } from "./installation.ts";

const MINUTE = 60_000;
/** GitHub's time, which is far from the gateway's. */
const ISSUED = Date.UTC(2030, 0, 1);

test.each([
  [60 * MINUTE, 50 * MINUTE],
  [10 * MINUTE, 5 * MINUTE],
])("a token that lasts %i ms is renewed after %i ms, and serves to its end during an outage", async (lifetime, renewal) => {
  const github = { issued: 0, isDown: false };
  const ask = async () => {
    if (github.isDown) throw new GatewayError("INTEGRATION_UNAVAILABLE", "GitHub is down.");
    const data = { token: `token ${++github.issued}`, expires_at: new Date(ISSUED + lifetime).toISOString() };
    return { data, headers: { date: new Date(ISSUED).toUTCString() } };
  };
  let now = 0;
  const installation = new Installation(stub({}), stub({ ask }), stub({ apiUrl: "http://127.0.0.1", networks: [], now: () => now }));
  const tokenAt = (time: number) => {
    now = time;
    return installation.token().catch((error: Error) => error.message);
  };
  expect([await tokenAt(0), await tokenAt(renewal - 1), await tokenAt(renewal)]).toEqual(["token 1", "token 1", "token 2"]);
  github.isDown = true;
  expect([await tokenAt(renewal + lifetime - 1), await tokenAt(renewal + lifetime)]).toEqual(["token 2", "GitHub is down."]);
});
