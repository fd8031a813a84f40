import { test } from "vitest";
import { expectNeeds, pass, stub } from "../../core/request/testing/access-checks.ts";
import { WebhooksOperations } from "./webhooks-operations.ts";

test.each(["create", "update"] as const)("a webhook receives the journal, so `%s` needs audit:read", async (name) => {
  const webhooks = { read: async () => ({ id: "webhook", version: 1 }), insert: pass, update: pass };
  const operations = new WebhooksOperations(stub({ webhooks, now: Date.now }));
  await expectNeeds(["audit:read"], (membership) => operations[name](stub({ body: {} }), stub({ membership })));
});
