import { homedir } from "node:os";
import { session } from "../../conformance/record/testing/conversations.ts";
import { agentConversations } from "./agents.ts";
import { withAcpx, withCli, withConsole, withPython, withTypeScript } from "./clients.ts";
import { type Conversation, packageName, withFields } from "./conversation.ts";

/** The sources of all traces in the folders `recorded` of the conformance suite. */
export const CONVERSATIONS: readonly Conversation[] = [
  {
    id: "gateway-v1/recorded/coding-agent-session",
    trace: "A session of the demo agent, over /ws and over HTTP, which a second client watches.",
    covers: ["WS-FRAME-7", "WS-TURN-1", "WS-TURN-2"],
    isPortable: false,
    run: (url) => session(url).then(() => `the test client of ${packageName("conformance")}`),
  },
  {
    id: "core-v1/recorded/typescript",
    trace: "A client leaves, misses a turn of another one, and resumes from its cursor.",
    covers: ["WS-JOIN-2", "WS-JOIN-3", "WS-JOIN-6", "WS-VERSION-1", "WS-HISTORY-1"],
    isPortable: true,
    run: (url) => withTypeScript(url),
  },
  {
    id: "core-v1/recorded/python",
    trace: "A session runs a turn, and is read, renamed, archived twice, unarchived twice and deleted.",
    covers: ["WS-SESSION-1", "WS-SESSION-5", "WS-SESSION-6", "WS-SESSION-7", "WS-HISTORY-1"],
    isPortable: true,
    run: withPython,
  },
  {
    id: "core-v1/recorded/cli",
    trace: "A chat in the terminal ends after a turn, and another one continues its session.",
    covers: ["WS-TURN-1", "WS-TURN-2", "WS-JOIN-1"],
    isPortable: true,
    run: withCli,
  },
  {
    id: "core-v1/recorded/console",
    trace: "The console runs a turn, is reloaded, and runs another one.",
    covers: ["WS-TURN-1", "WS-TURN-2", "WS-JOIN-1"],
    isPortable: true,
    run: withConsole,
  },
  {
    id: "acp-v1/recorded/acpx",
    trace: "An ACP client prompts the demo agent, and gives it a permission.",
    covers: ["ACP-RPC-2", "ACP-PROMPT-1"],
    isPortable: false,
    run: withAcpx,
    adapt: (observed) =>
      withFields(observed, (name, value) => {
        if (name === "folderId" || name === "inPlace") return undefined;
        return typeof value === "string" ? value.replaceAll(homedir(), "/project") : value;
      }),
  },
  ...agentConversations("claude", "Claude Code", "@agentclientprotocol/claude-agent-acp"),
  ...agentConversations("codex", "Codex", "@agentclientprotocol/codex-acp"),
];
