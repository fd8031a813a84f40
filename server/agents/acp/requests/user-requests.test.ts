import { expect, test } from "vitest";
import { stub } from "../../../core/request/testing/access-checks.ts";
import type { AgentContext } from "../../runtime/agent-runtime.ts";
import { PlanApproval } from "./plan-approval.ts";
import { requestPermission } from "./user-requests.ts";

const OPTIONS = [
  { optionId: "once", name: "Yes", kind: "allow_once" },
  { optionId: "always", name: "Always allow", kind: "allow_always" },
];

test.each<[string, AgentContext["isAllowed"], number, string, string?]>([
  ["a rule allows a request once, without the user", async () => true, 0, "once"],
  ["the agent gets a single approval for what has become a rule", async (_request, optionId) => optionId === "always", 1, "once"],
  ["the agent keeps what no rule replaces", async () => false, 1, "always"],
  ["rules that fail allow nothing", () => Promise.reject(new Error("FORBIDDEN")), 1, "always"],
  ["no rule allows a command that was shortened", async () => true, 1, "always", "make … [20000000 bytes cut]\nmake"],
])("%s", async (_name, isAllowed, questions, optionId, command = "make") => {
  let asked = 0;
  const events: unknown[] = [];
  const turn = {
    mapper: { toolCall: () => ({ toolCallId: "c", input: { command } }) },
    askUser: (signal: AbortSignal, ask: (signal: AbortSignal) => unknown) => ask(signal),
    output: {
      emit: (event: unknown) => events.push(event),
      async requestPermission() {
        asked++;
        return { dismissed: false, optionId: "always" };
      },
    },
  };
  const { outcome } = await requestPermission(
    stub({ turn, isAllowed, planApproval: new PlanApproval(stub({ known: undefined, modeBeforePlan: undefined }), () => expect.fail()) }),
    stub({ toolCall: {}, options: OPTIONS }),
    new AbortController().signal,
  );
  expect([asked, outcome]).toEqual([questions, { outcome: "selected", optionId }]);
  expect(events).toEqual(asked === 0 ? [{ type: "tool_call_update", toolCallId: "c", allowedByRule: true }] : []);
});
