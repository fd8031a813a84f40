import { expect, test } from "vitest";
import { stub } from "../../../core/request/testing/access-checks.ts";
import { resolvePrompt, withoutGitSteps } from "../../branch/prompts.ts";
import { askToRun } from "../../permission-rules/testing/requests.ts";
import { repairPermissions } from "./repair-permissions.ts";

function policyOf({ permissions = "routine", isSandboxed = false, comments = [] as string[] } = {}) {
  const parts = {
    sessions: { sandboxPolicy: { isolationOf: () => (isSandboxed ? {} : undefined) } },
    storage: { layout: { workspace: () => "/one" } },
    hooksPath: async () => null,
  };
  const landing = { options: { permissions }, repair: { comments }, approval: { tests: { command: "npm test", setupCommand: "npm ci" } } };
  return repairPermissions(stub({ parts, landing, key: {}, session: { record: {} } }));
}

test("the default allows the commands that its prompt names, and asks for others", async () => {
  const { permissions, allows, advice } = policyOf();
  expect(permissions).toBe("ask");
  for (const command of ["npm test", "npm ci"]) {
    expect(advice).toContain(`\n${command}\n`);
    expect(await allows?.(askToRun(command, "Always"))).toBe(true);
  }
  expect(await allows?.(askToRun("npm publish", "Always"))).toBe(false);
});

test("with comments, the default needs a sandbox", () => {
  expect(policyOf({ comments: ["digest"] })).toEqual({ permissions: "ask" });
  expect(policyOf({ comments: ["digest"], isSandboxed: true }).allows).toBeDefined();
});

test.each(["ask", "allow", "reject"])("the choice %s has no exceptions", (permissions) => {
  expect(policyOf({ permissions })).toEqual({ permissions });
});

test.each(["merge", "uncommitted"] as const)("the prompt for conflicts (%s) names the files, and no command of git", (kind) => {
  const prompt = withoutGitSteps(resolvePrompt(kind, ["a.js"], false));
  expect(prompt).toMatch(/Do not stage or commit.*"a.js"/s);
  expect(prompt).not.toContain("`git");
});
