import { expect, test } from "vitest";
import { ScriptedHttpGateway } from "../../../testing/scripted-http-gateway.ts";
import { UnexpectedAnswerError } from "../shared/errors.ts";
import { rejection } from "../testing/test-client.ts";
import { RestClient } from "./rest-client.ts";

type Call = (rest: RestClient) => PromiseLike<unknown>;

const create: Call = (rest) => rest.sessions.create({ body: { agentType: "echo" } });
const remove: Call = (rest) => rest.apiKeys.delete({ apiKeyId: "k" });
const WRITES: [string, Call][] = [
  ["POST", create],
  ["DELETE", remove],
  ["PATCH", (rest) => rest.sessions.update({ sessionId: "s", body: { name: "n" } })],
  ["upload", (rest) => rest.uploadFile(new Blob(["content"]))],
];
const CALLS: [string, Call][] = [
  ...WRITES,
  ["list", (rest) => rest.sessions.list()],
  ["download", (rest) => rest.files.content({ fileId: "f" })],
  ["stream", (rest) => rest.follow("s").next()],
];

async function start() {
  const gateway = await ScriptedHttpGateway.start();
  return { gateway, rest: new RestClient({ url: gateway.url, token: "secret" }) };
}

test.each(WRITES)("a %s is not continued after a redirect that may change its method", async (_, call) => {
  const { gateway, rest } = await start();
  for (const status of [300, 301, 302, 303, 304]) {
    const failed = rejection(Promise.resolve(call(rest)));
    const request = await gateway.next();
    request.answer(status, undefined, { location: `/moved${request.url}` });
    expect(await failed).toMatchObject({ name: "UnexpectedAnswerError", status });
  }
  expect(gateway.unread).toEqual([]);
});

test.each(CALLS)("a %s follows no redirect to another endpoint, or with a token to another origin", async (_, call) => {
  const { gateway, rest } = await start();
  const other = await ScriptedHttpGateway.start();
  for (const locationOf of [(path: string) => `/login?next=${path}`, (path: string) => `${other.url}${path}`]) {
    const failed = rejection(Promise.resolve(call(rest)));
    const request = await gateway.next();
    const location = locationOf(request.url);
    request.answer(307, undefined, { location });
    expect((await failed).message).toContain(`a redirect to ${new URL(location, gateway.url).href.split("?")[0]}.`);
  }
  expect([...gateway.unread, ...other.unread]).toEqual([]);
});

test.each(CALLS)("a %s fails if a web page answers it", async (_, call) => {
  const fetch = async () => new Response("<html>", { headers: { "content-type": "text/html" } });
  expect(await rejection(Promise.resolve(call(new RestClient({ url: "http://gateway.example", fetch }))))).toBeInstanceOf(
    UnexpectedAnswerError,
  );
});

test("a web page that is stored in the gateway can be downloaded", async () => {
  const fetch = async () => new Response("<html>", { headers: { "content-type": "text/html", "x-request-id": "r" } });
  const { body } = await new RestClient({ url: "http://gateway.example", fetch }).files.content({ fileId: "f" });
  expect(await body.text()).toBe("<html>");
});

test("a success that the endpoint does not document is an error", async () => {
  const { gateway, rest } = await start();
  for (const [call, status, body] of [
    [create, 200, { items: [], nextCursor: null }],
    [create, 201, null],
    [remove, 200, {}],
    [remove, 202, undefined],
  ] as const) {
    const failed = rejection(Promise.resolve(call(rest)));
    (await gateway.next()).answer(status, body);
    expect(await failed).toMatchObject({ name: "UnexpectedAnswerError", status });
  }
});

test("a redirect that repeats the request is followed, with its key, body and token", async () => {
  const { gateway, rest } = await start();
  const created = create(rest);
  const first = await gateway.next();
  first.answer(308, undefined, { location: `/moved${first.url}` });
  const second = await gateway.next();
  second.answer(201, { id: "s" });
  expect(await created).toMatchObject({ body: { id: "s" } });
  const headers = { authorization: "Bearer secret", "idempotency-key": first.headers["idempotency-key"] };
  expect(second).toMatchObject({ method: "POST", url: "/moved/api/v1/sessions", body: first.body, headers });
});

test("without a token, a read follows the gateway to another origin", async () => {
  const [old, moved] = [await ScriptedHttpGateway.start(), await ScriptedHttpGateway.start()];
  const read = new RestClient({ url: `${old.url}/prefix` }).me.read();
  (await old.next()).answer(301, undefined, { location: `${moved.url}/api/v1/me` });
  (await moved.next()).answer(200, { userId: "u" });
  expect((await read).body).toEqual({ userId: "u" });
});

test("a loop of redirects ends", async () => {
  const fetch = async () => new Response(null, { status: 307, headers: { location: "/api/v1/me" } });
  expect(await rejection(new RestClient({ url: "http://gateway.example", fetch }).me.read())).toBeInstanceOf(UnexpectedAnswerError);
});
