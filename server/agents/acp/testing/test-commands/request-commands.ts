import { setTimeout as delay } from "node:timers/promises";
import { methods, type PromptResponse, RequestError, type RequestPermissionResponse } from "@agentclientprotocol/sdk";
import { CANCELLED, type Commands, END, type Scene } from "./scene.ts";

/** Writes the result of a request, or its error code, as the answer. */
async function tell(scene: Scene, request: Promise<unknown>): Promise<PromptResponse> {
  const result = await request.catch((error: unknown) => ({ error: error instanceof RequestError ? error.code : String(error) }));
  await scene.say(JSON.stringify(result));
  return END;
}

/** Commands that use the client's files and terminals, or ask a user. */
export const REQUEST_COMMANDS: Commands = {
  /** Does everything that an agent can do, in the given number of rounds. Each round leaves a line in `ledger.txt`. */
  async story(scene) {
    const { client, sessionId, say, update, rest } = scene;
    for (let round = 1; round <= Number(rest); round++) {
      await scene.run("think", `thought ${round}`);
      for (let word = 1; word <= 20; word++) {
        await say(`${round}.${word} `);
        if (word % 5 === 0) await delay(2);
      }
      const toolCallId = `tool-${round}`;
      await update({ sessionUpdate: "tool_call", toolCallId, title: "Work", kind: "execute", status: "in_progress" });
      await client.request(methods.client.fs.writeTextFile, { sessionId, path: `${scene.cwd}/file.txt`, content: `round ${round}` });
      const args = ["-c", `echo ${round} >> ledger.txt; for i in 1 2 3; do echo "$i of ${round}"; sleep 0.01; done`];
      const terminal = await client.createTerminal({ sessionId, command: "sh", args, cwd: scene.cwd });
      await update({ sessionUpdate: "tool_call_update", toolCallId, content: [{ type: "terminal", terminalId: terminal.id }] });
      await terminal.waitForExit();
      await terminal.release();
      const { outcome } = await client.request<RequestPermissionResponse>(methods.client.session.requestPermission, {
        sessionId,
        toolCall: { toolCallId },
        options: [{ optionId: `yes-${round}`, name: "Yes", kind: "allow_once" }],
      });
      await update({ sessionUpdate: "tool_call_update", toolCallId, status: "completed" });
      await say(JSON.stringify(outcome));
    }
    return END;
  },
  async write(scene) {
    const [path = "", content = ""] = scene.rest.split(/ (.*)/s);
    return tell(scene, scene.client.request(methods.client.fs.writeTextFile, { sessionId: scene.sessionId, path, content }));
  },
  /** Writes a file in the workspace, using its absolute path. */
  async edit(scene) {
    const [name = "", content = ""] = scene.rest.split(/ (.*)/s);
    const path = `${scene.cwd}/${name}`;
    const { update, sessionId } = scene;
    const diff = { type: "diff" as const, path, oldText: null, newText: content };
    await update({
      sessionUpdate: "tool_call",
      toolCallId: "edit-1",
      title: `Write ${name}`,
      kind: "edit",
      status: "pending",
      rawInput: {},
    });
    await update({ sessionUpdate: "tool_call_update", toolCallId: "edit-1", rawInput: { path, content }, locations: [{ path, line: 1 }] });
    await scene.client.request(methods.client.fs.writeTextFile, { sessionId, path, content });
    await update({ sessionUpdate: "tool_call_update", toolCallId: "edit-1", status: "completed", content: [diff] });
    return END;
  },
  async read(scene) {
    const given = JSON.parse(scene.rest) as { path: string; line?: number; limit?: number };
    return tell(scene, scene.client.request(methods.client.fs.readTextFile, { sessionId: scene.sessionId, ...given }));
  },
  /** Runs a command in a terminal, shows it as a tool call, and writes its output as the answer. */
  async run(scene) {
    const { client, sessionId, update } = scene;
    const command = JSON.parse(scene.rest) as { command: string; args?: string[]; cwd?: string; outputByteLimit?: number };
    await update({
      sessionUpdate: "tool_call",
      toolCallId: "run-1",
      title: "Run",
      kind: "execute",
      status: "in_progress",
      rawInput: command,
    });
    const terminal = await client.createTerminal({ sessionId, ...command });
    const content = [{ type: "terminal" as const, terminalId: terminal.id }];
    await update({ sessionUpdate: "tool_call_update", toolCallId: "run-1", content });
    await terminal.waitForExit();
    const output = await terminal.currentOutput();
    await terminal.release();
    await update({ sessionUpdate: "tool_call_update", toolCallId: "run-1", status: "completed" });
    await scene.say(JSON.stringify(output));
    return END;
  },
  /** Starts a command in a terminal, and leaves it running after its first output. */
  async background(scene) {
    const { client, sessionId } = scene;
    const terminal = await client.createTerminal({ sessionId, ...(JSON.parse(scene.rest) as { command: string; args?: string[] }) });
    while ((await terminal.currentOutput()).output === "") await delay(5);
    return END;
  },
  /** Starts a command that does not exit, releases it, and reports its state. */
  async release(scene) {
    const { client, sessionId } = scene;
    const terminal = await client.createTerminal({ sessionId, ...(JSON.parse(scene.rest) as { command: string; args?: string[] }) });
    const ended = terminal.waitForExit();
    await terminal.release();
    await scene.say(JSON.stringify(await ended));
    return tell(scene, terminal.currentOutput());
  },
  async permission(scene) {
    const { client, sessionId } = scene;
    const toolCall = { toolCallId: "asked-1", title: "Delete everything", kind: "delete" as const, rawInput: { path: `${scene.cwd}/all` } };
    const { outcome } = await client.request<RequestPermissionResponse>(methods.client.session.requestPermission, {
      sessionId,
      toolCall,
      options: [
        { optionId: "yes", name: "Yes", kind: "allow_once" },
        { optionId: "no", name: "No", kind: "reject_once" },
      ],
    });
    await scene.say(JSON.stringify(outcome));
    return outcome.outcome === "cancelled" && scene.cancelled.aborted ? CANCELLED : END;
  },
  /** Requests permission. Like Codex, it cancels the prompt after a rejection, and discards the guidance that it has accepted. */
  async insist({ client, sessionId }) {
    const options = [{ optionId: "no", name: "No", kind: "reject_once" as const }];
    await client.request(methods.client.session.requestPermission, { sessionId, toolCall: { toolCallId: "asked-1" }, options });
    return CANCELLED;
  },
  /** Requests permission and cancels the request. */
  async withdraw(scene) {
    const abort = new AbortController();
    const request = scene.client.request(
      methods.client.session.requestPermission,
      { sessionId: scene.sessionId, toolCall: { toolCallId: "asked-1" }, options: [{ optionId: "yes", name: "Yes", kind: "allow_once" }] },
      { cancellationSignal: abort.signal },
    );
    // The response to another request proves that the client has read the first one.
    await scene.client.request("_unknown", {}).catch(() => undefined);
    setTimeout(() => abort.abort(), Number(scene.rest));
    return tell(scene, request);
  },
  async ask(scene) {
    const { client, sessionId } = scene;
    const properties = { name: { type: "string" as const, title: "Name" }, loud: { type: "boolean" as const } };
    return tell(
      scene,
      client.request(methods.client.elicitation.create, {
        mode: "form",
        sessionId,
        message: "Who are you?",
        requestedSchema: { type: "object", properties, required: ["name"] },
      }),
    );
  },
  /** Sends a request with the given method. */
  async request(scene) {
    const { method, params } = JSON.parse(scene.rest) as { method: string; params: object };
    return tell(scene, scene.client.request(method, { sessionId: scene.sessionId, ...params }));
  },
  /** Requests a file, and keeps writing while it waits. */
  async stuck({ client, sessionId, rest, say, cancelled }) {
    const reading = client.request(methods.client.fs.readTextFile, { sessionId, path: rest });
    await say("still talking");
    await reading.catch(() => undefined);
    return cancelled.aborted ? CANCELLED : END;
  },
  /** Polls the output of a command until it exits, then releases it without waiting. */
  async poll(scene) {
    const { client, sessionId } = scene;
    const terminal = await client.createTerminal({ sessionId, ...(JSON.parse(scene.rest) as { command: string; args?: string[] }) });
    for (;;) {
      const { exitStatus } = await terminal.currentOutput();
      if (exitStatus != null) break;
      await delay(5);
    }
    await terminal.release();
    return END;
  },
  /** Starts a command, shows it, and ends the turn without releasing it. */
  async forget(scene) {
    const { client, sessionId, update } = scene;
    const terminal = await client.createTerminal({ sessionId, ...(JSON.parse(scene.rest) as { command: string; args?: string[] }) });
    const content = [{ type: "terminal" as const, terminalId: terminal.id }];
    await update({ sessionUpdate: "tool_call", toolCallId: "run-1", title: "Run", status: "completed", content });
    await scene.say(terminal.id);
    return END;
  },
};
