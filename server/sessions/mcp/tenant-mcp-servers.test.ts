import { expect, test } from "vitest";
import { stub } from "../../core/request/testing/access-checks.ts";
import { BY_GATEWAY } from "../../core/storage/journal-entry.ts";
import { ALONE } from "../../core/util/gateways.ts";
import { McpSecrets } from "../../features/credentials/mcp-secrets.ts";
import { openPeople, TEST_SECRETS } from "../../identity/people/testing/test-people.ts";
import { McpConnections } from "./mcp-connections.ts";
import { McpServerStore } from "./mcp-server-store.ts";
import { bindingOf, type Grant } from "./oauth-grant.ts";
import { TenantMcpServers } from "./tenant-mcp-servers.ts";

const SERVER = { url: "http://127.0.0.1/mcp", oauth: { clientId: "entered", clientSecret: "secret" } };
const ISSUERS = { ada: "https://first.invalid", bob: "https://second.invalid" };

/** Returns a server without an issuer and with grants of two issuers, as an earlier version can have stored them. */
async function stage() {
  const { storage, add, clock } = await openPeople();
  await add("bob", "member");
  const context = { storage, secrets: TEST_SECRETS, now: () => ++clock.now };
  const secrets = { grants: new McpSecrets<Grant>(context, "mcp:"), pending: new McpSecrets(context, "mcp-pending:") };
  const store = new McpServerStore(storage, TEST_SECRETS);
  const servers = new TenantMcpServers(stub({ ...secrets, store, networks: ["127.0.0.1"], outdateAgents: async () => undefined }));
  const write = (oauth: object = {}) =>
    servers.write(
      stub({ membership: { tenantId: "acme" }, actor: BY_GATEWAY }),
      "tickets",
      { ...SERVER, oauth: { ...SERVER.oauth, ...oauth } },
      {},
    );
  await write();
  for (const [userId, issuer] of Object.entries(ISSUERS)) {
    const grant = { registration: { binding: bindingOf(SERVER), metadata: { issuer } }, tokens: { refresh: "token", renewAt: null } };
    await secrets.grants.write({ tenantId: "acme", userId }, "tickets", stub(grant), []);
  }
  const connections = new McpConnections(stub({ ...context, ...secrets, servers, gateways: ALONE }));
  const statusOf = async (userId: string) => (await connections.list({ tenantId: "acme", userId }))[0]?.status;
  return { write, statusOf, issuer: async () => (await servers.read("acme", "tickets")).view.oauth?.issuer };
}

test("a server that was connected without an issuer gets that of its oldest grant, and no other grant is used", async () => {
  const { statusOf, issuer } = await stage();
  expect([await statusOf("bob"), await issuer(), await statusOf("ada")]).toEqual(["disconnected", ISSUERS.ada, "connected"]);
});

test.each([
  [{ clientSecret: "new" }, "connected"],
  [{ scope: "other" }, "disconnected"],
])("such a server also gets its issuer if %j is changed before any use", async (change, status) => {
  const { write, statusOf, issuer } = await stage();
  await write(change);
  expect([await issuer(), await statusOf("ada")]).toEqual([ISSUERS.ada, status]);
});
