/** Sessions and sub-agents of Claude Code, and rollouts and titles of Codex. */
const LOG_NAME = /^([\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}|agent-[\w-]+|rollout-[\w-]+|session_index)\.jsonl(\.gz|\.zst)?$/i;

/** Whether a file in the folder of Claude Code or Codex is a log, by its name. Keys and settings are beside them, and must not be sent. */
export function isAgentLog(name: string): boolean {
  return LOG_NAME.test(name);
}
