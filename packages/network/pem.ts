import { createPrivateKey, X509Certificate } from "node:crypto";
import { readFileSync } from "node:fs";

const BLOCK = /-----BEGIN ([A-Z0-9 ]+)-----[^-]*-----END \1-----/g;

/**
 * Returns the certificates of a PEM file. The file is split here, because `X509Certificate` reads only the first one, and TLS silently
 * skips those that it cannot read.
 *
 * @throws Error that explains what the file has instead
 */
export function certificatesIn(bytes: Buffer): string {
  const text = bytes.toString();
  if (/-----(BEGIN|END)/.test(text.replace(BLOCK, ""))) throw new Error("has an incomplete PEM block");
  const blocks = [...text.matchAll(BLOCK)].filter(([, label]) => label?.endsWith("CERTIFICATE"));
  if (blocks.length === 0) throw new Error("has no certificate in PEM format");
  try {
    return blocks.map(([block]) => new X509Certificate(block).toString()).join("");
  } catch {
    throw new Error("has a damaged or indented certificate");
  }
}

/** Returns the private key of a PEM file. @throws Error that explains what the file lacks */
export function privateKeyIn(bytes: Buffer): string {
  try {
    return createPrivateKey(bytes).export({ type: "pkcs8", format: "pem" }).toString();
  } catch {
    throw new Error("has no private key in PEM format without a passphrase");
  }
}

/** Completes a sentence about a PEM file that could not be read or parsed. */
export function pemProblem(error: unknown): string {
  const { code, message } = error as NodeJS.ErrnoException;
  return code === undefined ? message : `cannot be read (${code})`;
}

/**
 * Returns a function that gives the current certificates of a file, or the last valid ones while it is broken.
 *
 * @throws Error for `pemProblem` if the file is not valid at first
 */
export function followCertificates(file: string): () => string {
  let bytes = readFileSync(file);
  let certificates = certificatesIn(bytes);
  return () => {
    try {
      const before = bytes;
      bytes = readFileSync(file);
      if (!bytes.equals(before)) certificates = certificatesIn(bytes);
    } catch {
      // The file may be half written.
    }
    return certificates;
  };
}
