import { expect, test } from "vitest";
import { memberWithout, outcomeOf, pass, stub } from "../../core/request/testing/access-checks.ts";
import { TenantAgents } from "./tenant-agents.ts";

const MODEL = { api: "openai", model: "small", apiKey: "KEY" };

test.each([
  [{ command: "agent" }, /^FORBIDDEN/],
  [{ ...MODEL, tools: ["files", "run"] }, /^FORBIDDEN/],
  [{ ...MODEL, tools: ["files"] }, /^passed/],
])("without a sandbox, a tenant adds only agents that run no programs: %j", async (body, withoutSandbox) => {
  const write = (hasSandbox: boolean) => {
    const sandboxPolicy = { isolationOf: () => (hasSandbox ? {} : undefined) };
    const options = { store: { list: pass }, catalogue: { entries: new Map() }, limits: { networks: [] }, config: {}, sandboxPolicy };
    return outcomeOf(() => new TenantAgents(stub(options)).write(stub({ membership: memberWithout() }), "own", stub(body), {}));
  };
  expect(await write(false)).toMatch(withoutSandbox);
  expect(await write(true)).toBe("passed");
});
