import { session } from "../../conformance/record/testing/conversations.ts";
import { ACP_CONVERSATIONS } from "./acp.ts";
import { agentConversations, asEcho, asPlayback, commandPrompt, failAndContinue, repeatedPrompt, writingPrompt } from "./agents.ts";
import { PYTHON_WITH_AGENT, withAcpx, withCli, withConsole, withDriver, withPython, withToken, withTypeScript } from "./clients.ts";
import { CONCORDANCE_CONVERSATIONS } from "./concordance.ts";
import { CONFIG_CONVERSATIONS } from "./config.ts";
import { type Conversation, packageName, withoutFolder, withReceivedFields } from "./conversation.ts";
import { REST_FLOWS } from "./rest-flows.ts";

/** The sources of the recorded traces of the conformance suite. */
export const CONVERSATIONS: readonly Conversation[] = [
  {
    id: "gateway/recorded/coding-agent-session",
    trace: "A session of the demo agent, over /ws and over HTTP, which a second client watches.",
    covers: ["WS-FRAME-7", "WS-TURN-1", "WS-TURN-2"],
    run: (url) => session(url).then(() => `the test client of ${packageName("conformance")}`),
  },
  {
    id: "core/recorded/typescript",
    trace: "A client leaves, misses a turn of another one, and resumes from its cursor.",
    covers: ["WS-JOIN-2", "WS-JOIN-3", "WS-JOIN-6", "WS-VERSION-1", "WS-HISTORY-1"],
    isPortable: true,
    run: (url) => withTypeScript(url),
  },
  {
    id: "core/recorded/python",
    trace: "A session runs a turn, and is read, renamed, archived twice, unarchived twice and deleted.",
    covers: ["WS-SESSION-1", "WS-SESSION-5", "WS-SESSION-6", "WS-SESSION-7", "WS-HISTORY-1"],
    isPortable: true,
    run: (url) => withPython(url),
  },
  {
    id: "core/recorded/cli",
    trace: "A chat in the terminal ends after a turn, and another one continues its session.",
    covers: ["WS-TURN-1", "WS-TURN-2", "WS-JOIN-1"],
    isPortable: true,
    run: withCli,
  },
  {
    id: "core/recorded/console",
    trace: "The console runs a turn, is reloaded, and runs another one.",
    covers: ["WS-TURN-1", "WS-TURN-2", "WS-JOIN-1"],
    isPortable: true,
    run: (url) => withConsole(url),
  },
  {
    id: "acp/recorded/acpx",
    trace: "An ACP client prompts the demo agent, and gives it a permission.",
    covers: ["ACP-RPC-2", "ACP-PROMPT-1"],
    run: (url) => withAcpx(url),
    adapt: withoutFolder,
  },
  {
    id: "acp/recorded/acpx-claude",
    trace: "An ACP client prompts Claude Code, which repeats the prompt.",
    covers: ["ACP-RPC-2", "ACP-PROMPT-1"],
    agent: "claude",
    run: (url, { rig }) => withAcpx(url, rig.agent, repeatedPrompt(rig, "Hello from an editor")),
    adapt(observed, rig) {
      // The kinds of updates, and their order, differ between agents.
      const calls = observed.filter((one) => !JSON.stringify(one).includes('"method":"session/update"'));
      return withReceivedFields(withoutFolder(asEcho(calls, rig)), ["protocolVersion", "sessionId", "stopReason"]);
    },
  },
  {
    id: "gateway/recorded/console-claude",
    trace: "The console runs a turn of Claude Code, is reloaded, and runs another one.",
    covers: ["WS-TURN-1", "WS-TURN-2", "WS-JOIN-1"],
    agent: "claude",
    isPortable: true,
    run: (url, { rig }) => withConsole(url, rig.agent, (text) => repeatedPrompt(rig, text)),
    adapt: asEcho,
  },
  {
    id: "gateway/recorded/python-claude",
    trace: "Claude Code writes a file, whose versions the client reads. The next turn is steered and stopped.",
    covers: ["WS-REPLY-1", "WS-STEER-1", "WS-STOP-TURN-1"],
    agent: "claude",
    isPortable: true,
    run: (url, { rig }) => withPython(url, PYTHON_WITH_AGENT, writingPrompt(rig), commandPrompt(rig)),
    adapt: asPlayback,
  },
  {
    id: "gateway/recorded/claude-failure",
    trace: "A turn fails, because the model rejects the requests of Claude Code. The next turn completes.",
    covers: ["WS-AGENT-1", "WS-TURN-11"],
    // Codex reports a failure in its own extension, which the gateway does not accept from the test agent.
    agent: "claude",
    isPortable: true,
    run: (url, { rig }) => failAndContinue(url, rig),
    adapt: asPlayback,
  },
  {
    id: "gateway/recorded/token",
    trace: "A client authenticates with a message, and checks its connection.",
    covers: ["WS-AUTH-1", "WS-PING-1"],
    authenticates: true,
    isPortable: true,
    run: async (url, { token }) => withToken(url, await token("owner")),
  },
  ...agentConversations("claude"),
  ...agentConversations("codex"),
  ...ACP_CONVERSATIONS,
  ...CONFIG_CONVERSATIONS,
  ...CONCORDANCE_CONVERSATIONS,
  ...REST_FLOWS,
  serviceConversation("Go", "claude"),
  serviceConversation("Java", "codex"),
];

function serviceConversation(language: "Go" | "Java", agent: "claude" | "codex"): Conversation {
  return {
    id: `rest/recorded/${language.toLowerCase()}`,
    trace: "A service runs a turn, renames its session, and reads its events.",
    covers: ["REST-FLOW-1"],
    agent,
    awaited: [],
    run: (url, { rig }) => withDriver(url, language, { agentType: agent, text: repeatedPrompt(rig, `Hello from ${language}`) }),
    adapt: asEcho,
  };
}
