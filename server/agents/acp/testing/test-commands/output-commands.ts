import type { PromptResponse, SessionUpdate } from "@agentclientprotocol/sdk";
import { type Commands, END } from "./scene.ts";

/** Commands that send updates, or report what the agent has received. */
export const OUTPUT_COMMANDS: Commands = {
  async say({ rest, say }) {
    for (const word of rest.split(" ")) await say(word);
    return END;
  },
  async think({ rest, update }) {
    await update({ sessionUpdate: "agent_thought_chunk", content: { type: "text", text: rest } });
    return END;
  },
  /** Runs a turn in a new session of a gateway, and repeats its answer. Takes the gateway's URL, a token and the prompt. */
  async delegate({ rest, update, say }) {
    const [url, token, ...words] = rest.split(" ");
    const headers = { authorization: `Bearer ${token}`, "content-type": "application/json", "idempotency-key": crypto.randomUUID() };
    const request = { method: "POST", body: JSON.stringify({ agentType: "test", text: words.join(" ") }) };
    const started = await fetch(`${url}/api/v1/turns`, { ...request, headers: { ...headers, prefer: "wait=1" } });
    await update({ sessionUpdate: "tool_call", toolCallId: "call", title: "Call", status: "completed", rawOutput: await started.text() });
    const ended = await fetch(`${url}/api/v1/turns`, { ...request, headers });
    await say(((await ended.json()) as { text: string }).text);
    return END;
  },
  /** Sends the given updates. */
  async updates({ rest, update }) {
    for (const item of JSON.parse(rest) as SessionUpdate[]) await update(item);
    return END;
  },
  /** Sends an image of the given size, from a tool and as the answer. */
  async picture({ rest, update }) {
    const content = { type: "image" as const, mimeType: "image/png", data: Buffer.alloc(Number(rest), 1).toString("base64") };
    await update({
      sessionUpdate: "tool_call",
      toolCallId: "p",
      title: "Draw",
      status: "completed",
      content: [{ type: "content", content }],
    });
    await update({ sessionUpdate: "agent_message_chunk", content });
    return END;
  },
  async usage({ rest, update }) {
    const { used, cost, prompt } = JSON.parse(rest) as { used: number; cost?: number; prompt?: object };
    await update({
      sessionUpdate: "usage_update",
      used,
      size: 200_000,
      ...(cost === undefined ? {} : { cost: { amount: cost, currency: "USD" } }),
    });
    return { ...END, ...(prompt === undefined ? {} : { usage: prompt }) };
  },
  async reason({ rest }) {
    return { stopReason: rest } as PromptResponse;
  },
  async prompt({ prompt, say }) {
    await say(JSON.stringify(prompt));
    return END;
  },
  async mcp({ mcpServers, say }) {
    await say(JSON.stringify(mcpServers));
    return END;
  },
  async capabilities({ clientCapabilities, say }) {
    await say(JSON.stringify(clientCapabilities));
    return END;
  },
  async environment({ say }) {
    await say(JSON.stringify(process.env));
    return END;
  },
  async stderr({ rest }) {
    for (let line = 0; line < Number(rest); line++) process.stderr.write(`line ${line}\n`);
    return END;
  },
};
