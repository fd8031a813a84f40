import { randomUUID } from "node:crypto";
import { expect, test } from "vitest";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import { useGateway } from "../../test/fixtures/shared-gateway.ts";
import { OPERATIONS, refusal, urlWith } from "./testing/refusals.ts";

test("a required query parameter that is missing is 400 and named, and so is an unknown one", async () => {
  const gateway = await useGateway();
  for (const operation of OPERATIONS) {
    for (const { wireName, in: place, required } of operation.parameters) {
      if (place !== "query" || !required) continue;
      expect(await refusal(gateway, operation.method, urlWith(operation, wireName, "?"))).toMatchObject({
        status: 400,
        paths: [`/query/${wireName}`],
      });
    }
  }
  const { paths } = await refusal(gateway, "GET", "/api/v1/sessions?nobody=knows&limit=2&__proto__=x&constructor=y");
  expect(paths).toEqual(["/query/nobody", "/query/__proto__", "/query/constructor"]);
});

test("a session id in a path that is none is rejected, or nothing is found, and no path leaves the API", async () => {
  const gateway = await useGateway();
  const uuid = randomUUID();
  const noIds = ["..%2f..%2fetc", "%2e%2e", "nonsense", "%00", "..", "1", `${uuid}x`, `${uuid}%0a`, "%F0%9F%92%A1", "a".repeat(4000)];
  for (const id of noIds) {
    for (const path of ["", "/events", "/files/content?path=a", "/export"]) {
      const { status, code } = await refusal(gateway, "GET", `/api/v1/sessions/${id}${path}`);
      expect([`${status} ${code}`], id).toEqual([
        id.includes("..") || id === "%2e%2e" ? expect.stringMatching(/^40/) : "400 INVALID_MESSAGE",
      ]);
    }
  }
});

test("an iteration in a path that is no number above zero is rejected", async () => {
  const gateway = await useGateway();
  const sessionId = await (await gateway.connect()).createSession();
  for (const iteration of ["0", "-1", "1.5", "a", "%20", "1e1", "9".repeat(400)]) {
    const refused = await refusal(gateway, "GET", `/api/v1/sessions/${sessionId}/files/at/${iteration}?path=a`);
    expect(refused, iteration).toEqual({ status: 400, code: "INVALID_MESSAGE", paths: ["/path/iteration"] });
  }
});

test("a body that is no JSON, or no object, is rejected and creates nothing", async () => {
  const gateway = await useGateway();
  const deep = LIMITS.jsonDepth - 1;
  const bodies: [string, string][] = [
    ['{"agentType":', "INVALID_JSON"],
    ['{"agentType":"echo"} x', "INVALID_JSON"],
    ['\ufeff{"agentType":"echo"}', "INVALID_JSON"],
    ['{"agentType":"echo","name":"\\ud800"}', "INVALID_JSON"],
    [`{"agentType":"echo","metadata":{"a":${"[".repeat(deep)}${"]".repeat(deep)}}}`, "INVALID_JSON"],
    ["null", "INVALID_MESSAGE"],
    ["[]", "INVALID_MESSAGE"],
    ['"echo"', "INVALID_MESSAGE"],
  ];
  for (const [body, code] of bodies)
    expect(await refusal(gateway, "POST", "/api/v1/sessions", { body }), body).toMatchObject({ status: 400, code });
  const headers = { "content-type": "application/json" };
  expect(await refusal(gateway, "POST", "/api/v1/sessions", { headers })).toMatchObject({ status: 400, code: "INVALID_JSON" });
  expect(await refusal(gateway, "POST", "/api/v1/sessions")).toMatchObject({ status: 400, code: "INVALID_MESSAGE", paths: ["/body"] });
  expect(await (await gateway.request("GET", "/api/v1/sessions")).json()).toEqual({ items: [], nextCursor: null });
});

test("a body that is not UTF-8 is rejected", async () => {
  const gateway = await useGateway();
  const body = Buffer.concat([Buffer.from('{"agentType":"echo","name":"'), Buffer.from([0xff]), Buffer.from('"}')]);
  const response = await fetch(`${gateway.url}/api/v1/sessions`, { method: "POST", body, headers: { "content-type": "application/json" } });
  expect(await response.json()).toMatchObject({ status: 400, code: "INVALID_JSON" });
});

test("a body is read when its type is JSON, however that is written, and otherwise the header is named", async () => {
  const gateway = await useGateway();
  const create = (type: string) => ({ body: '{"agentType":"echo"}', headers: { "content-type": type } });
  const others = [
    "text/plain",
    "application/x-www-form-urlencoded",
    "multipart/form-data; boundary=a",
    "application/xml",
    "nonsense",
    "application/jsonx",
  ];
  for (const type of others) {
    const refused = await refusal(gateway, "POST", "/api/v1/sessions", create(type));
    expect(refused, type).toEqual({ status: 400, code: "INVALID_MESSAGE", paths: ["/headers/content-type"] });
  }
  for (const type of ["application/json", "application/json; charset=utf-8", "application/json;charset=UTF-8", "APPLICATION/JSON"]) {
    expect((await gateway.request("POST", "/api/v1/sessions", create(type))).status, type).toBe(201);
  }
});

test("a body of the largest size is read, one byte more is 413, however it comes", async () => {
  const gateway = await useGateway();
  const ofBytes = (bytes: number) => '{"agentType":"echo"}'.padEnd(bytes);
  expect((await gateway.request("POST", "/api/v1/sessions", { body: ofBytes(LIMITS.frameBytes) })).status).toBe(201);
  expect(await refusal(gateway, "POST", "/api/v1/sessions", { body: ofBytes(LIMITS.frameBytes + 1) })).toMatchObject({
    status: 413,
    code: "MESSAGE_TOO_LARGE",
  });
  const stream = new Blob([ofBytes(LIMITS.frameBytes + 1)]).stream();
  const chunked = await fetch(`${gateway.url}/api/v1/sessions`, {
    method: "POST",
    body: stream,
    duplex: "half",
    headers: { "content-type": "application/json" },
  } as RequestInit);
  expect(await chunked.json()).toMatchObject({ status: 413, code: "MESSAGE_TOO_LARGE" });
  expect((await gateway.request("GET", "/health")).status).toBe(200);
});

test("a header that breaks a rule is rejected and named", async () => {
  const gateway = await useGateway();
  const sessionId = await (await gateway.connect()).createSession();
  for (const key of ["", "a".repeat(256)]) {
    const refused = await refusal(gateway, "POST", "/api/v1/sessions", {
      body: { agentType: "echo" },
      headers: { "idempotency-key": key },
    });
    expect(refused).toEqual({ status: 400, code: "INVALID_MESSAGE", paths: ["/headers/idempotency-key"] });
  }
  for (const id of ["x", "-1", "1.5", "1,2"]) {
    const refused = await refusal(gateway, "GET", `/api/v1/sessions/${sessionId}/events`, { headers: { "last-event-id": id } });
    expect(refused).toEqual({ status: 400, code: "INVALID_MESSAGE", paths: ["/headers/last-event-id"] });
  }
});

test("what the schema cannot say is named by its place in the request, too", async () => {
  const gateway = await useGateway();
  const client = await gateway.connect();
  const sessionId = await client.createSession();
  await client.join(sessionId);
  await client.runTurn(sessionId, "hello");
  const { lastSeq } = (await client.request({ type: "get_events", sessionId }, "events")) as { lastSeq: number };
  const about = `/api/v1/sessions/${sessionId}`;
  expect(await refusal(gateway, "POST", `${about}/fork`, { body: { seq: lastSeq + 1 } })).toMatchObject({
    status: 400,
    paths: ["/body/seq"],
  });
  for (const url of ["/api/v1/sessions?", "/api/v1/agents?", `${about}/messages?`, `${about}/events?`, `${about}/files?`]) {
    // In base64: nonsense, no list, an empty list, null, and numbers that count nothing.
    for (const cursor of ["nonsense", "e30", "W10", "bnVsbA", "W251bGxd", "Wy0xXQ", "WzEuNV0", "WzFlOTk5XQ", "Wy0xLCJhIl0"]) {
      const refused = await refusal(gateway, "GET", `${url}cursor=${cursor}`);
      expect(refused, `${url}${cursor}`).toEqual({ status: 400, code: "INVALID_MESSAGE", paths: ["/query/cursor"] });
    }
  }
});
