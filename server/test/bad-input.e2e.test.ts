import { randomUUID } from "node:crypto";
import type { MessageModel } from "@diminuendo/typespec-protocol/model";
import { expect, test } from "vitest";
import { LIMITS } from "../../generated/gateway/limits.ts";
import { PERMISSIONS_OF } from "../../generated/gateway/permissions.ts";
import type { ErrorCode } from "../../generated/gateway/types.ts";
import { exampleObject } from "../../spec/test/example-files.ts";
import { definition, GATEWAY } from "../../spec/test/gateway-model.ts";
import { brokenValues } from "./fixtures/broken-values.ts";
import { diskState, settle } from "./fixtures/disk-state.ts";
import { useGateway } from "./fixtures/shared-gateway.ts";
import type { TestClient } from "./fixtures/test-client.ts";
import { startTestGateway, type TestGateway } from "./fixtures/test-gateway.ts";

type Message = Record<string, unknown>;

/** Messages that one connection sends in these tests: well below the rate limit. */
const PER_CONNECTION = LIMITS.messagesPerWindow - 10;

/** Values that replace those of the spec's full examples, or that these lack. */
const OWN_VALUES: Readonly<Record<string, Message>> = {
  authenticate: { token: "acme~ada" },
  create_session: {
    agentType: "echo",
    visibility: "tenant",
    branchHint: "Fix it",
    instructions: "Be brief.",
    name: "A name",
    projectId: randomUUID(),
    metadata: { a: [1] },
    repository: { owner: "acme", name: "website", ref: "main" },
    source: { repositoryId: randomUUID(), ref: "main", includeUncommitted: true },
    settings: { modeId: "ask", options: { model: "large" } },
    mcpServers: { tickets: { url: "https://tickets.example.com/mcp" } },
    mcpServerNames: ["docs"],
  },
  join_session: { afterSeq: 0 },
  run_turn: { attachments: [{ name: "a.txt", mimeType: "text/plain", data: "QQ==" }] },
  start_conversation: { agentType: "nobody", settings: { modeId: "ask", options: { model: "large" } } },
  manage_members: { action: "list" },
};

/** A valid value of every field of every message, beside `type` and `ref`. */
const VALID: Readonly<Record<string, Message>> = Object.fromEntries(
  GATEWAY.messages.map(({ type, model }) => {
    const { type: _type, ref: _ref, ...fields } = exampleObject(model, "valid-full");
    return [type, { ...fields, ...OWN_VALUES[type] }];
  }),
);

/** A message that breaks one rule, and the field that `details` must name. */
interface Broken {
  name: string;
  pointer: string;
  message: Message;
}

const ABOUT_SESSIONS = GATEWAY.messages.filter(({ sessionProperty }) => sessionProperty !== null);

/** Every broken message of a type, but for those whose `type` or `ref` is broken. */
function brokenMessages({ type, model }: MessageModel): Broken[] {
  const valid = { ...VALID[type], type };
  const { properties = {}, required = [] } = definition(model);
  const fields = Object.fromEntries(Object.entries(properties).filter(([name]) => name !== "type" && name !== "ref"));
  const schema = { properties: fields, required: required.filter((name) => name !== "type") };
  const broken = brokenValues(schema, valid).filter(({ pointer }) => pointer !== "");
  return broken.map(({ name, pointer, value }) => ({ name, pointer, message: value as Message }));
}

/** The valid fields of a message, without the cursor that no list gave. */
function fieldsOf(type: string): Message {
  const { cursor: _cursor, ...fields } = VALID[type] ?? {};
  return fields;
}

function chunks<Item>(items: readonly Item[]): Item[][] {
  return Array.from({ length: Math.ceil(items.length / PER_CONNECTION) }, (_, index) =>
    items.slice(index * PER_CONNECTION, (index + 1) * PER_CONNECTION),
  );
}

/** Sends messages, and a ping behind them; everything that was heard in answer, but for the pong. */
async function answersTo(client: TestClient, messages: readonly Message[]): Promise<Message[]> {
  const before = client.heard.length;
  for (const message of messages) client.send(message);
  await client.request({ type: "ping", ref: "still-there" }, "pong");
  return client.heard.slice(before, -1) as unknown as Message[];
}

/** Returns the state on disk after all commits are applied and deletions are finished. */
async function settled(gateway: TestGateway, client: TestClient): Promise<Record<string, unknown>> {
  await settle(client);
  const inTrash = () => Object.keys(diskState(gateway.dataDir)).filter((path) => path.startsWith("trash/"));
  await expect.poll(inTrash, { interval: 5 }).toEqual([]);
  return diskState(gateway.dataDir);
}

test("a valid value is written down for every field of every message", () => {
  const missing = GATEWAY.messages.flatMap(({ type, model }) =>
    Object.keys(definition(model).properties ?? {}).filter((name) => name !== "type" && name !== "ref" && !(name in (VALID[type] ?? {}))),
  );
  expect(missing).toEqual([]);
});

test("whatever breaks a rule of a message gets one error that names the field, and changes nothing", async () => {
  const gateway = await startTestGateway({ withTokens: true });
  const owner = await gateway.connect("acme~ada");
  await owner.createSession();
  const before = await settled(gateway, owner);
  for (const some of chunks(GATEWAY.messages.flatMap(brokenMessages))) {
    const client = await gateway.connect("acme~ada");
    const messages = some.map(({ message }, index) => ({ ...message, ref: `ref-${index}` }));
    const answers = await answersTo(client, messages);
    expect(answers).toHaveLength(some.length);
    for (const [index, { name, pointer, message }] of some.entries()) {
      const label = `${message["type"]} ${pointer} ${name}`;
      const answer = answers[index] as { message: string; details: { path: string }[] };
      expect(answer, label).toMatchObject({
        type: "error",
        code: "INVALID_MESSAGE",
        ref: `ref-${index}`,
        messageType: message["type"],
      });
      expect(
        answer.details.map(({ path }) => path),
        label,
      ).toContain(pointer);
      expect(answer.message.length).toBeLessThanOrEqual(LIMITS.errorMessageLength);
    }
  }
  expect(await settled(gateway, owner)).toEqual(before);
});

test("a ref that breaks a rule is named, and not repeated", async () => {
  const gateway = await useGateway({ withTokens: true });
  for (const { type } of GATEWAY.messages) {
    const client = await gateway.connect("acme~ada");
    const refs = [null, true, 7, [], {}, "", "a".repeat(65), "😀".repeat(65)];
    const messages = refs.map((ref) => ({ ...VALID[type], type, ref }));
    const answers = await answersTo(client, messages);
    expect(answers, type).toHaveLength(refs.length);
    for (const answer of answers) {
      expect(answer).toMatchObject({ type: "error", code: "INVALID_MESSAGE", messageType: type, details: [{ path: "/ref" }] });
      expect(answer).not.toHaveProperty("ref");
    }
  }
});

test.each([
  ["missing", {}],
  ["null", { type: null }],
  ["a number", { type: 7 }],
  ["empty", { type: "" }],
  ["in upper case", { type: "PING" }],
  ["an event's", { type: "pong" }],
  ["what every object inherits", { type: "constructor" }],
  ["very long", { type: "p".repeat(5000) }],
])("a type that is %s is INVALID_MESSAGE with the ref, and names the type", async (_name, message) => {
  const gateway = await useGateway();
  const client = await gateway.connect();
  const reply = await client.request({ ...message, ref: "mine" }, "error");
  expect(reply).toMatchObject({ code: "INVALID_MESSAGE", ref: "mine", details: [{ path: "/type" }] });
  expect(JSON.stringify(reply).length).toBeLessThan(1000);
});

/** Error codes of valid messages that refer to something missing. */
const ABOUT_NOTHING: Readonly<Record<string, ErrorCode>> = {
  stop_turn: "NO_ACTIVE_TURN",
  steer: "NO_ACTIVE_TURN",
  answer_question: "QUESTION_NOT_FOUND",
  list_files: "FILE_NOT_FOUND",
  read_file: "FILE_NOT_FOUND",
  file_history: "FILE_NOT_FOUND",
  file_at_iteration: "FILE_NOT_FOUND",
  restore_file: "FILE_NOT_FOUND",
  start_conversation: "AGENT_NOT_FOUND",
  rewind_session: "NOT_FOUND",
  change_queued_turn: "TURN_NOT_QUEUED",
  withdraw_turn: "TURN_NOT_QUEUED",
  attach_process: "NOT_FOUND",
  write_process: "NOT_FOUND",
  resize_process: "NOT_FOUND",
  set_mode: "INVALID_MESSAGE",
  join_room: "ROOM_NOT_FOUND",
  subscribe_room: "ROOM_NOT_FOUND",
  trigger: "ROOM_NOT_FOUND",
  set_option: "INVALID_MESSAGE",
};

test("fields that nobody knows are passed over", async () => {
  const gateway = await useGateway();
  for (const { type, reply, sessionProperty } of GATEWAY.messages) {
    const client = await gateway.connect();
    const sessionId = sessionProperty === null ? {} : { sessionId: await client.createSession() };
    const extra = { extra: { deep: [null] }, "": 1, sessionid: 7, constructor: "x", "a/b~c": true };
    // The other fields of a new session name what the tenant does not have.
    const fields = type === "create_session" ? { agentType: "echo" } : fieldsOf(type);
    const answer = await client.ask({ ...fields, ...sessionId, ...extra, type });
    const code = ABOUT_NOTHING[type];
    expect(answer, JSON.stringify(answer)).toMatchObject(code === undefined ? { type: reply } : { type: "error", code });
  }
});

test("a viewer may do what the role permits; anything else is FORBIDDEN and changes nothing", async () => {
  const gateway = await startTestGateway({ withTokens: true });
  const owner = await gateway.connect("acme~ada");
  await owner.request({ type: "manage_members", action: "add", userId: "vic", role: "viewer" }, "member_list");
  const sessionId = await owner.createSession();
  // The first connection stores the email address.
  await gateway.connect("acme~vic");
  const before = await settled(gateway, owner);
  const refused: string[] = [];
  for (const { type, permission, permissionWhen } of GATEWAY.messages) {
    // One connection for all would exceed the rate limit.
    const viewer = await gateway.connect("acme~vic");
    const forms =
      permissionWhen === null ? [{}] : Object.keys(permissionWhen.byValue).map((value) => ({ [permissionWhen.property]: value }));
    for (const form of forms) {
      const needed = permissionWhen === null ? permission : permissionWhen.byValue[String(Object.values(form)[0])];
      const answer = await viewer.ask({
        ...fieldsOf(type),
        sessionId,
        ...form,
        ...(type === "authenticate" ? { token: "acme~vic" } : {}),
        type,
      });
      const allowed = needed === null || (PERMISSIONS_OF.viewer as readonly unknown[]).includes(needed);
      if (allowed) expect(answer, type).not.toMatchObject({ code: "FORBIDDEN" });
      else expect(answer, type).toMatchObject({ type: "error", code: "FORBIDDEN", messageType: type });
      if (!allowed) refused.push(type);
      expect(await viewer.ask({ type: "ping" })).toMatchObject({ type: "pong" });
    }
  }
  expect(refused).toEqual(
    expect.arrayContaining(["create_session", "run_turn", "steer", "delete_session", "archive_session", "manage_members"]),
  );
  expect(await settled(gateway, owner)).toEqual(before);
});

test("a session that is unknown, deleted or another tenant's is SESSION_NOT_FOUND in the same words, and nothing changes", async () => {
  const gateway = await startTestGateway({ withTokens: true });
  const [ada, eve] = await Promise.all([gateway.connect("acme~ada"), gateway.connect("globex~eve")]);
  const foreign = await eve.createSession();
  const deleted = await ada.createSession();
  await ada.request({ type: "delete_session", sessionId: deleted }, "session_deleted");
  await settled(gateway, eve);
  const before = await settled(gateway, ada);
  for (const { type } of ABOUT_SESSIONS) {
    const client = await gateway.connect("acme~ada");
    const said = new Set<string>();
    for (const sessionId of [randomUUID(), deleted, foreign, foreign.toUpperCase(), "00000000-0000-0000-0000-000000000000"]) {
      const reply = await client.request({ ...VALID[type], type, sessionId, ref: "mine" }, "error");
      expect(reply, type).toMatchObject({ code: "SESSION_NOT_FOUND", sessionId: sessionId.toLowerCase(), ref: "mine", messageType: type });
      said.add(JSON.stringify({ ...reply, sessionId: "" }));
    }
    expect(said.size, type).toBe(1);
    expect(await client.ask({ type: "ping" })).toMatchObject({ type: "pong" });
  }
  expect(await settled(gateway, ada)).toEqual(before);
});

test("before authentication every other message is UNAUTHENTICATED, whatever it names, and nothing changes", async () => {
  const gateway = await startTestGateway({ withTokens: true });
  const owner = await gateway.connect("acme~ada");
  const sessionId = await owner.createSession();
  const before = await settled(gateway, owner);
  const stranger = await gateway.open();
  for (const { type } of GATEWAY.messages.filter(({ beforeAuthentication }) => !beforeAuthentication)) {
    for (const named of [{ sessionId }, { sessionId: randomUUID() }]) {
      const reply = await stranger.request({ ...VALID[type], ...named, type, ref: "mine" }, "error");
      expect(reply).toMatchObject({ code: "UNAUTHENTICATED", ref: "mine", messageType: type });
    }
  }
  expect(await settled(gateway, owner)).toEqual(before);
});
