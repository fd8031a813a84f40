import { createHmac, randomBytes } from "node:crypto";

const PREFIX = "whsec_";
const SECRET_BYTES = 32;

/** Returns a new secret in the format of Standard Webhooks. */
export function newSecret(): string {
  return PREFIX + randomBytes(SECRET_BYTES).toString("base64");
}

/**
 * Returns the headers by which an endpoint verifies a request as Standard Webhooks define it. Pure.
 *
 * @param secrets results of `newSecret`. Each of them signs, so that an endpoint may know any of them.
 * @param id stays the same when the request is repeated
 * @param now Unix milliseconds
 */
export function signatureHeaders(secrets: readonly string[], id: string, body: string, now: number): Record<string, string> {
  const time = String(Math.floor(now / 1000));
  const signatures = secrets.map((secret) => {
    const key = Buffer.from(secret.slice(PREFIX.length), "base64");
    return `v1,${createHmac("sha256", key).update(`${id}.${time}.${body}`).digest("base64")}`;
  });
  return { "webhook-id": id, "webhook-timestamp": time, "webhook-signature": signatures.join(" ") };
}
