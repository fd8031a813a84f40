import { generateKeyPairSync, X509Certificate } from "node:crypto";
import { mkdtemp, rename, rm, symlink, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import { createLogger } from "../observability/logger.ts";
import { createAuthority, createCertificate } from "../testing/certificates.ts";
import { temporaryFolder } from "../testing/temporary-folder.ts";
import { TlsFiles } from "./tls-files.ts";

type Changes = Partial<Record<"cert" | "key" | "ca", string | Buffer>>;

const [root, otherRoot] = await Promise.all([createAuthority(), createAuthority()]);
const first = await createCertificate(root);
const second = await createCertificate(root, { days: 2 });
const foreign = await createCertificate(otherRoot, { days: 3 });
const otherKind = generateKeyPairSync("ed25519").privateKey;
const expiry = ({ cert }: { cert: string }) => Date.parse(new X509Certificate(cert).validTo);

/** Opens files behind a link, which `swap` replaces as Kubernetes does. */
async function mounted() {
  const folder = await temporaryFolder();
  const link = join(folder, "..data");
  const swap = async (changes: Changes) => {
    const version = await mkdtemp(join(folder, "version-"));
    for (const [name, text] of Object.entries({ ...first, ca: root.cert, ...changes })) await writeFile(join(version, name), text);
    await symlink(version, `${link}.new`);
    await rename(`${link}.new`, link);
  };
  await swap({});
  const paths = { cert: join(link, "cert"), key: join(link, "key"), ca: join(link, "ca") };
  const open = () => TlsFiles.open({ ...paths, mode: "require" }, "127.0.0.1");
  const files = await open();
  const warnings: string[] = [];
  const logger = createLogger("warn", null, { write: (line) => warnings.push(line) });
  const reload = async () => {
    await files.reload(logger);
    return [files.current.expiresAt.node, files.problem !== null];
  };
  return { files, paths, swap, open, reload, warnings };
}

test("a certificate and its key are adopted when both are written", async () => {
  const { paths, reload } = await mounted();
  await writeFile(paths.cert, second.cert);
  expect(await reload()).toEqual([expiry(first), true]);
  await rm(paths.key);
  expect(await reload()).toEqual([expiry(first), true]);
  await writeFile(paths.key, second.key);
  expect(await reload()).toEqual([expiry(second), false]);
});

test("the second authority of a bundle is trusted, also through an intermediate one", async () => {
  const { files, swap, reload } = await mounted();
  const middle = await createAuthority(otherRoot);
  const { cert, key } = await createCertificate(middle, { days: 4 });
  await swap({ cert: cert + middle.cert, key, ca: root.cert + otherRoot.cert });
  expect(await reload()).toEqual([expiry({ cert }), false]);
  expect(files.current.expiresAt.authority).toBe(expiry(otherRoot));
});

test("a file may have both the key and the certificate", async () => {
  const { swap, reload } = await mounted();
  const both = `Bag Attributes\n${second.cert}\n${second.key}`;
  await swap({ cert: both, key: both });
  expect(await reload()).toEqual([expiry(second), false]);
});

test.each<[string, Changes]>([
  ["does not belong", { key: second.key }],
  ["does not belong", { key: otherKind.export({ type: "pkcs8", format: "pem" }) }],
  ["passphrase", { key: otherKind.export({ type: "pkcs8", format: "pem", cipher: "aes-128-cbc", passphrase: "test" }) }],
  ["--tls-cert has no certificate", { cert: "" }],
  ["--tls-ca has an incomplete", { ca: root.cert + otherRoot.cert.slice(0, 100) }],
  ["--tls-ca has a damaged", { ca: root.cert + otherRoot.cert.replace("MII", "AAA") }],
  ["--tls-ca has a damaged or indented", { ca: root.cert + otherRoot.cert.replaceAll("\n", "\n  ") }],
  ["not trusted", foreign],
  ["has expired", await createCertificate(root, { days: -1 })],
  ["not valid for 127.0.0.1", await createCertificate(root, { ip: "127.0.0.2" })],
])("broken files prevent a start, and are logged once by a running node: %s", async (reason, changes) => {
  const { swap, open, reload, warnings } = await mounted();
  await swap(changes);
  await expect(open()).rejects.toThrow(reason);
  await reload();
  expect(await reload()).toEqual([expiry(first), true]);
  expect(warnings).toEqual([expect.stringContaining(reason)]);
  await swap({});
  expect(await reload()).toEqual([expiry(first), false]);
});
