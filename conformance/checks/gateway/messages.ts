import type { MessageModel } from "@diminuendo/typespec-protocol/model";
import type { Check } from "../../runner/check.ts";
import type { CheckContext } from "../../runner/check-context.ts";
import { verify, verifyEqual, verifyMatch } from "../../runner/connection.ts";
import { neededPermissions } from "../../target/needed-permissions.ts";
import type { JsonObject } from "../../trace/format.ts";
import { SocketPeer } from "../../wire/socket.ts";
import { createSession, readLog } from "./session-steps.ts";

const NOBODY = "00000000-0000-4000-8000-000000000000";

const NO_TURN = "00000000-0000-4000-8000-000000000001";
const NO_PROCESS = "00000000-0000-4000-8000-000000000002";
/** Messages whose values depend on what the agent offers. */
const FOR_AGENTS: ReadonlySet<string> = new Set(["set_mode", "set_option"]);
/** Required fields of messages besides `type` and `sessionId`. Messages not listed here have none. */
const REQUIRED_FIELDS: Readonly<Record<string, JsonObject>> = {
  authenticate: { token: "no.such.token" },
  create_session: { agentType: "echo" },
  rename_session: { name: "Another name" },
  run_turn: { text: "Hello" },
  steer: { content: "Hello" },
  answer_question: { requestId: "nobody-asked", dismissed: true },
  read_file: { path: "none.txt" },
  file_history: { path: "none.txt" },
  file_at_iteration: { path: "none.txt", iteration: 1 },
  restore_file: { path: "none.txt", iteration: 1 },
  rewind_session: { turnId: NO_TURN },
  change_queued_turn: { turnId: NO_TURN },
  withdraw_turn: { turnId: NO_TURN },
  attach_process: { processId: NO_PROCESS },
  detach_process: { processId: NO_PROCESS },
  write_process: { processId: NO_PROCESS, data: "a" },
  resize_process: { processId: NO_PROCESS, columns: 80, rows: 24 },
  set_mode: { modeId: "none" },
  join_room: { roomId: "no-such-room" },
  leave_room: { roomId: "no-such-room" },
  subscribe_room: { roomId: "no-such-room", events: [] },
  trigger: { roomId: "no-such-room", event: "message" },
  set_option: { optionId: "none", value: true },
};
/** Required fields of `manage_members` by action. */
const MEMBER_ACTION_FIELDS: Readonly<Record<string, JsonObject>> = {
  list: {},
  add: { userId: "somebody-new", role: "viewer" },
  set_role: { userId: "nobody-here", role: "viewer" },
  remove: { userId: "nobody-here" },
};

/** Invalid UTF-8: a lone continuation byte, an overlong encoding, half of a surrogate pair, and a truncated sequence. */
const INVALID_UTF8 = [[0x80], [0xc0, 0xaf], [0xed, 0xa0, 0x80], [0xf0, 0x9f, 0x98]];

/** Returns everything that a client can see of a tenant and a session, to detect changes. */
async function visibleState(context: CheckContext, sessionId: string): Promise<unknown> {
  const connection = await context.connect();
  const sessions = await connection.ask({ type: "list_sessions", includeArchived: true }, "WS-SESSION-3");
  const members = await connection.ask({ type: "manage_members", action: "list" }, "WS-MEMBER-2");
  const log = await readLog(connection, sessionId);
  connection.peer.close(1000);
  return { sessions: sessions["sessions"], members: members["members"], log };
}

/** Checks of every message of the spec. */
export const MESSAGE_CHECKS: readonly Check[] = [
  {
    id: "gateway/messages/answered-once",
    covers: ["WS-REPLY-1", "WS-REF-1", "WS-REF-2"],
    about: "Every message is answered exactly once, with and without a ref.",
    needs: {},
    async run(context) {
      const setUp = await context.connect();
      for (const ref of ["mine", undefined]) {
        const sessionId = await createSession(setUp, "echo");
        for (const { message, reply } of eachMessage(context, sessionId)) {
          const connection = await context.connect();
          const before = connection.frames.length;
          const token = message.type === "authenticate" ? { token: await context.servers.token("owner", "gateway") } : {};
          connection.send({ ...message, ...token, ...(ref === undefined ? {} : { ref }) });
          connection.send({ type: "ping", ref: "after" });
          await connection.until({ type: "pong", ref: "after" }, "WS-REPLY-1");
          const answers = connection.frames.slice(before, -1).filter((frame) => frame["type"] === reply || frame["type"] === "error");
          verifyEqual(answers.length, 1, "WS-REPLY-1", `\`${message.type}\` was not answered exactly once.`);
          const [answer] = answers;
          const rule = answer?.["type"] === "error" ? "WS-REF-2" : "WS-REF-1";
          verifyEqual(answer?.["ref"], ref, rule, `The answer to \`${message.type}\` has the wrong ref.`);
          connection.peer.close(1000);
        }
      }
    },
  },
  {
    id: "gateway/messages/before-authentication",
    covers: ["WS-AUTH-4"],
    about: "Before authentication, only `authenticate` is accepted.",
    needs: {},
    async run(context) {
      const owner = await context.connect();
      const sessionId = await createSession(owner, "echo");
      const before = await visibleState(context, sessionId);
      const connection = await context.open({ path: "/ws", as: null }, "WS-AUTH-4");
      await connection.until({ type: "connected" }, "WS-AUTH-4");
      const early = new Set(context.spec.gateway.messages.filter((one) => one.beforeAuthentication).map(({ type }) => type));
      for (const { message } of eachMessage(context, sessionId).filter((sample) => !early.has(sample.message.type))) {
        const answer = await connection.ask(message, "WS-AUTH-4");
        verifyMatch({ type: "error", code: "UNAUTHENTICATED", messageType: message.type }, answer, "WS-AUTH-4");
      }
      verifyEqual(await visibleState(context, sessionId), before, "WS-AUTH-4", "A rejected message had an effect.");
    },
  },
  {
    id: "gateway/messages/unknown-session",
    covers: ["WS-SESSION-8", "WS-TENANT-1"],
    about: "No message reaches a session of another tenant, or reveals that it exists.",
    needs: {},
    async run(context) {
      const owner = await context.connect();
      const sessionId = await createSession(owner, "echo");
      const before = await visibleState(context, sessionId);
      const stranger = await context.connect("stranger");
      const answerTo = async (message: JsonObject) => {
        const { ref: _ref, sessionId: _session, ...answer } = await stranger.ask(message, "WS-SESSION-8");
        return answer;
      };
      for (const { message } of eachMessage(context, sessionId).filter((sample) => sample.isAboutSession)) {
        const unknown = await answerTo({ ...message, sessionId: NOBODY });
        verifyMatch({ type: "error", code: "SESSION_NOT_FOUND", messageType: message.type }, unknown, "WS-SESSION-8");
        verifyEqual(
          await answerTo(message),
          unknown,
          "WS-TENANT-1",
          `\`${message.type}\` reveals whether a session of another tenant exists.`,
        );
      }
      verifyEqual(await visibleState(context, sessionId), before, "WS-TENANT-1", "A rejected message had an effect.");
    },
  },
  ...["owner", "admin", "billing_admin", "member", "viewer"].map(
    (role): Check => ({
      id: `gateway/messages/role-${role.replaceAll("_", "-")}`,
      covers: ["WS-ROLE-1", "WS-ROLE-2"],
      about: `The role "${role}" can send exactly the messages that the spec allows.`,
      needs: {},
      async run(context) {
        const granted = context.spec.gateway.roles.find(({ name }) => name === role)?.permissions ?? [];
        const owner = await context.connect();
        const sessionId = await createSession(owner, "echo");
        const connection = await context.connect(role);
        const samples = eachMessage(context, sessionId).filter(({ permissions }) => permissions.length > 0);
        const isGranted = ({ permissions }: (typeof samples)[number]) => permissions.every((permission) => granted.includes(permission));
        const before = await visibleState(context, sessionId);
        for (const { message, permissions } of samples.filter((sample) => !isGranted(sample))) {
          const answer = await connection.ask(message, "WS-ROLE-1");
          verifyMatch({ type: "error", code: "FORBIDDEN", messageType: message.type }, answer, "WS-ROLE-1");
          verify(!connection.isClosed, "WS-ROLE-1", `The connection was closed because ${permissions.join(" or ")} is missing.`);
        }
        verifyEqual(await visibleState(context, sessionId), before, "WS-ROLE-1", "A rejected message had an effect.");
        for (const { message, isForAgent } of samples.filter(isGranted)) {
          const { type, code } = await connection.ask(message, "WS-ROLE-2");
          const isAllowed = code !== "FORBIDDEN" && (code !== "INVALID_MESSAGE" || isForAgent);
          verify(isAllowed, "WS-ROLE-2", `The role "${role}" cannot send \`${message.type}\`.`, {
            type: type ?? null,
            code: code ?? null,
          });
        }
      },
    }),
  ),
];

/** A valid message with the permissions that it requires. */
interface MessageSample {
  message: JsonObject & { type: string };
  reply: string;
  permissions: string[];
  isAboutSession: boolean;
  /** Whether the agent may reject the values of a valid message with `INVALID_MESSAGE`. */
  isForAgent: boolean;
}

/** Returns each message of the spec, once for each permission that it may require. `delete_session` comes last. */
function eachMessage({ spec }: CheckContext, sessionId: string): MessageSample[] {
  const samples = spec.gateway.messages.flatMap((message) => messageSamples(message, sessionId));
  const isLast = ({ message }: MessageSample) => message.type === "delete_session";
  return [...samples.filter((sample) => !isLast(sample)), ...samples.filter(isLast)];
}

function messageSamples(model: MessageModel, sessionId: string): MessageSample[] {
  const { type, reply, permissionWhen, sessionProperty } = model;
  const isAboutSession = sessionProperty !== null;
  const isForAgent = FOR_AGENTS.has(type);
  const bare = { type, ...(isAboutSession ? { [sessionProperty]: sessionId } : {}), ...REQUIRED_FIELDS[type] };
  if (permissionWhen === null) return [{ message: bare, reply, permissions: neededPermissions(model), isAboutSession, isForAgent }];
  return Object.entries(permissionWhen.byValue).map(([value, needed]) => ({
    message: { ...bare, [permissionWhen.property]: value, ...MEMBER_ACTION_FIELDS[value] },
    reply,
    permissions: neededPermissions({ ...model, permission: needed }),
    isAboutSession,
    isForAgent,
  }));
}

/** Checks of frames that a WebSocket library does not send. */
export const FRAME_CHECKS: readonly Check[] = [
  {
    id: "gateway/frames/not-utf8",
    covers: ["WS-FRAME-1"],
    about: "A text frame with invalid UTF-8 is rejected, and the connection stays open.",
    needs: {},
    async run(context) {
      const connection = await context.connect();
      const { peer } = connection;
      if (!(peer instanceof SocketPeer)) return;
      for (const bytes of INVALID_UTF8) {
        peer.sendRawText(Buffer.concat([Buffer.from('{"type":"ping","pad":"'), Buffer.from(bytes), Buffer.from('"}')]));
        verifyMatch({ type: "error", code: "INVALID_JSON" }, await connection.next("WS-FRAME-1"), "WS-FRAME-1");
      }
      verifyMatch({ type: "pong" }, await connection.ask({ type: "ping" }, "WS-FRAME-1"), "WS-FRAME-1");
    },
  },
];
