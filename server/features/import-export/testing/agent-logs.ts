/* Lines in the shape in which Claude Code and Codex write them. */

export const FOLDER = "/home/ada/site";
export const SESSION_ID = "0a1b2c3d-1111-4222-8333-444455556666";

export function jsonLines(lines: readonly object[]): string {
  return lines.map((line) => `${JSON.stringify(line)}\n`).join("");
}

/** Returns a log of Claude Code. Each line has the ID `u` and its index, and follows the one before it unless it names another parent. */
export function claudeLog(lines: readonly object[], shared: object = {}): string {
  const common = { isSidechain: false, cwd: FOLDER, sessionId: SESSION_ID, gitBranch: "main", ...shared };
  const linkOf = (at: number) => ({ uuid: `u${at}`, parentUuid: at === 0 ? null : `u${at - 1}`, timestamp: timeAt(at) });
  return jsonLines(lines.map((line, at) => ({ ...common, ...linkOf(at), ...line })));
}

export function user(content: unknown, fields: object = {}): object {
  return { type: "user", message: { role: "user", content }, ...fields };
}

export function assistant(block: string | object, fields: object = {}): object {
  const content = [typeof block === "string" ? { type: "text", text: block } : block];
  return { type: "assistant", message: { role: "assistant", content }, ...fields };
}

export function toolUse(id: string, name: string, input: object): object {
  return assistant({ type: "tool_use", id, name, input });
}

export function toolResult(id: string, content: unknown, fields: object = {}): object {
  return user([{ type: "tool_result", tool_use_id: id, content }], fields);
}

/** A turn that changes `src/auth/cookie.ts`, which only its tool call names. */
export const LOGIN_FIX = [
  user("Why does the login test fail?"),
  toolUse("t1", "Bash", { command: "npm test" }),
  toolResult("t1", "1 failing"),
  toolUse("t2", "Edit", { file_path: `${FOLDER}/src/auth/cookie.ts`, old_string: "1", new_string: "3600" }),
  toolResult("t2", "Updated."),
  assistant("It expired after one second."),
];

/** Returns a log of Codex. */
export function codexLog(metadata: object, lines: readonly object[]): string {
  const all = [{ type: "session_meta", payload: { cwd: FOLDER, source: "cli", ...metadata } }, ...lines];
  return jsonLines(all.map((line, ordinal) => ({ timestamp: timeAt(ordinal), ordinal, ...line })));
}

export function item(type: string, fields: object): object {
  return { type: "response_item", payload: { type, ...fields } };
}

export function message(role: string, text: string): object {
  return item("message", { role, content: [{ type: role === "assistant" ? "output_text" : "input_text", text }] });
}

export function event(type: string, fields: object = {}): object {
  return { type: "event_msg", payload: { type, ...fields } };
}

function timeAt(seconds: number): string {
  return new Date(Date.UTC(2026, 2, 1, 10, 0, seconds)).toISOString();
}
