import { X509Certificate } from "node:crypto";
import { readFileSync } from "node:fs";

const BLOCK = /-----BEGIN ([A-Z0-9 ]+)-----([^-]*)-----END \1-----/g;

/** Returns the certificates of a PEM file. @throws Error that explains what the file has instead */
export function certificatesIn(bytes: Buffer): string {
  const blocks = blocksIn(bytes, "CERTIFICATE");
  try {
    return blocks.map((block) => new X509Certificate(block).toString()).join("");
  } catch {
    throw new Error("has a damaged certificate");
  }
}

/** Returns the private key of a PEM file. @throws Error that explains what the file has instead */
export function privateKeyIn(bytes: Buffer): string {
  if (/[ ,]ENCRYPTED/.test(textOf(bytes))) throw new Error("has a key with a passphrase");
  return blocksIn(bytes, "PRIVATE KEY").join("");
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

/** OpenSSL silently skips blocks that are indented or incomplete, so they are found here and written in the standard form. */
function blocksIn(bytes: Buffer, kind: string): string[] {
  const text = textOf(bytes);
  if (/-----(BEGIN|END)/.test(text.replace(BLOCK, ""))) throw new Error("has an incomplete PEM block");
  const blocks = [...text.matchAll(BLOCK)].filter(([, label]) => label?.endsWith(kind));
  if (blocks.length === 0) throw new Error(`has no ${kind.toLowerCase()} in PEM format`);
  return blocks.map(
    ([, label, body = ""]) => `-----BEGIN ${label}-----\n${body.replace(/\s/g, "").replace(/.{1,64}/g, "$&\n")}-----END ${label}-----\n`,
  );
}

/** PEM is ASCII, so dropping zero bytes also decodes the UTF-16 that PowerShell writes. */
function textOf(bytes: Buffer): string {
  return bytes.toString().replaceAll("\0", "");
}
