import { mkdtemp, readFile, rm, stat, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { readConfig } from "../config/environment.ts";
import { EncryptionKeys } from "./encryption-keys.ts";
import { SealedSecrets } from "./sealed-secrets.ts";

const [OLD, NEW] = [1, 2].map((byte) => ({ id: `key-${byte}`, value: Buffer.alloc(32, byte).toString("base64") })) as [Key, Key];
const OWNER = { tenantId: "acme", name: "sign-in-providers/acme" };
const SECRET = "pässword ✓";

interface Key {
  readonly id: string;
  readonly value: string;
}

async function newFile(): Promise<string> {
  const folder = await mkdtemp(join(tmpdir(), "sealed-"));
  onTestFinished(() => rm(folder, { recursive: true }));
  return join(folder, "encryption-keys");
}

test("a secret opens for its tenant, under its name, unchanged, and with its key; otherwise it does not", async () => {
  const file = await newFile();
  const secrets = (...keys: Key[]) => new SealedSecrets(new EncryptionKeys(keys, file));
  const sealed = await secrets(OLD).seal(OWNER, SECRET);
  expect(sealed).not.toMatch(/acme|"aad"/);
  expect(await secrets(OLD).seal(OWNER, SECRET)).not.toBe(sealed);
  expect(await secrets(NEW, OLD).open(OWNER, sealed)).toBe(SECRET);
  expect(JSON.parse(Buffer.from(JSON.parse(await secrets(NEW, OLD).seal(OWNER, "")).protected, "base64url").toString())).toEqual({
    alg: "dir",
    enc: "A256GCM",
    kid: NEW.id,
  });
  for (const owner of [
    { ...OWNER, tenantId: "globex" },
    { ...OWNER, name: "sign-in-providers/acme2" },
  ]) {
    await expect(secrets(OLD).open(owner, sealed)).rejects.toThrow("cannot be decrypted");
  }
  for (const field of ["ciphertext", "iv", "tag", "protected"]) {
    const jwe = JSON.parse(sealed) as Record<string, string>;
    const text = jwe[field] ?? "";
    const changed = JSON.stringify({ ...jwe, [field]: (text.startsWith("A") ? "B" : "A") + text.slice(1) });
    await expect(secrets(OLD).open(OWNER, changed), field).rejects.toThrow("cannot be decrypted");
  }
  for (const damaged of ["", "null", "{}", sealed.slice(1)]) await expect(secrets(OLD).open(OWNER, damaged)).rejects.toThrow("decrypted");
  await expect(secrets(NEW).open(OWNER, sealed)).rejects.toThrow('encrypted with the key "key-1", which is missing');
  await expect(stat(file)).rejects.toThrow("ENOENT");
});

test("without configured keys, the first secret creates a private file, which still counts when keys are configured later", async () => {
  const file = await newFile();
  const keys = new EncryptionKeys([], file);
  const secrets = new SealedSecrets(keys);
  const sealed = await Promise.all([1, 2, 3].map(() => secrets.seal(OWNER, SECRET)));
  expect((await stat(file)).mode & 0o777).toBe(0o600);
  const later = new SealedSecrets(new EncryptionKeys([NEW], file));
  for (const one of sealed) expect(await later.open(OWNER, one)).toBe(SECRET);
  await writeFile(file, (await readFile(file, "utf8")).slice(0, -10));
  await expect(secrets.open(OWNER, sealed[0] ?? "")).rejects.toThrow("is damaged. Restore it");
  await expect(secrets.seal(OWNER, SECRET)).rejects.toThrow("is damaged. Restore it");
});

test("ENCRYPTION_KEYS takes keys of 32 bytes with different names, and no error shows one", () => {
  const text = ({ id, value }: Key) => `${id}:${value}`;
  expect(readConfig({ ENCRYPTION_KEYS: `${text(NEW)}, ${text(OLD)}` }).encryptionKeys).toEqual([NEW, OLD]);
  const short = Buffer.alloc(31, 7).toString("base64");
  for (const wrong of [OLD.value, `a:${short}`, `a b:${OLD.value}`, `:${OLD.value}`, `${text(OLD)},x`, `${text(OLD)},${text(OLD)}`]) {
    const read = () => readConfig({ ENCRYPTION_KEYS: wrong });
    expect(read, wrong).toThrow("ENCRYPTION_KEYS: must");
    expect(read, wrong).not.toThrow(OLD.value);
  }
});
