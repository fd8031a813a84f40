import { createPrivateKey, type KeyObject } from "node:crypto";
import { invalidField } from "../../../../core/request/gateway-error.ts";

/** Word processors and chats replace hyphens by dashes. */
const ARMORED = /BEGIN\s*(?:RSA\s*)?PRIVATE\s*KEY\s*\p{Pd}+([^\p{Pd}]*)/gu;
/** Line ends as JSON, shells and URLs escape them. */
const ESCAPED_LINE_END = /(?<!\\)\\+[nrt]|%0[AD]/gi;
const MIN_BITS = 2048;
/** Values that people mistake for the key. */
const MISTAKES: readonly (readonly [RegExp, string])[] = [
  [/ENCRYPTED/, "The private key is protected by a passphrase."],
  [/OPENSSH|^ssh-|PuTTY/, "This is a key for SSH."],
  [/PUBLIC\s*KEY|CERTIFICATE/, "This is a public key or a certificate."],
  [/^SHA256:/, "This is the fingerprint of a key."],
  [/^[\da-f]{40}$/, "This is a client secret."],
  [/^(gh[opsu]|github_pat)_/, "This is an access token."],
  [/^.{0,500}\.pem$/, "This is the name of a file, not its content."],
];

/**
 * Reads the private key of a GitHub App, also if it was changed on its way: on one line, quoted, indented, with escaped line ends, without
 * its first and last line, or encoded once more. Pure.
 *
 * @throws GatewayError INVALID_MESSAGE, which never repeats the text
 */
export function readPrivateKey(given: string): KeyObject {
  const decoded = Buffer.from(given, "base64").toString("latin1");
  const text = (decoded.includes("-----BEGIN") ? decoded : given).replace(ESCAPED_LINE_END, "\n").trim();
  const bodies = [...text.matchAll(ARMORED)].map(([, body = ""]) => body);
  if (new Set(bodies.map(base64In)).size > 1) throw invalid("The text has several private keys.");
  const key = parseKey(Buffer.from(base64In(bodies[0] ?? text), "base64"));
  if (key === null) {
    const mistake = MISTAKES.find(([pattern]) => pattern.test(text))?.[1];
    throw invalid(mistake ?? (bodies.length > 0 ? "The private key is incomplete or damaged." : "This is not a private key of RSA."));
  }
  if (key.asymmetricKeyType === "rsa" && (key.asymmetricKeyDetails?.modulusLength ?? 0) >= MIN_BITS) return key;
  throw invalid(`This is not a key of RSA with at least ${MIN_BITS} bits.`);
}

function base64In(text: string): string {
  return text.replace(/[^A-Za-z0-9+/]/g, "");
}

/** GitHub hands out PKCS #1, and some libraries make people convert it to PKCS #8. */
function parseKey(der: Buffer): KeyObject | null {
  for (const type of ["pkcs1", "pkcs8"] as const) {
    try {
      return createPrivateKey({ key: der, format: "der", type });
    } catch {
      // It may have the other format.
    }
  }
  return null;
}

function invalid(reason: string): Error {
  const remedy = "Use the whole .pem file that GitHub generates under “Private keys” in the settings of the App.";
  return invalidField("/privateKey", "must be the private key of a GitHub App", `${reason} ${remedy}`);
}
