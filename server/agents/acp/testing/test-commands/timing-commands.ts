import { spawn } from "node:child_process";
import { appendFileSync, existsSync } from "node:fs";
import { setTimeout as delay } from "node:timers/promises";
import { methods } from "@agentclientprotocol/sdk";
import { aborted, CANCELLED, type Commands, END, notification, raw } from "./scene.ts";

const haunting: NodeJS.Timeout[] = [];

/** Sends a message of Claude Code. */
const sendRaw = (message: object) => raw(`${JSON.stringify({ jsonrpc: "2.0", method: "_claude/sdkMessage", params: { message } })}\n`);
const listTasks = (tasks: object[]) => sendRaw({ type: "system", subtype: "background_tasks_changed", tasks });
const reportState = (state: string) => sendRaw({ type: "system", subtype: "session_state_changed", state });

/** Commands that take time, or continue after their response. */
export const TIMING_COMMANDS: Commands = {
  /** Works until it is cancelled. */
  async work({ cancelled, say, update, rest }) {
    await update({ sessionUpdate: "tool_call", toolCallId: "work-1", title: "Work", status: "in_progress" });
    await say(`working${rest}`);
    await aborted(cancelled);
    await say(" stopping");
    return CANCELLED;
  },
  /** Like `work`, but its tool call completes after 200 ms, unless the prompt is cancelled. */
  async toil({ cancelled, say, update }) {
    await update({ sessionUpdate: "tool_call", toolCallId: "toil-1", title: "Toil", status: "in_progress" });
    await say("toiling");
    await delay(200);
    await update({ sessionUpdate: "tool_call_update", toolCallId: "toil-1", status: cancelled.aborted ? "failed" : "completed" });
    await aborted(cancelled);
    await say(" stopping");
    return CANCELLED;
  },
  /** Works for the given time in ms without visible output. */
  async fidget({ rest, update }) {
    for (let passed = 0; passed < Number(rest); passed += 100) {
      await update({ sessionUpdate: "available_commands_update", availableCommands: [] });
      await delay(100);
    }
    return END;
  },
  /** Is silent for the given time in ms, between two words. */
  async pause({ say, rest }) {
    await say("before");
    await delay(Number(rest), undefined, { ref: false });
    await say(" after");
    return END;
  },
  /** Responds, and runs another command after the given time in ms: `later 200 say that is all`. */
  async later(scene) {
    const [ms = "", command = "", rest = ""] = scene.rest.split(/ (\S+) ?(.*)/s);
    await scene.say("answered");
    setTimeout(() => void scene.run(command, rest), Number(ms));
    return END;
  },
  /** Responds, and runs another command when a file of the workspace exists: `once go say that is all`. */
  async once(scene) {
    const [name = "", command = "", rest = ""] = scene.rest.split(/ (\S+) ?(.*)/s);
    await scene.say("answered");
    const check = setInterval(() => {
      if (!existsSync(`${scene.cwd}/${name}`)) return;
      clearInterval(check);
      void scene.run(command, rest);
    }, 5);
    return END;
  },
  /** Starts a command in the background as Claude Code does. When a file exists, it ends, and another command runs: `resume go say fixed`. */
  async resume(scene) {
    const [name = "", command = "", rest = ""] = scene.rest.split(/ (\S+) ?(.*)/s);
    await reportState("running");
    await listTasks([
      { task_id: "a", ambient: true },
      { task_id: "b", task_type: "local_bash", description: "Slow tests" },
    ]);
    await scene.update({
      sessionUpdate: "tool_call",
      toolCallId: "b",
      title: "test",
      status: "completed",
      rawInput: { run_in_background: true },
    });
    await scene.say("started");
    setImmediate(async () => {
      await reportState("idle");
      while (!existsSync(`${scene.cwd}/${name}`)) await delay(5, undefined, { ref: false });
      await listTasks([]);
      await reportState("running");
      await scene.run(command, rest);
      await sendRaw({ type: "result", origin: { kind: "task-notification" }, usage: { input_tokens: 30, output_tokens: 5 } });
      await reportState("idle");
    });
    return END;
  },
  /**
   * Works until it is cancelled. Like Claude Code, it works again when its background command was killed, and creates the file `continued`
   * unless it is cancelled again. It keeps listing the task of `resume` if the argument is `beside`.
   */
  async relapse({ cancelled, nextCancel, cwd, rest, say }) {
    const others = rest === "beside" ? [{ task_id: "b" }] : [];
    const command = spawn("sleep", ["1000"], { env: { ...process.env, CLAUDE_CODE_CHILD_SESSION: "1" }, stdio: "ignore" });
    command.once("exit", async () => {
      const again = nextCancel();
      await listTasks(others);
      await reportState("running");
      await Promise.race([aborted(again), delay(2000)]);
      if (!again.aborted) appendFileSync(`${cwd}/continued`, "");
      await reportState("idle");
      appendFileSync(`${cwd}/idle`, "");
    });
    await reportState("running");
    await listTasks([...others, { task_id: "c" }]);
    await say("working");
    await aborted(cancelled);
    await reportState("idle");
    return CANCELLED;
  },
  /** Asks without waiting, as Codex does. Its work after the answer fails with a message, and with `limit` at a usage limit. */
  async inquire({ client, sessionId, rest, say, update }) {
    const options = [{ optionId: "yes", name: "Yes", kind: "allow_once" as const }];
    const asked = client.request(methods.client.session.requestPermission, { sessionId, toolCall: { toolCallId: "asked-1" }, options });
    void asked.then(async () => {
      const pools = [{ poolId: "codex", meters: [{ status: "exceeded", resetsAt: "2999-01-01T00:00:00.000Z" }] }];
      if (rest === "limit") await raw(`${JSON.stringify({ jsonrpc: "2.0", method: "quota/status_update", params: { pools } })}\n`);
      await update({ sessionUpdate: "session_info_update", _meta: { codex: { threadStatus: { type: "systemError" } } } });
      await say("The provider refuses.");
    });
    await say("asked");
    return END;
  },
  /** Keeps writing after its turn has ended. */
  async haunt({ say }) {
    const timer = setInterval(() => void say("boo"), 1);
    haunting.push(timer);
    return END;
  },
  /** Stops writing. */
  async listen({ say }) {
    await delay(50);
    for (const timer of haunting) clearInterval(timer);
    await say("heard");
    return END;
  },
  /** Changes its mode the given number of times after its turn has ended. */
  async restless({ rest, sessionId }) {
    const change = (count: number) =>
      notification(sessionId, { sessionUpdate: "current_mode_update", currentModeId: count % 2 ? "auto" : "ask" });
    setTimeout(() => void raw(Array.from({ length: Number(rest) }, (_, count) => change(count + 1)).join("")), 20);
    return END;
  },
};
