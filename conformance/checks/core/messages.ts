import { randomUUID } from "node:crypto";
import type { JsonSchema, ProtocolModel } from "@diminuendo/typespec-protocol/model";
import { CORE_MESSAGES } from "../../../spec/core/profile.ts";
import type { Check } from "../../runner/check.ts";
import { verify, verifyEqual, verifyMatch } from "../../runner/connection.ts";
import type { Json, JsonObject } from "../../trace/format.ts";
import { CoreClient, coreCheck } from "./core-client.ts";

/** Checks of the handshake, and of the rules that hold for all messages. */
export const MESSAGE_CHECKS: readonly Check[] = [
  coreCheck(
    "connection/greeting",
    "A connection begins with the version, its own ID and the identity.",
    ["WS-HELLO-1", "WS-HELLO-2", "WS-VERSION-1", "WS-VERSION-2", "WS-AUTH-1"],
    async (client, context) => {
      const [welcome, connected] = client.connection.frames;
      verifyMatch({ protocolVersion: 1 }, welcome, "WS-VERSION-2");
      verifyMatch({ supportedVersions: { $has: [1] }, requiresAuth: false }, welcome, "WS-HELLO-2");
      verifyMatch({ heartbeatIntervalMs: context.limit("heartbeatInterval") }, connected, "WS-HELLO-2");
      const other = await context.open({ path: "/ws", offer: ["diminuendo.v999", "diminuendo.v1"] }, "WS-VERSION-1");
      verifyEqual(other.peer.subprotocol, "diminuendo.v1", "WS-VERSION-1", "The server chose the wrong one of versions 999 and 1.");
      const { clientId } = await other.until({ type: "connected" }, "WS-HELLO-1");
      verify(clientId !== connected?.["clientId"], "WS-HELLO-2", "Two connections have the same `clientId`.", clientId);
    },
  ),
  coreCheck(
    "connection/authenticate",
    "A connection without a token authenticates by message, or at once in dev mode.",
    ["WS-AUTH-3", "WS-AUTH-4", "WS-DEV-1"],
    async (client, context) => {
      const { userId = null, tenantId = null, role = null } = await client.identity();
      const expected = { type: "authenticated", identity: { userId, tenantId, role, permissions: { $has: ["session:read"] } } };
      const other = new CoreClient(context, await context.open({ path: "/ws", as: null }, "WS-AUTH-3"));
      const { requiresAuth } = await other.find({ type: "welcome" }, "WS-HELLO-1");
      if (requiresAuth) await other.fails({ type: "get_events", sessionId: randomUUID() }, "UNAUTHENTICATED", "WS-AUTH-4");
      else verifyMatch(expected, await other.find({ type: "authenticated" }, "WS-DEV-1"), "WS-DEV-1");
      await other.ask({ type: "authenticate", token: await context.servers.token("owner", "gateway") }, expected, "WS-AUTH-3");
      await other.ask({ type: "ping" }, { type: "pong" }, "WS-PING-1");
    },
  ),
  coreCheck(
    "connection/ping",
    "A ping is answered once, with or without a ref, and also if it has unknown fields.",
    ["WS-PING-1", "WS-REF-1", "WS-REPLY-1", "WS-VERSION-4"],
    async (client) => {
      await client.ask({ type: "ping", ts: 17.5 }, { type: "pong", clientTs: 17.5 }, "WS-PING-1");
      await client.ask({ type: "ping", fieldOfLaterVersion: [1] }, { type: "pong" }, "WS-VERSION-4");
      client.connection.send({ type: "ping" });
      await client.find({ type: "pong", ref: { $absent: true } }, "WS-REF-1");
    },
  ),
  coreCheck(
    "messages/frames",
    "A frame that is not a message is rejected, and the connection stays open.",
    ["WS-FRAME-1", "WS-FRAME-2", "WS-FRAME-3", "WS-REF-2"],
    async (client) => {
      const { connection } = client;
      const rejected = async (sent: string, code: string, rule: string) => {
        const reply = await connection.until({ type: { $oneOf: ["error", "pong"] } }, rule);
        verifyEqual(reply["code"] ?? reply, code, rule, `${sent} did not fail with ${code}.`);
        connection.send({ type: "ping" });
        await connection.until({ type: "pong" }, rule);
      };
      connection.sendText("{");
      await rejected("The frame `{`", "INVALID_JSON", "WS-FRAME-1");
      connection.peer.sendBinary(Buffer.from('{"type":"ping"}'));
      await rejected("A binary frame", "INVALID_MESSAGE", "WS-FRAME-2");
      for (const text of ["[]", "null", "7", "{}"]) {
        connection.sendText(text);
        await rejected(`The frame \`${text}\``, "INVALID_MESSAGE", "WS-FRAME-3");
      }
      await client.fails({ type: "no_such_message" }, "INVALID_MESSAGE", "WS-FRAME-3");
    },
  ),
  coreCheck(
    "messages/fields",
    "A field that is missing, of the wrong type or out of range is rejected by name.",
    ["WS-FIELD-1", "WS-FIELD-2", "WS-ERROR-1", "WS-ERROR-2"],
    async (client, context) => {
      const { gateway } = context.spec;
      const longest = fieldSchema(gateway, "create_session", "name").maxLength ?? 1;
      const sessionId = await client.create({ name: "😀".repeat(longest) }, "WS-FIELD-2");
      for (const [type, fields] of Object.entries(CORE_MESSAGES)) {
        // A server may count an invalid `authenticate` as a failed attempt.
        if (type === "authenticate") continue;
        // A connection for each type stays below the rate limit.
        const sender = await CoreClient.connect(context);
        for (const field of fields) {
          const { [field]: _valid, ...rest } = validMessage(type, sessionId);
          const wrong = wrongValues(fieldSchema(gateway, type, field)).map((value) => ({ type, [field]: value, ...rest }));
          for (const message of messageSchema(gateway, type).required?.includes(field) ? [rest, ...wrong] : wrong) {
            const error = await sender.fails(message, "INVALID_MESSAGE", "WS-FIELD-1");
            verifyMatch({ details: { $has: [{ path: `/${field}` }] } }, error, "WS-ERROR-2");
          }
        }
        await sender.connection.end();
      }
      verifyEqual(await client.log(sessionId), [], "WS-ERROR-2", "An invalid message has changed the log.");
    },
  ),
  coreCheck("messages/unknown-session", "Messages about a session that does not exist fail.", ["WS-SESSION-8"], async (client) => {
    for (const [type, fields] of Object.entries(CORE_MESSAGES)) {
      // WS-JOIN-6 permits `ack` for `leave_session`.
      if (!fields.includes("sessionId") || type === "leave_session") continue;
      await client.fails(validMessage(type, randomUUID()), "SESSION_NOT_FOUND", "WS-SESSION-8");
    }
  }),
  coreCheck(
    "messages/files",
    "A workspace can be listed; missing files and paths outside it are rejected.",
    ["WS-FILE-1", "WS-FILE-4", "WS-FILE-5"],
    async (client) => {
      const sessionId = await client.create();
      await client.ask({ type: "list_files", sessionId, depth: 2 }, { type: "file_list", sessionId, path: "" }, "WS-FILE-1");
      for (const type of ["list_files", "read_file", "file_history", "file_at_iteration"]) {
        const message = validMessage(type, sessionId);
        if (type !== "list_files") await client.fails(message, "FILE_NOT_FOUND", "WS-FILE-4");
        for (const path of ["../none.txt", "/none.txt"]) await client.fails({ ...message, path }, "PATH_OUTSIDE_WORKSPACE", "WS-FILE-5");
      }
    },
  ),
  coreCheck("messages/members", "The caller is a member, and an unknown user is not.", ["CORE-MEMBER-1", "WS-MEMBER-4"], async (client) => {
    const { userId = null } = await client.identity();
    const type = "manage_members";
    await client.ask({ type, action: "list" }, { type: "member_list", members: { $has: [{ userId }] } }, "CORE-MEMBER-1");
    await client.fails({ type, action: "remove", userId: randomUUID() }, "MEMBER_NOT_FOUND", "WS-MEMBER-4");
  }),
];

const VALID_FIELDS: JsonObject = {
  agentType: "echo",
  name: "Name",
  text: "Hello",
  content: "Be brief",
  requestId: "none",
  dismissed: true,
  path: "none.txt",
  iteration: 1,
  action: "list",
};

function validMessage(type: string, sessionId: string): JsonObject {
  const fields = Object.entries({ ...VALID_FIELDS, sessionId }).filter(([name]) => CORE_MESSAGES[type]?.includes(name));
  return { type, ...Object.fromEntries(fields) };
}

function messageSchema({ messages, $defs }: ProtocolModel, type: string): JsonSchema {
  return $defs[messages.find((message) => message.type === type)?.model ?? ""] ?? {};
}

/** Returns the schema of a field, with the constraints of its named type. */
function fieldSchema(protocol: ProtocolModel, type: string, field: string): JsonSchema {
  const resolved = (schema: JsonSchema = {}): JsonSchema =>
    schema.$ref === undefined ? schema : { ...resolved(protocol.$defs[schema.$ref.slice("#/$defs/".length)]), ...schema };
  return resolved(messageSchema(protocol, type).properties?.[field]);
}

function wrongValues({ type, enum: choices, minimum, maximum, minLength, maxLength }: JsonSchema): Json[] {
  return [
    type === "string" ? 7 : "seven",
    ...(choices === undefined ? [] : ["unknown"]),
    ...(minimum === undefined ? [] : [minimum - 1]),
    ...(maximum === undefined || maximum >= Number.MAX_SAFE_INTEGER ? [] : [maximum + 1]),
    ...(minLength ? [""] : []),
    ...(maxLength === undefined ? [] : ["x".repeat(maxLength + 1)]),
  ];
}
