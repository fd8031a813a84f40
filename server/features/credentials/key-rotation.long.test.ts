import { randomBytes } from "node:crypto";
import { expect, test } from "vitest";
import { ScriptedAgents } from "../../agents/testing/scripted-agents.ts";
import { EncryptionKeys } from "../../core/security/encryption-keys.ts";
import { SealedSecrets } from "../../core/security/sealed-secrets.ts";
import { BY_GATEWAY } from "../../core/storage/journal-entry.ts";
import { openTestStorage } from "../../core/storage/testing/test-storage.ts";
import type { SealedRecord } from "../../core/util/sealed-record.ts";
import { PROVIDER_SECRETS } from "../../identity/people/people-module.ts";
import { ProviderStore } from "../../identity/people/providers/provider-store.ts";
import { temporaryFolder } from "../../test/fixtures/temporary-folder.ts";
import { startTestGateway } from "../../test/fixtures/test-gateway.ts";
import { IntegrationStore } from "../integrations/integration-store.ts";
import { INTEGRATION_SECRETS } from "../integrations/integrations-module.ts";
import { KeyRotation } from "./key-rotation.ts";
import { sealedColumn } from "./sealed-column.ts";

const [OLD, NEW] = ["old", "new"].map((id) => ({ id, value: randomBytes(32).toString("base64") })) as [Key, Key];
const SIGNAL = new AbortController().signal;

interface Key {
  readonly id: string;
  readonly value: string;
}

/** Secrets in memory, which others change at the same time. */
class Secrets {
  readonly stored = new Map<string, string>();
  readonly sealer: SealedSecrets;
  /** Runs before a secret is replaced. */
  meanwhile: (name: string) => Promise<void> | void = () => undefined;

  constructor(keys: readonly Key[]) {
    this.sealer = new SealedSecrets(new EncryptionKeys(keys, "/nowhere"));
  }

  records = async (tenantId: string): Promise<SealedRecord[]> =>
    [...this.stored].map(([name, sealed]) => ({
      owner: { tenantId, name },
      sealed,
      replace: async (resealed) => {
        await this.meanwhile(name);
        if (this.stored.get(name) !== sealed) return false;
        this.stored.set(name, resealed);
        return true;
      },
    }));

  async put(name: string, value: string, keys: readonly Key[]): Promise<void> {
    this.stored.set(name, await new Secrets(keys).sealer.seal({ tenantId: "acme", name }, value));
  }

  async values(keys: readonly Key[]): Promise<string[]> {
    const { sealer } = new Secrets(keys);
    return Promise.all([...this.stored].map(([name, sealed]) => sealer.open({ tenantId: "acme", name }, sealed)));
  }
}

test("a rotation that is interrupted after any secret loses none, and the next one completes it", async () => {
  for (let after = 0; after < 4; after += 1) {
    const secrets = new Secrets([NEW, OLD]);
    for (const name of ["a", "b", "c"]) await secrets.put(name, `value of ${name}`, [OLD]);
    const rotation = new KeyRotation(secrets.sealer, [secrets.records]);
    const killed = new AbortController();
    let count = 0;
    secrets.meanwhile = () => {
      if (count++ === after) killed.abort();
    };
    await rotation.rotate("acme", killed.signal).catch((error: unknown) => expect(error).toBe(killed.signal.reason));
    expect(await secrets.values([NEW, OLD])).toEqual(["value of a", "value of b", "value of c"]);
    await rotation.rotate("acme", SIGNAL);
    expect(await secrets.values([NEW])).toEqual(["value of a", "value of b", "value of c"]);
    expect(await rotation.rotate("acme", SIGNAL)).toEqual({ reencrypted: 0, unreadable: [] });
  }
});

test("what changes or goes during a rotation is neither overwritten nor left with the old key", async () => {
  const secrets = new Secrets([NEW, OLD]);
  for (const name of ["a", "b"]) await secrets.put(name, "first", [OLD]);
  // Another gateway still has only the old key.
  let isChanged = false;
  secrets.meanwhile = async (name) => {
    if (name === "a" && !isChanged) await secrets.put("a", "second", [OLD]);
    if (name === "a") isChanged = true;
    if (name === "b") secrets.stored.delete("b");
  };
  expect(await new KeyRotation(secrets.sealer, [secrets.records]).rotate("acme", SIGNAL)).toEqual({ reencrypted: 1, unreadable: [] });
  expect(await secrets.values([NEW])).toEqual(["second"]);
});

test("a missing key makes only its secrets fail, and is named", async () => {
  const secrets = new Secrets([NEW]);
  await secrets.put("lost", "value", [OLD]);
  await secrets.put("kept", "value", [NEW]);
  const { reencrypted, unreadable } = await new KeyRotation(secrets.sealer, [secrets.records]).rotate("acme", SIGNAL);
  expect(reencrypted).toBe(0);
  expect(unreadable).toEqual([{ tenantId: "acme", subject: "lost", message: expect.stringContaining('the key "old", which is missing') }]);
});

test("secrets in the registry receive the new key, too: those of sign-in providers and integrations", async () => {
  const { storage } = await openTestStorage();
  const stores = (keys: readonly Key[]) => {
    const { sealer } = new Secrets(keys);
    return { sealer, providers: new ProviderStore(storage, sealer), integrations: new IntegrationStore(storage, sealer) };
  };
  const written = stores([OLD]);
  const endpoints = { authorization: "a", token: "b", keys: "c", userInfo: null, authentication: "client_secret_post" } as const;
  const provider = { name: "acme", company: "Acme", issuer: "https://login.acme.example", clientId: "d", role: null, endpoints };
  await written.providers.write("acme", provider, "a secret", null, BY_GATEWAY);
  const connection = { name: "github", settings: {}, secrets: { token: "a token" } };
  await written.integrations.write("acme", connection, "ada", null, { actor: BY_GATEWAY, userId: "ada", now: 0 });
  const sources = [PROVIDER_SECRETS, INTEGRATION_SECRETS].map((column) => sealedColumn(storage, column));
  const { reencrypted, unreadable } = await new KeyRotation(stores([NEW, OLD]).sealer, sources).rotate("acme", SIGNAL);
  expect([reencrypted, unreadable]).toEqual([2, []]);
  const { providers, integrations } = stores([NEW]);
  expect(await Promise.all((await providers.list("acme")).map((stored) => providers.secretOf("acme", stored)))).toEqual(["a secret"]);
  const [stored] = await integrations.list("acme");
  expect(stored && (await integrations.open("acme", stored)).secrets).toEqual({ token: "a token" });
});

test("operators replace the key of a gateway step by step, while agents use their credentials", async () => {
  const dataDir = await temporaryFolder();
  const names = Array.from({ length: 12 }, (_, index) => `KEY_${index}`);
  const start = async (encryptionKeys: Key[]) => {
    const agents = new ScriptedAgents(names);
    const gateway = await startTestGateway({ dataDir, catalogue: agents.catalogue, config: { encryptionKeys, operators: [] } });
    const call = async (method: string, path: string, body?: object) =>
      (await (await gateway.request(method, `/api/v1/credentials${path}`, body && { body })).json()) as Record<string, unknown>;
    const started = async () => {
      const client = await gateway.connect();
      const sessionId = await client.createSession("scripted");
      await client.join(sessionId);
      const ended = client.runTurn(sessionId, "go");
      (await agents.next()).complete();
      expect((await ended).type).toBe("turn_complete");
      return agents.context?.launchSettings.environment;
    };
    return { gateway, call, started };
  };
  const first = await start([OLD]);
  for (const name of names) await first.call("PUT", `/${name}`, { value: `value of ${name}` });
  const before = await first.call("GET", "/KEY_0");
  await first.gateway.close();

  const second = await start([NEW, OLD]);
  const rotating = second.call("POST", "/rotate", {});
  const written = second.call("PUT", "/KEY_1", { value: "changed meanwhile" });
  await second.started();
  expect(await rotating).toMatchObject({ keyId: "new", unreadable: 0 });
  await written;
  expect(await second.call("POST", "/rotate", {})).toEqual({ keyId: "new", reencrypted: 0, unreadable: 0, examples: [] });
  expect(await second.call("GET", "/KEY_0")).toMatchObject({ updatedAt: before["updatedAt"], updatedBy: before["updatedBy"] });
  const forbidden = await second.call("POST", "/rotate", { allTenants: true });
  expect(forbidden).toMatchObject({ code: "FORBIDDEN", status: 403 });
  await second.gateway.close();

  const third = await start([NEW]);
  expect(await third.started()).toEqual({
    ...Object.fromEntries(names.map((name) => [name, `value of ${name}`])),
    KEY_1: "changed meanwhile",
  });
  const audit = await (await third.gateway.request("GET", "/api/v1/journal?type=credential.key_rotated")).json();
  expect(audit).toMatchObject({ items: [{ subject: "credentials", data: { keyId: "new" } }] });
});
