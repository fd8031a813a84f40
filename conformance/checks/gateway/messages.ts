import type { Check } from "../../runner/check.ts";
import type { CheckContext } from "../../runner/check-context.ts";
import { verify, verifyEqual, verifyMatch } from "../../runner/connection.ts";
import type { JsonObject } from "../../trace/format.ts";
import { eachMessage } from "./each-message.ts";
import { createSession, readLog } from "./session-steps.ts";

const NOBODY = "00000000-0000-4000-8000-000000000000";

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
    id: "gateway-v1/messages/answered-once",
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
    id: "gateway-v1/messages/before-authentication",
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
    id: "gateway-v1/messages/unknown-session",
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
      id: `gateway-v1/messages/role-${role.replaceAll("_", "-")}`,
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
