import type { MessageModel } from "@diminuendo/typespec-protocol/model";
import type { CheckContext } from "../../runner/check-context.ts";
import { neededPermissions } from "../../target/needed-permissions.ts";
import type { JsonObject } from "../../trace/format.ts";

/** A valid message with the permissions that it requires. */
export interface MessageSample {
  message: JsonObject & { type: string };
  reply: string;
  permissions: string[];
  isAboutSession: boolean;
  /** Whether the agent may reject the values of a valid message with `INVALID_MESSAGE`. */
  isForAgent: boolean;
}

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

/** Returns each message of the spec, once for each permission that it may require. `delete_session` comes last. */
export function eachMessage({ spec }: CheckContext, sessionId: string): MessageSample[] {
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
