import { expect, test, vi } from "vitest";
import { ScriptedHttpGateway } from "../../../testing/scripted-http-gateway.ts";
import { rejection, stopClock } from "../testing/test-client.ts";
import { RestClient } from "./rest-client.ts";

const body = { text: "Count" };
const RUNNING = { status: "running", sessionId: "s" };

test("a turn is awaited in several requests with one key, beyond the time limit and the retries of one request", async () => {
  const gateway = await ScriptedHttpGateway.start();
  const rest = new RestClient({ url: gateway.url, requestTimeoutMs: 900, probeAfterMs: 300, maxRetries: 1, retry: { minDelayMs: 1 } });
  const clock = stopClock();
  const next = () => clock.advanceUntil(gateway.next());
  const result = rest.turns.run({ body });
  const first = await gateway.next();
  expect(first.headers["prefer"]).toBe("wait=0");
  first.answer(202, RUNNING);
  const second = await gateway.next();
  clock.advance(1000);
  second.answer(202, RUNNING);
  (await next()).drop();
  (await next()).answer(202, RUNNING, { "idempotency-replayed": "true" });
  (await next()).refuse("SHUTTING_DOWN");
  const last = await next();
  last.answer(200, { output: 3 }, { "idempotency-replayed": "true" });
  expect(await result).toMatchObject({ body: { output: 3 }, isReplayed: false });
  expect(last.headers).toMatchObject({ prefer: "wait=1", "idempotency-key": first.headers["idempotency-key"] });
});

test("a caller who sets the preference gets the 202, and an error has the turn", async () => {
  const gateway = await ScriptedHttpGateway.start();
  const rest = new RestClient({ url: gateway.url });
  const running = rest.turns.run({ body, prefer: "wait=0" });
  (await gateway.next()).answer(202, RUNNING);
  expect((await running).status).toBe(202);
  const failed = rejection(rest.turns.run({ body }));
  (await gateway.next()).answer(202, RUNNING);
  const request = await gateway.next();
  expect(request.headers["prefer"]).toBe("wait=20");
  request.refuse("TURN_TIMED_OUT", { turn: { text: "So far" } as never });
  expect(await failed).toMatchObject({
    code: "TURN_TIMED_OUT",
    sessionId: "s",
    idempotencyKey: request.headers["idempotency-key"],
    turn: { text: "So far" },
  });
});

test("a slow request reports its progress, outlasts a rate limit, and ends with its own 202", async () => {
  const gateway = await ScriptedHttpGateway.start();
  const clock = stopClock();
  const next = () => clock.advanceUntil(gateway.next());
  const steps: string[] = [];
  const rest = new RestClient({ url: gateway.url, maxRetries: 0, onProgress: ({ step }) => void steps.push(step) });
  const result = rest.sessions.rewind({ sessionId: "s", body: { turnId: "t" } });
  const first = await gateway.next();
  first.answer(202, { step: "Working" }, { "content-type": "application/vnd.diminuendo.progress+json" });
  (await next()).refuse("RATE_LIMITED");
  const last = await next();
  last.answer(202, { turnId: "t" });
  expect([(await result).body, steps]).toEqual([{ turnId: "t" }, ["Working"]]);
  expect(last.headers).toMatchObject({ prefer: "wait=2", "idempotency-key": first.headers["idempotency-key"] });
});

test("a slow request outlasts a restart before and after its first progress, beyond its retries", async () => {
  const gateway = await ScriptedHttpGateway.start();
  const clock = stopClock();
  const next = () => clock.advanceUntil(gateway.next());
  const rest = new RestClient({ url: gateway.url, maxRetries: 1, retry: { minDelayMs: 1 } });
  const result = rest.sessions.rewind({ sessionId: "s", body: { turnId: "t" } });
  (await gateway.next()).answer(502, {});
  (await next()).answer(502, {});
  (await next()).answer(202, { step: "Working" }, { "content-type": "application/vnd.diminuendo.progress+json" });
  (await next()).drop();
  (await next()).answer(502, {});
  (await next()).answer(202, { turnId: "t" });
  expect((await result).body).toEqual({ turnId: "t" });
});

test("a slow request that was never sent has only its retries", async () => {
  const fetch = vi.fn(() => Promise.reject(Object.assign(new Error("Refused."), { code: "ECONNREFUSED", syscall: "connect" })));
  const rest = new RestClient({ url: "http://gateway.example", fetch, maxRetries: 1, retry: { minDelayMs: 1 } });
  await expect(rest.sessions.rewind({ sessionId: "s", body: { turnId: "t" } })).rejects.toThrow("No connection was made");
  expect(fetch).toHaveBeenCalledTimes(2);
});

/** Returns a client whose requests have these outcomes, and then find no server. */
function scripted(...outcomes: (Response | Error)[]) {
  const refused = Object.assign(new Error("Refused."), { code: "ECONNREFUSED", syscall: "connect" });
  const fetch = vi.fn(async () => {
    const outcome = outcomes.shift() ?? refused;
    if (outcome instanceof Error) throw outcome;
    return outcome;
  });
  const rest = new RestClient({ url: "http://gateway.example", fetch, maxRetries: 1, patienceMs: 5000, retry: { minDelayMs: 1 } });
  return { fetch, run: () => rest.turns.run({ body, idempotencyKey: "k" }) };
}

test.each([
  ["a wrong address", [], false, undefined],
  ["a server that drops each request", [new Error("Reset."), new Error("Reset.")], false, undefined],
  ["a gateway that is killed before it responds", [new Error("Reset.")], true, undefined],
  ["a gateway that has accepted the turn", [Response.json(RUNNING, { status: 202 })], true, "s"],
])("a call waits only for a known gateway, and its error names the session and the key: %s", async (_, outcomes, waits, sessionId) => {
  const { fetch, run } = scripted(...outcomes);
  const error = await stopClock().advanceUntil(rejection(run()));
  const message = expect.stringContaining(sessionId ? "(session s, idempotency key k)" : "(idempotency key k)");
  expect(error).toMatchObject({ name: "ConnectionLostError", sessionId, idempotencyKey: "k", message });
  expect(fetch.mock.calls.length > 3).toBe(waits);
});

test("a call outlasts a restart that began after an earlier one", async () => {
  const { run } = scripted(Response.json({}), new Error("Reset."), new Error("Reset."), Response.json({ output: 3 }));
  await run();
  expect((await stopClock().advanceUntil(run())).body.output).toBe(3);
});
