import { expect, test } from "vitest";
import type { PermissionOption } from "../../../../generated/gateway/types.ts";
import { knownAgentNamed } from "../../known-agents.ts";
import { PlanApproval } from "./plan-approval.ts";

const OPTIONS: PermissionOption[] = [
  { optionId: "exit-plan-auto", name: "Yes, and use auto mode", kind: "allow_always" },
  { optionId: "exit-plan-default", name: "Yes, manually approve edits", kind: "allow_once" },
  { optionId: "reject", name: "No, keep planning", kind: "reject_once" },
];

test.each([
  ["default", 0, "completed", "exit-plan-default", []],
  ["auto", 0, "completed", "exit-plan-auto", []],
  ["acceptEdits", 0, "completed", "exit-plan-default", ["acceptEdits"]],
  ["acceptEdits", 0, "failed", "exit-plan-default", []],
  ["acceptEdits", 2, "completed", "exit-plan-default", []],
  ["acceptEdits", 3, "completed", "reject", []],
])("after the mode %s, option %i of a plan whose call has %s sends %s and sets %j", async (modeId, index, status, sent, modes) => {
  const set: string[] = [];
  const setup = { known: knownAgentNamed("@agentclientprotocol/claude-agent-acp"), modeBeforePlan: { modeId, name: modeId } };
  const approval = new PlanApproval(setup, (mode) => set.push(mode));
  const chosen = await approval.ask("call", OPTIONS, async (offered) => {
    expect(offered[0]?.kind).toBe("allow_once");
    return offered[index]?.optionId;
  });
  approval.update({ toolCallId: "other", status: "completed" });
  expect(set).toEqual([]);
  approval.update({ toolCallId: "call", status });
  expect([chosen, set]).toEqual([sent, modes]);
});
