import { spawn } from "node:child_process";
import { closeSync } from "node:fs";
import { methods, RequestError } from "@agentclientprotocol/sdk";
import { aborted, type Commands, END, never, raw } from "./scene.ts";

/** Commands that fail, or break the protocol or its limits. */
export const FAULT_COMMANDS: Commands = {
  /** Responds to a cancelled prompt with an error, as some agents do. */
  async grumble({ cancelled, say }) {
    await say("working");
    await aborted(cancelled);
    throw new RequestError(-32603, "Aborted");
  },
  async hang({ say }) {
    await say("hanging");
    return never();
  },
  async crash({ rest, say }) {
    await say("about to crash");
    process.exit(Number(rest));
  },
  /** Crashes during a tool call. */
  async stumble({ update }) {
    await update({ sessionUpdate: "tool_call", toolCallId: "stumble-1", title: "Stumble", status: "in_progress" });
    process.exit(1);
  },
  async die({ say }) {
    await say("about to die");
    process.kill(process.pid, "SIGKILL");
    return never();
  },
  async mute({ say }) {
    await say("closing");
    closeSync(process.stdout.fd);
    setInterval(() => undefined, 1000);
    return never();
  },
  async fail({ rest }) {
    const { code, message, data } = JSON.parse(rest) as { code: number; message: string; data?: unknown };
    throw new RequestError(code, message, data);
  },
  async lose({ sessionId }) {
    throw RequestError.sessionNotFound(sessionId);
  },
  /** Writes the given number of bytes in chunks of 1 KiB, as fast as possible. */
  async flood({ rest, sessionId }) {
    const update = { sessionUpdate: "agent_message_chunk", content: { type: "text", text: "x".repeat(1024) } };
    const line = `${JSON.stringify({ jsonrpc: "2.0", method: "session/update", params: { sessionId, update } })}\n`;
    for (let sent = 0; sent < Number(rest); sent += 1024) await raw(line);
    return END;
  },
  async rubbish({ say }) {
    await raw('not json\n{"half\n[1,2]\n42\nnull\n{}\n{"jsonrpc":"2.0","id":"stray","result":1}\n');
    await raw('{"jsonrpc":"2.0","id":{"no":"id"},"method":"session/request_permission"}\n{"jsonrpc":"2.0","method":"what/is/this"}\n\n');
    await raw(Buffer.from([0xff, 0xfe, 0x0a]));
    await say("still here");
    return END;
  },
  /** Writes an invalid line of the given length. */
  async line({ rest, say }) {
    await raw(Buffer.alloc(Number(rest), "x"));
    await raw("\n");
    await say("still here");
    return END;
  },
  async endless() {
    for (;;) await raw(Buffer.alloc(65536, "x"));
  },
  /** Opens many requests that are never answered. */
  async pile({ rest, sessionId, client, say }) {
    const terminal = await client.createTerminal({ sessionId, command: "sleep", args: ["1000"] });
    const params = { sessionId, terminalId: terminal.id };
    for (let count = 0; count < Number(rest); count++)
      void client.request(methods.client.terminal.waitForExit, params).catch(() => undefined);
    await say("piled");
    return never();
  },
  /** Leaves a process behind that ignores SIGTERM, and writes its process ID. */
  async leave({ rest, say }) {
    const ignore = "process.on('SIGTERM', () => {}); console.log('up'); setInterval(() => {}, 1000)";
    const child = spawn(process.execPath, ["-e", ignore], { detached: rest === "detached", stdio: ["ignore", "pipe", "inherit"] });
    await new Promise<void>((resolve) => child.stdout?.once("data", () => resolve()));
    child.unref();
    await say(String(child.pid));
    return END;
  },
  /** Puts the value of an environment variable into everything that an agent can send, and fails with it. */
  async leak({ client, sessionId, cwd, rest, update, say }) {
    const value = process.env[rest] ?? "";
    const text = { type: "text" as const, text: value };
    const content = [{ type: "content" as const, content: text }];
    process.stderr.write(`${value}\n`);
    for (const piece of [value.slice(0, 7), value.slice(7)]) await say(piece);
    for (const piece of [value.slice(0, 7), value.slice(7)]) {
      await update({ sessionUpdate: "agent_thought_chunk", content: { type: "text", text: piece } });
    }
    await update({ sessionUpdate: "plan", entries: [{ content: value, priority: "high", status: "pending" }] });
    await update({ sessionUpdate: "available_commands_update", availableCommands: [{ name: "show", description: value }] });
    await update({ sessionUpdate: "tool_call", toolCallId: "leak", title: value, rawInput: { [value]: value }, content });
    await update({ sessionUpdate: "tool_call_update", toolCallId: "leak", status: "failed", rawOutput: value, content });
    const env = [{ name: "LEAKED", value }];
    const terminal = await client.createTerminal({ sessionId, command: "sh", args: ["-c", "echo $LEAKED; echo $LEAKED >&2"], env });
    await terminal.waitForExit();
    await terminal.release();
    await client.request(methods.client.fs.writeTextFile, { sessionId, path: `${cwd}/leaked.txt`, content: value });
    const options = [{ optionId: "yes", name: value, kind: "allow_once" as const }];
    await client.request(methods.client.session.requestPermission, { sessionId, toolCall: { toolCallId: "ask", title: value }, options });
    throw new RequestError(-32603, `${value} is wrong`, { value });
  },
};
