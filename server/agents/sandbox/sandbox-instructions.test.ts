import { expect, test } from "vitest";
import { sandboxInstructions } from "./sandbox-instructions.ts";
import { testIsolation } from "./testing/test-sandbox.ts";

const entry = { runtime: "acp", command: "agent" } as const;

test.each([
  [{ hosts: ["public", "db.example:5432"] }, "reaches only the public internet, db.example:5432."],
  [{ grants: { bound: "", session: "", tenant: "", repository: null } }, "Members may have permitted further ones."],
  [{ hosts: ["none"] }, "reaches no other hosts."],
  [{ hosts: ["public"], sessionHosts: ["a.example"] }, "reaches only a.example."],
  [{ hosts: Array.from({ length: 25 }, (_, index) => `${index}.example`) }, "19.example and 5 more."],
  [{ sharesNetwork: true }, "1 GiB of memory, which includes /tmp, and 1024 processes and threads. The network is that of the machine."],
])("the agent learns the rules %j", (rules, text) => {
  expect(sandboxInstructions(entry, testIsolation(rules))).toContain(text);
});

test("an agent without a sandbox or an entry learns nothing", () => {
  expect([sandboxInstructions(entry, undefined), sandboxInstructions(undefined, testIsolation())]).toEqual(["", ""]);
});
