import { expect, onTestFinished, test, vi } from "vitest";
import { ConnectionLostError } from "../shared/errors.ts";
import { RestClient } from "./rest-client.ts";

const IDS = { sessionId: "s", landingId: "l" };
const LOST = null;

const problem = (status: number, code: string, retryAfterMs?: number) =>
  Response.json({ status, code, detail: "No.", retryAfterMs }, { status, headers: { "content-type": "application/problem+json" } });

/** Returns a client that gets one response after the other, and then the last one again. Text is a state. */
function scripted(...script: (string | object | typeof LOST)[]) {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const times: number[] = [];
  const start = Date.now();
  const fetch = async () => {
    const next = script[Math.min(times.push(Date.now() - start), script.length) - 1];
    if (next === LOST) throw new TypeError("fetch failed");
    return next instanceof Response ? next : Response.json(typeof next === "string" ? { state: next } : next);
  };
  return { times, landings: new RestClient({ url: "http://127.0.0.1", fetch, onRetry() {} }).landings };
}

async function outcomeOf(wait: Promise<{ body: { state: string } }>): Promise<unknown> {
  let outcome: unknown;
  wait.then(
    ({ body }) => (outcome = body.state),
    (error) => (outcome = error),
  );
  while (outcome === undefined) await vi.advanceTimersByTimeAsync(100);
  return outcome;
}

test("a wait passes known and unknown states, and returns for a person unless it is until the final state", async () => {
  const { landings } = scripted("waiting", "future", "held", { state: "working", needsPerson: true }, "held", "stopped");
  const seen: string[] = [];
  expect(await outcomeOf(landings.wait(IDS, { onUpdate: ({ state }) => seen.push(state) }))).toBe("held");
  expect(seen).toEqual(["waiting", "future"]);
  expect(await outcomeOf(landings.wait(IDS))).toBe("working");
  expect(await outcomeOf(landings.wait(IDS, { untilFinal: true }))).toBe("stopped");
});

test("reads slow down to one a second, and the signal ends them", async () => {
  const { landings, times } = scripted("testing");
  const stop = new AbortController();
  setTimeout(() => stop.abort("stopped"), 60_000);
  expect(await outcomeOf(landings.wait(IDS, { signal: stop.signal }))).toBe("stopped");
  const pauses = times.slice(1).map((time, index) => time - (times[index] ?? 0));
  expect([Math.min(...pauses), Math.max(...pauses), pauses.at(-1)]).toEqual([100, 1000, 1000]);
});

test("a wait outlasts lost connections, a restart, and a rate limit beyond its patience", async () => {
  const limited = problem(429, "RATE_LIMITED", 300_000);
  const { landings, times } = scripted("testing", ...Array(20).fill(LOST), problem(503, "SHUTTING_DOWN"), limited, "landed");
  expect(await outcomeOf(landings.wait(IDS))).toBe("landed");
  expect((times.at(-1) ?? 0) - (times.at(-2) ?? 0)).toBe(300_000);
});

test.each([
  ["after its patience", ["testing", LOST], 110_000, 130_000],
  ["like a read if the gateway has never responded", [LOST], 0, 5000],
])("a wait fails %s", async (_, script, min, max) => {
  const { landings, times } = scripted(...script);
  expect(await outcomeOf(landings.wait(IDS))).toBeInstanceOf(ConnectionLostError);
  expect(times.at(-1)).toSatisfy((time: number) => time > min && time < max);
});

test("a rejection ends a wait", async () => {
  const { landings } = scripted("testing", problem(404, "SESSION_NOT_FOUND"));
  expect(await outcomeOf(landings.wait(IDS))).toMatchObject({ code: "SESSION_NOT_FOUND" });
});
