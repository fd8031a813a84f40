import { setTimeout as delay } from "node:timers/promises";
import type { Check } from "../../runner/check.ts";
import { verify, verifyEqual, verifyMatch } from "../../runner/connection.ts";

/** Tolerance for delays on a busy machine. */
const SLACK_MS = 2000;

/** Checks of the authentication timeout and the limit of attempts. */
export const AUTHENTICATION_CHECKS: readonly Check[] = [
  {
    id: "gateway/authentication/timeout",
    covers: ["WS-AUTH-6"],
    about: "A connection can authenticate until the timeout, and is closed then.",
    needs: {},
    waits: true,
    async run(context) {
      const timeout = context.limit("authenticateTimeout");
      const began = performance.now();
      const [late, prompt] = await Promise.all([1, 2].map(() => context.open({ path: "/ws", as: null }, "WS-AUTH-6")));
      if (late === undefined || prompt === undefined) return;
      await delay(timeout - SLACK_MS);
      const token = await context.servers.token("owner", "gateway");
      verifyMatch({ type: "authenticated" }, await prompt.ask({ type: "authenticate", token }, "WS-AUTH-6"), "WS-AUTH-6");
      await late.until({ type: "error", code: "AUTH_TIMEOUT" }, "WS-AUTH-6");
      const lasted = performance.now() - began;
      verify(lasted >= timeout - SLACK_MS / 2, "WS-AUTH-6", "The connection was closed before the timeout.", Math.round(lasted));
      verifyEqual((await late.closed("WS-AUTH-6")).code, 4401, "WS-AUTH-6", "Wrong close code.");
      await delay(SLACK_MS);
      verifyMatch({ type: "pong" }, await prompt.ask({ type: "ping" }, "WS-AUTH-6"), "WS-AUTH-6");
    },
  },
  {
    id: "gateway/authentication/attempts",
    covers: ["WS-AUTH-8"],
    about: "Only failed attempts count, and the address can authenticate again after the window.",
    needs: {},
    waits: true,
    async run(context) {
      const max = context.limit("authenticationAttempts");
      const token = await context.servers.token("owner", "gateway");
      const connection = await context.open({ path: "/ws", as: null }, "WS-AUTH-8");
      for (let attempt = 0; attempt <= max; attempt += 1) {
        verifyMatch({ type: "authenticated" }, await connection.ask({ type: "authenticate", token }, "WS-AUTH-8"), "WS-AUTH-8");
      }
      const guesser = await context.open({ path: "/ws", as: null }, "WS-AUTH-8");
      for (let attempt = 0; attempt < max; attempt += 1) {
        const answer = await guesser.ask({ type: "authenticate", token: `guess-${attempt}` }, "WS-AUTH-8");
        verifyMatch({ type: "error", code: "AUTH_FAILED" }, answer, "WS-AUTH-8");
      }
      const rejection = await guesser.ask({ type: "authenticate", token: "guess" }, "WS-AUTH-8");
      const retryAfterMs = { $min: 1, $max: context.limit("authenticationWindow") };
      verifyMatch({ type: "error", code: "AUTH_RATE_LIMITED", retryAfterMs }, rejection, "WS-AUTH-8");
      await delay(Number(rejection["retryAfterMs"]));
      await context.connect();
    },
  },
];
