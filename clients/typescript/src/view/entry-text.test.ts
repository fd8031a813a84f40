import { expect, test } from "vitest";
import type { AuditEntry } from "../generated/types.ts";
import { describeEntry } from "./entry-text.ts";

test.each([
  ["webhook.deleted", "deleted the webhook"],
  ["prompt_template.created", "created the prompt template"],
  ["api_key.created", "created the API key"],
  ["prompt_template.shared", "prompt template shared:"],
])("an entry of the type %s reads as: %s", (type, action) => {
  const entry = { type, subject: "things/1", actor: "user:ada", data: {} } as AuditEntry;
  expect(describeEntry(entry)).toEqual({ who: "ada", action, resource: "1" });
});
