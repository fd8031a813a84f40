import { expect, test } from "vitest";
import { COMMANDS } from "./credentials.ts";

test("a rotation fails if a secret keeps an earlier key", async () => {
  const body = { keyId: "new", reencrypted: 2, unreadable: 1, examples: [{ tenantId: "main", message: "The key is missing." }] };
  const rest = { credentials: { rotate: async () => ({ body }) } };
  expect(await COMMANDS.find(({ name }) => name === "credentials rotate")?.run?.({ options: {}, rest } as never)).toMatchObject({
    note: "Encrypted 2 secrets with the key new.\nmain: The key is missing.",
    exitCode: 1,
  });
});
