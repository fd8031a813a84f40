import Fastify from "fastify";
import { expect, onTestFinished, test } from "vitest";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import type { RateLimitConfig } from "../../core/config/environment.ts";
import { hashOfToken } from "../../core/security/tokens.ts";
import { ALONE } from "../../core/util/gateways.ts";
import { RequestLimits } from "./request-limits.ts";
import { addScimRoutes, type ScimRoutesOptions } from "./scim-routes.ts";

test("a SCIM token has its own limit, whatever those for REST are, and learns how long to wait", async () => {
  let now = 0;
  const rest = { readLimit: 1, writeLimit: 1, expensiveLimit: 1 } as RateLimitConfig;
  const limits = new RequestLimits(rest, { of: () => ({ read: 1, write: 1, expensive: 1 }) }, () => now, ALONE);
  const app = Fastify();
  onTestFinished(() => app.close());
  const proxies = { callerOf: () => "10.0.0.1", urlFor: () => "" };
  addScimRoutes(app, { limits, proxies, scim: { directories: { authenticate: async () => ({}) } } } as unknown as ScimRoutesOptions);
  const send = (token: string) => app.inject({ url: "/scim/v2/main.acme/Schemas", headers: { authorization: `Bearer ${token}` } });
  for (let count = 1; count < LIMITS.scimRequestsPerMinute; count++) await limits.countScim(hashOfToken("busy"));
  now = 15_000;
  const [last, beyond, other] = [await send("busy"), await send("busy"), await send("other")];
  expect([last.statusCode, beyond.statusCode, other.statusCode]).toEqual([200, 429, 200]);
  expect([beyond.headers["retry-after"], beyond.json().status]).toEqual(["45", "429"]);
  now += 45_000;
  expect((await send("busy")).statusCode).toBe(200);
});
