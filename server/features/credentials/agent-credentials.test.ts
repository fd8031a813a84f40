import { expect, test, vi } from "vitest";
import { GatewayError } from "../../core/request/gateway-error.ts";
import { stub } from "../../core/request/testing/access-checks.ts";
import { SealedSecretError } from "../../core/security/sealed-secrets.ts";
import { temporaryFolder } from "../../test/fixtures/temporary-folder.ts";
import { agentCredentials } from "./agent-credentials.ts";
import { CredentialUsers } from "./credential-users.ts";
import { PersonalSecretsLookup } from "./personal-credentials.ts";

const BOB = { tenantId: "acme", userId: "bob" };
const [ANTHROPIC, OAUTH, OPENAI] = ["ANTHROPIC_API_KEY", "CLAUDE_CODE_OAUTH_TOKEN", "OPENAI_API_KEY"];
const ERRORS = new Map<string, Error>([
  ["SEALED", new SealedSecretError("The key is missing.")],
  ["AWAY", new GatewayError("CONFIG_UNAVAILABLE", "The store is away.")],
]);

const catalogueOf = (names: string[], fields: object = {}) => ({
  entries: new Map([["agent", { runtime: "acp", credentials: names }]]),
  credentials: () => names,
  apiKey: () => null,
  headerCredentials: () => [],
  secrets: () => [],
  ...fields,
});

/** Returns what an agent receives. The tenant has every credential but `MISSING`. */
function provide(catalogue: object, { own = null as object | null, starting = {}, signIn = null as { folder: string } | null } = {}) {
  const find = async (_tenantId: string, name: string) => {
    if (ERRORS.has(name)) throw ERRORS.get(name);
    return name === "MISSING" ? null : `shared-${name}`;
  };
  const personal = { use: async (_tenantId: string, { name }: { name: string }) => `own-${name}` };
  const signIns = { folderOfGateway: async () => signIn?.folder };
  const source = agentCredentials(
    stub({ credentials: { find }, personal, signIns, claim: async () => own, catalogue, developerTenant: "acme" }),
  );
  return source(stub({ tenantId: "acme", session: { agentType: "agent" }, ...starting }), stub({}));
}

test("an agent receives a member's keys in place of withheld ones, and all that it receives is secret", async () => {
  const own = { credentials: [{ name: OAUTH }, { name: "KEY" }], modelKeys: [OAUTH], withheld: [ANTHROPIC], signIn: null };
  const fields = { apiKey: () => "KEY", headerCredentials: () => ["HEADER", "MISSING"], secrets: () => ["of-the-entry"] };
  const catalogue = catalogueOf([ANTHROPIC, "TOKEN"], fields);
  expect(await provide(catalogue, { own })).toEqual({
    environment: { [ANTHROPIC]: "", TOKEN: "shared-TOKEN", [OAUTH]: `own-${OAUTH}` },
    apiKey: "own-KEY",
    headerCredentials: { HEADER: "shared-HEADER" },
    isPersonal: true,
    secrets: ["shared-TOKEN", `own-${OAUTH}`, "shared-HEADER", "own-KEY", "of-the-entry"],
  });
  expect(await provide(catalogue, { own, starting: { isTerminal: true } })).toEqual({ isPersonal: true });
});

test("the sign-in of the gateway goes neither to an agent with a key nor to one of a tenant, which gets nothing of a member", async () => {
  const signIn = { folder: await temporaryFolder() };
  expect((await provide(catalogueOf(["TOKEN"]), { signIn })).signInFolder).toBe(signIn.folder);
  expect((await provide(catalogueOf([OPENAI]), { signIn })).signInFolder).toBeUndefined();
  const own = { credentials: [{ name: "TOKEN" }], modelKeys: [], withheld: [], signIn };
  const provided = await provide(catalogueOf([]), { signIn, own, starting: { tenantCatalogue: catalogueOf(["TOKEN"]) } });
  expect([provided.signInFolder, provided.environment, provided.isPersonal]).toEqual([undefined, { TOKEN: "shared-TOKEN" }, false]);
});

test("the sign-in of the gateway goes to no other tenant, whose shared sessions need a key", async () => {
  const starting = { tenantId: "other", session: { agentType: "agent", credentialScope: "shared" } };
  const provided = await provide(catalogueOf([]), { signIn: { folder: await temporaryFolder() }, starting });
  expect(provided).toMatchObject({ signInFolder: undefined, needsKey: true });
});

test("the token of a subscription serves the gateway's own user and its owner, and nobody else", async () => {
  const starting = { tenantId: "other" };
  const inEntry = catalogueOf([], { entries: new Map([["agent", { runtime: "acp", env: { [OAUTH]: "token" } }]]) });
  for (const catalogue of [catalogueOf([OAUTH]), inEntry]) {
    await expect(provide(catalogue, { starting })).rejects.toThrow("serves only its owner");
    await expect(provide(catalogueOf([]), { starting: { ...starting, tenantCatalogue: catalogue } })).rejects.toThrow("only its owner");
    expect((await provide(catalogue, { starting: { ...starting, deletesIn: "shared" } })).environment).toEqual({ [OAUTH]: "" });
  }
  const own = { credentials: [{ name: OAUTH }], modelKeys: [OAUTH], withheld: [], signIn: null };
  expect((await provide(catalogueOf([OAUTH]), { own, starting })).environment).toEqual({ [OAUTH]: `own-${OAUTH}` });
  expect((await provide(catalogueOf([OAUTH]))).environment).toEqual({ [OAUTH]: `shared-${OAUTH}` });
});

test("a credential that is missing or unreadable stops an agent, unless it only deletes in the home of a session", async () => {
  for (const [name, reason] of Object.entries({ MISSING: "does not exist", SEALED: "key is missing", AWAY: "store is away" })) {
    await expect(provide(catalogueOf([name]), { starting: { deletesIn: "shared" } })).rejects.toMatchObject({
      failure: { code: "AGENT_UNAVAILABLE", message: expect.stringContaining(reason) },
    });
  }
  const { environment } = await provide(catalogueOf(["MISSING", "TOKEN"]), { starting: { deletesIn: { sessionId: "a" } } });
  expect(environment).toEqual({ TOKEN: "shared-TOKEN" });
});

test.each([
  [["UNUSED"], false, null],
  [["TOKEN"], false, { replaced: ["TOKEN"], withheld: [], revision: "id-TOKEN," }],
  [[OAUTH], true, { replaced: [OAUTH, ANTHROPIC], withheld: [ANTHROPIC], revision: `id-${OAUTH},` }],
  [[], true, { replaced: [ANTHROPIC, OAUTH, OPENAI], withheld: [ANTHROPIC, OAUTH, OPENAI], revision: "folder" }],
])("the credentials %j of a member (signed in: %s) withhold the keys that an agent could prefer", async (names, isSignedIn, summary) => {
  const entry = { runtime: "acp", command: "agent", credentials: ["TOKEN"], passEnv: [ANTHROPIC, OAUTH, OPENAI] };
  const lookup = new PersonalSecretsLookup(
    stub({ list: async () => names.map((name) => ({ name, id: `id-${name}` })) }),
    stub({ find: async () => (isSignedIn ? { folder: "folder" } : null) }),
    stub({ driven: () => ({ entry }) }),
  );
  expect(await lookup.summary(BOB, "agent")).toEqual(summary);
});

test("a changed credential concerns only the agents and MCP servers that use it", async () => {
  const outdateAgents = vi.fn();
  const servers = [
    { name: "git", summary: { credentials: { A: "OTHER", B: "TOKEN" } } },
    { name: "db", summary: { credentials: { TOKEN: "OTHER" } } },
    { name: "plain", summary: {} },
  ];
  const catalogues = { of: async () => ({ usersOf: (name: string) => (name === "TOKEN" ? ["coder"] : []) }) };
  const users = new CredentialUsers(stub({ catalogues, mcpStore: { list: async () => servers }, outdateAgents }));
  expect((await users.pathsIn("acme"))("TOKEN")).toEqual(["agents/coder", "mcp-servers/git"]);
  await users.changed("acme", ["TOKEN"]);
  expect(outdateAgents.mock.calls).toEqual([[{ tenantId: "acme", agentTypes: ["coder"], mcpServers: ["git"] }]]);
});
