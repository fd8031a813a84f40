import { expect, test } from "vitest";
import { ROUTES } from "../../../generated/gateway/routes.ts";
import { replaceAddresses } from "./named-members.ts";

async function replaced(operation: string, body: object) {
  const input = { body };
  const row = ROUTES.find((one) => one.operation === operation) ?? expect.unreachable();
  await replaceAddresses(row, input, async (reference) => reference.replace(/@.*/, ""));
  return input.body;
}

test.each([
  ["Billing.writeBudget", { members: { "ada@acme.example": { a: 1 }, bob: {} } }, { members: { ada: { a: 1 }, bob: {} } }],
  ["Integrations.write", { strangers: "ada@acme.example" }, { strangers: "ada" }],
  ["Rooms.create", { name: "a@b", members: ["ada@acme.example", "bob"] }, { name: "a@b", members: ["ada", "bob"] }],
  ["Rooms.update", { members: ["ada@acme.example"] }, { members: ["ada"] }],
  ["Rooms.update", { members: null }, { members: null }],
  ["Rooms.update", {}, {}],
  ["Members.create", { userId: "ada@acme.example" }, { userId: "ada@acme.example" }],
])("%s: only the fields of @namesMembers get IDs in %j", async (operation, body, expected) => {
  expect(await replaced(operation, body)).toStrictEqual(expected);
});

test("keys that name the same member are rejected", async () => {
  const twice = replaced("Billing.writeBudget", { members: { "ada@acme.example": {}, ada: {} } });
  await expect(twice).rejects.toMatchObject({ data: { details: [{ path: "/body/members" }] } });
});
