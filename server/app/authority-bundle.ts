import { resolve } from "node:path";
import { getCACertificates } from "node:tls";
import { makePrivateFolder } from "../../packages/event-log/folder-access.ts";
import { AUTHORITY_BUNDLE, needsAuthorityBundle } from "../../packages/network/variables.ts";
import { replaceFile } from "../core/util/durable-files.ts";

/**
 * Lets programs other than Node.js trust `NODE_EXTRA_CA_CERTS`. Their variables replace the usual authorities, so the file has those too.
 * It is in the data folder, because agents outlive the gateway, and temporary files get deleted.
 */
export async function bundleAuthorities(dataDir: string): Promise<void> {
  // A restart keeps the environment.
  delete process.env[AUTHORITY_BUNDLE];
  if (!needsAuthorityBundle(process.env) || getCACertificates("extra").length === 0) return;
  const certificates = new Set([...getCACertificates("system"), ...getCACertificates("default")].map((text) => `${text.trim()}\n`));
  const file = resolve(dataDir, "authorities.pem");
  makePrivateFolder(dataDir);
  await replaceFile(file, [...certificates].join(""));
  process.env[AUTHORITY_BUNDLE] = file;
}
