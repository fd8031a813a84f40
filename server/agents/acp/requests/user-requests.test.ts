import { mkdir, realpath, symlink, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import { LIMITS } from "../../../../generated/gateway/limits.ts";
import { stub } from "../../../core/request/testing/access-checks.ts";
import { temporaryFolder } from "../../../test/fixtures/temporary-folder.ts";
import type { AgentContext, AgentPermission } from "../../runtime/agent-runtime.ts";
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

test("a write that would replace a file is not offered as a new file, and reveals nothing outside of the workspace", async () => {
  const outside = await realpath(await temporaryFolder());
  const root = join(outside, "workspace");
  await mkdir(root);
  const files = { "mine.txt": "mine", "image.png": "\0", "huge.txt": "a".repeat(LIMITS.fileBytes + 1), "../secret": "secret" };
  for (const [path, text] of Object.entries(files)) await writeFile(join(root, path), text);
  await symlink("../secret", join(root, "link"));
  const paths = [...Object.keys(files), join(outside, "secret"), "link", "new.txt"];
  const content = paths.map((path) => ({ type: "diff", path, oldText: null, newText: "theirs" }));
  let shown: AgentPermission["content"];
  const turn = {
    mapper: { toolCall: () => ({ content: [...content, { ...content[0], oldText: "a part" }] }) },
    askUser: (signal: AbortSignal, ask: (signal: AbortSignal) => unknown) => ask(signal),
    output: {
      async requestPermission(permission: AgentPermission) {
        shown = permission.content;
        return { dismissed: true };
      },
    },
  };
  const planApproval = new PlanApproval(stub({ known: undefined, modeBeforePlan: undefined }), () => expect.fail());
  const context = { root, turn, planApproval, isAllowed: undefined, keepFile: undefined };
  await requestPermission(stub(context), stub({ toolCall: {}, options: OPTIONS }), new AbortController().signal);
  const note = expect.stringContaining("cannot be shown");
  expect(shown).toMatchObject(["mine", note, note, null, null, null, null, "a part"].map((oldText) => ({ oldText, newText: "theirs" })));
});
