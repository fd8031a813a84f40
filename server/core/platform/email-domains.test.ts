import { expect, test } from "vitest";
import { BY_GATEWAY } from "../storage/journal-entry.ts";
import { openTestStorage } from "../storage/testing/test-storage.ts";
import { EmailDomains, normalizeDomain } from "./email-domains.ts";
import { GatewayDatabase } from "./platform-database.ts";

test("a domain is confirmed for one tenant, and covers its own addresses only", async () => {
  const { storage } = await openTestStorage();
  const database = new GatewayDatabase(storage);
  const domains = new EmailDomains(database, () => 7);
  expect(await domains.confirmedDomains("acme")).toEqual([]);
  expect(await domains.confirm("acme", "acme.example", BY_GATEWAY)).toBe(true);
  expect(await domains.confirm("acme", "acme.example", BY_GATEWAY)).toBe(false);
  expect(await domains.confirm("acme", "acme-labs.example", BY_GATEWAY)).toBe(true);
  expect(await domains.confirm("globex", "globex.example", BY_GATEWAY)).toBe(true);
  expect(await domains.confirmedDomains("acme")).toEqual(["acme-labs.example", "acme.example"]);
  const covered = ["ada@acme.example", "Ada@ACME.example", '"a@globex.example"@acme.example'];
  const foreign = [
    "ada@globex.example",
    "ada@mail.acme.example",
    "ada@acme.example.evil.example",
    "acme.example",
    "@",
    "",
    "ada@acme.example@x.example",
  ];
  for (const email of covered) expect(await domains.covers("acme", email), email).toBe(true);
  for (const email of foreign) expect(await domains.covers("acme", email), email).toBe(false);

  expect(await domains.remove("acme", "globex.example", BY_GATEWAY)).toBe(false);
  expect(await domains.remove("acme", "acme.example", BY_GATEWAY)).toBe(true);
  expect(await domains.covers("acme", "ada@acme.example")).toBe(false);
  expect(await domains.list()).toEqual([
    { tenantId: "acme", domain: "acme-labs.example", confirmedAt: 7 },
    { tenantId: "globex", domain: "globex.example", confirmedAt: 7 },
  ]);
  // What changed nothing is not recorded.
  expect(await database.query("SELECT type, subject FROM journal ORDER BY sequence", [])).toEqual([
    { type: "mail_domain.confirmed", subject: "mail-domains/acme.example" },
    { type: "mail_domain.confirmed", subject: "mail-domains/acme-labs.example" },
    { type: "mail_domain.confirmed", subject: "mail-domains/globex.example" },
    { type: "mail_domain.removed", subject: "mail-domains/acme.example" },
  ]);
});

test.each([
  ["Acme.Example", "acme.example"],
  ["bücher.example", "xn--bcher-kva.example"],
  ["a.b.example", "a.b.example"],
  [`${"a".repeat(63)}.example`, `${"a".repeat(63)}.example`],
  [`${"a".repeat(64)}.example`, null],
  [`${"a.".repeat(123)}example`, `${"a.".repeat(123)}example`],
  [`${"a.".repeat(124)}example`, null],
  ["localhost", null],
  ["10.0.0.1", null],
  ["ada@acme.example", null],
  ["*.acme.example", null],
  ["acme.example.", null],
  ["-acme.example", null],
  ["acme.example/x", null],
  ["acme.example:25", null],
  ["acme%2Eexample", null],
  [" acme.example", null],
  ["", null],
])("the email domain %j is stored as %j", (text, domain) => {
  expect(normalizeDomain(text)).toBe(domain);
});
