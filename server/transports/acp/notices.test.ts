import { methods } from "@agentclientprotocol/sdk";
import { expect, test } from "vitest";
import { CWD, prompt, scriptedSession } from "./testing/acp-gateway.ts";

test("an editor is told live that the agent lost its context, and a replayed conversation does not have it", async () => {
  const { agents, editor, sessionId } = await scriptedSession();
  const answered = prompt(editor, sessionId, "go");
  const turn = await agents.next();
  turn.output.emit({ type: "context.restored", how: "lost", messages: 0, reason: "The log could not be read." });
  turn.output.text("Hello");
  turn.complete();
  await answered;
  const [notice, ...others] = editor.updates(sessionId).filter(({ sessionUpdate }) => sessionUpdate.startsWith("agent_"));
  expect(notice).toMatchObject({
    sessionUpdate: "agent_thought_chunk",
    content: { text: "The agent was restarted and does not know the earlier conversation: The log could not be read.\n\n" },
    _meta: { notice: "context.restored" },
  });
  expect(others).toMatchObject([{ sessionUpdate: "agent_message_chunk", content: { text: "Hello" } }]);

  const live = editor.updates(sessionId).length;
  await editor.agent.request(methods.agent.session.load, { sessionId, cwd: CWD, mcpServers: [] });
  const replayed = editor.updates(sessionId).slice(live);
  expect(replayed).toMatchObject([
    { sessionUpdate: "user_message_chunk", content: { text: "go" } },
    { sessionUpdate: "agent_message_chunk", content: { text: "Hello" } },
  ]);
});
