import { expect, test } from "vitest";
import type { Agent } from "#sdk";
import { actsUnasked, agentChoicesOf, lacksSandbox, sandboxNotes } from "./sandbox-notes.ts";

const CLAUDE = { agentType: "claude", kind: "acp", isDefault: true } as Agent;
const MODEL = { agentType: "model", kind: "ensemble", isDefault: false } as Agent;

test("an agent acts unasked by a policy, and in any mode that is not known to ask", () => {
  const inMode = (modeId: string, approves = false) => actsUnasked(CLAUDE, [{ settings: { modeId } }], approves, "auto");
  expect(["default", "plan", "read-only"].some((mode) => inMode(mode))).toBe(false);
  expect(["acceptEdits", "bypassPermissions", "agent-full-access", "yolo", "new"].every((mode) => inMode(mode))).toBe(true);
  expect(inMode("plan", true)).toBe(true);
  expect(actsUnasked(MODEL, [{}, { agentType: "claude" }], true)).toBe(false);
});

test("without a choice, the mode of the entry or of the agent decides", () => {
  const choices = [{ agentType: "claude" }, { agentType: "model" }];
  expect([CLAUDE, MODEL, { ...MODEL, modeId: "auto" }].map((agent) => actsUnasked(agent, choices, false))).toEqual([true, false, true]);
  expect(actsUnasked(CLAUDE, choices, false, "default")).toBe(false);
});

test("an agent whose programs are blocked does not count as running without a sandbox", () => {
  const shown = (blocksPrograms: boolean) => {
    const sandbox = { state: "unavailable", blocksPrograms, cause: "Missing.", remedy: "Install it.", exceptions: [] };
    return [lacksSandbox({ ...CLAUDE, sandbox }), sandboxNotes(sandbox)[0]?.title];
  };
  expect(shown(true)).toEqual([false, "Cannot run programs"]);
  expect(shown(false)).toEqual([true, "No sandbox"]);
});

test("steps inherit settings only from the same agent", () => {
  const steps = [{ type: "agent" }, { type: "agent", agentType: "model" }, { type: "approval" }];
  expect(agentChoicesOf({ steps, settings: { modeId: "plan" } }, { agentType: "claude", settings: { modeId: "auto" } })).toEqual([
    { agentType: "claude", settings: { modeId: "plan" } },
    { agentType: "model", settings: {} },
  ]);
});
