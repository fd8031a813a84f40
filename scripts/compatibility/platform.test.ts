import { cp, readdir } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import { EmailDomains } from "../../server/core/platform/email-domains.ts";
import { GatewayDatabase } from "../../server/core/platform/platform-database.ts";
import { openTestStorage } from "../../server/core/storage/testing/test-storage.ts";
import { temporaryFolder } from "../../server/test/fixtures/temporary-folder.ts";
import { startTestGateway } from "../../server/test/fixtures/test-gateway.ts";
import { RELEASED } from "./releases.ts";

/** Databases of each format, written by `record-platform.ts`. */
const FORMATS = (await readdir(RELEASED)).filter((name) => name.startsWith("platform-"));

test.each(FORMATS)("operators, email domains and memberships of %s are read whole", async (format) => {
  const dataDir = await temporaryFolder();
  await cp(new URL(`${format}/platform.db`, RELEASED), join(dataDir, "platform.db"));
  const { storage } = await openTestStorage(dataDir);
  const platform = new GatewayDatabase(storage);
  expect(await new EmailDomains(platform, Date.now).confirmedDomains("main")).toEqual(["acme.example"]);
  expect(await platform.query("SELECT * FROM operators", [])).toEqual([{ user_id: "ada", email: "ada@acme.example", created_at: 1 }]);
  expect(await platform.query("SELECT * FROM memberships", [])).toEqual([{ user_id: "ada", tenant_id: "main" }]);
  expect(await platform.query("SELECT type, actor FROM journal", [])).toEqual([{ type: "mail_domain.confirmed", actor: "operator:host" }]);
});

test.each(FORMATS)("the tenants and flags of %s keep their effect", async (format) => {
  const dataDir = await temporaryFolder();
  await cp(new URL(`${format}/platform.db`, RELEASED), join(dataDir, "platform.db"));
  const gateway = await startTestGateway({ dataDir, withTokens: true });
  const flagsOf = async (tenantId: string) => (await gateway.request("GET", "/api/v1/me/flags", { token: `${tenantId}~ada` })).json();
  expect(await flagsOf("main")).toEqual({ flags: ["new-editor"] });
  expect(await flagsOf("globex")).toMatchObject({ code: "TENANT_SUSPENDED" });
  expect(await flagsOf("initech")).toMatchObject({ code: "TENANT_ARCHIVED" });
});
