import { createPrivateKey, type KeyObject } from "node:crypto";
import { invalidField } from "../../../../core/request/gateway-error.ts";

const MIN_BITS = 2048;

/**
 * Checks the private key of a GitHub App, and returns it as PEM in the standard form. Pure.
 *
 * @throws GatewayError INVALID_MESSAGE, which never repeats the text
 */
export function checkedPrivateKey(pem: string): string {
  // OpenSSL would ignore all but the first.
  if (pem.split("-----BEGIN").length > 2) throw invalid("The text has several keys or certificates.");
  let key: KeyObject;
  try {
    key = createPrivateKey(pem);
  } catch {
    throw invalid("This is not a private key in PEM format, with its line breaks and without a passphrase.");
  }
  const bits = key.asymmetricKeyDetails?.modulusLength ?? 0;
  if (key.asymmetricKeyType !== "rsa" || bits < MIN_BITS) throw invalid(`This is not a key of RSA with at least ${MIN_BITS} bits.`);
  return key.export({ type: "pkcs1", format: "pem" }).toString();
}

function invalid(reason: string): Error {
  const remedy = "Use the whole .pem file that GitHub generates under “Private keys” in the settings of the App.";
  return invalidField("/privateKey", "must be the private key of a GitHub App", `${reason} ${remedy}`);
}
