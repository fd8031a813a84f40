import { expect, test } from "vitest";
import { openTestStorage } from "../storage/testing/test-storage.ts";
import { OperatorInvitations } from "./operator-invitations.ts";
import { GatewayDatabase } from "./platform-database.ts";
import { BY_HOST } from "./platform-entry.ts";

const DAY = 86_400_000;

test("the link for an operator works for 24 hours", async () => {
  let now = 1;
  const { storage } = await openTestStorage();
  const invitations = new OperatorInvitations(new GatewayDatabase(storage), () => now);
  const { token, expiresAt } = await invitations.create("main", BY_HOST);
  expect(expiresAt).toBe(DAY + 1);
  now = DAY;
  expect(await invitations.isOpen(token)).toBe(true);
  now = DAY + 1;
  expect(await invitations.isOpen(token)).toBe(false);
  expect(await invitations.accept(token, { userId: "ada", email: "ada@example.com" })).toBeNull();
  expect(await invitations.haveOperators()).toBe(false);
});
