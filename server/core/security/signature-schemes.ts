import { createHmac } from "node:crypto";
import { parsedJson } from "../util/json.ts";
import { isRecord } from "../util/objects.ts";
import { hashOfToken, isSameSecret } from "./tokens.ts";

/** Maximum difference in seconds between the clock and the time in a signature. An older request may be a copy that somebody has kept. */
export const SIGNATURE_SECONDS = 300;

/** A request as it was received. The names of its headers are in lower case. */
export interface SignedRequest {
  readonly headers: Readonly<Record<string, string | undefined>>;
  /** The body as it was sent, because signatures are made of its bytes. */
  readonly body: Buffer;
}

/** Parts of a request from which its signature is checked. */
interface Signed {
  readonly signatures: readonly string[];
  /** Text before the body in what is signed. */
  readonly prefix: string;
  /** Unix seconds, as sent; null if the service signs no time. */
  readonly time: string | null;
}

interface Scheme {
  readonly read: (header: (name: string) => string) => Signed;
  readonly encoding: "hex" | "base64";
  readonly key: (secret: string) => string | Buffer;
  /** ID that a delivery keeps when the service sends it again, from the signed parts of the request; null if there is none. */
  readonly deliveryId: (header: (name: string) => string, body: () => Record<string, unknown>) => unknown;
  /** Response to a request by which the service tests the URL; undefined for all other requests. */
  readonly answerToTest?: (header: (name: string) => string, body: () => Record<string, unknown>) => unknown;
}

const asText = (secret: string) => secret;

/** Place of signature, time and signed text in the requests of each service. */
const SCHEMES = {
  github: {
    read: (header) => ({ signatures: versioned("sha256=", [header("x-hub-signature-256")]), prefix: "", time: null }),
    encoding: "hex",
    key: asText,
    deliveryId: () => null,
    answerToTest: (header) => (header("x-github-event") === "ping" ? "pong" : undefined),
  },
  slack: {
    read: (header) => {
      const time = header("x-slack-request-timestamp");
      return { signatures: versioned("v0=", [header("x-slack-signature")]), prefix: `v0:${time}:`, time };
    },
    encoding: "hex",
    key: asText,
    deliveryId: (_header, body) => body()["event_id"],
    answerToTest: (_header, body) => (body()["type"] === "url_verification" ? body()["challenge"] : undefined),
  },
  stripe: {
    read: (header) => {
      const parts = header("stripe-signature").split(",");
      const [time = ""] = versioned("t=", parts);
      return { signatures: versioned("v1=", parts), prefix: `${time}.`, time };
    },
    encoding: "hex",
    key: asText,
    deliveryId: (_header, body) => body()["id"],
  },
  standard: {
    read: (header) => {
      const time = header("webhook-timestamp");
      return { signatures: versioned("v1,", header("webhook-signature").split(" ")), prefix: `${header("webhook-id")}.${time}.`, time };
    },
    encoding: "base64",
    key: (secret) => Buffer.from(secret.replace(/^whsec_/, ""), "base64"),
    deliveryId: (header) => header("webhook-id"),
  },
} satisfies Readonly<Record<string, Scheme>>;

/** Scheme by which a service signs its requests. With `none` it does not. */
export type SignatureScheme = keyof typeof SCHEMES | "none";

/** Result of `checkSignature`. */
export type SignatureCheck =
  | {
      readonly isValid: true;
      /** Hash that is equal for all requests of one delivery, by which a repeated one is recognized; null if the request is not signed. */
      readonly delivery: string | null;
      /** Text to respond with if the service only tests the URL; null for a delivery. */
      readonly testAnswer: string | null;
    }
  | {
      readonly isValid: false;
      /** Description of the fault for the sender. */
      readonly fault: string;
    };

/**
 * Checks the signature of a request. Pure.
 *
 * @param secrets secrets of which one has to match: several while a secret is being replaced
 * @param now Unix milliseconds
 */
export function checkSignature(
  scheme: SignatureScheme,
  secrets: readonly string[],
  { headers, body }: SignedRequest,
  now: number,
): SignatureCheck {
  if (scheme === "none") return { isValid: true, delivery: null, testAnswer: null };
  const { read, encoding, key, deliveryId, answerToTest }: Scheme = SCHEMES[scheme];
  const header = (name: string) => headers[name] ?? "";
  const { signatures, prefix, time } = read(header);
  if (signatures.length === 0) return { isValid: false, fault: "The request has no signature." };
  if (time !== null && !isCurrent(time, now))
    return {
      isValid: false,
      fault: `The time of the signature differs from that of the gateway by more than ${SIGNATURE_SECONDS} seconds.`,
    };
  const expected = secrets.map((secret) => createHmac("sha256", key(secret)).update(prefix).update(body).digest(encoding));
  const signature = expected.find((one) => signatures.some((given) => isSameSecret(given, one)));
  if (signature === undefined) return { isValid: false, fault: "The signature is not valid." };
  const json = () => {
    const value = parsedJson(body.toString("utf8"));
    return isRecord(value) ? value : {};
  };
  const id = deliveryId(header, json);
  const answer = answerToTest?.(header, json);
  return {
    isValid: true,
    delivery: hashOfToken(typeof id === "string" && id !== "" ? `id:${id}` : `signature:${signature}`),
    testAnswer: typeof answer === "string" ? answer : null,
  };
}

/** Returns the values that have a prefix, without it. */
function versioned(prefix: string, values: readonly string[]): string[] {
  return values.map((value) => value.trim()).flatMap((value) => (value.startsWith(prefix) ? [value.slice(prefix.length)] : []));
}

function isCurrent(seconds: string, now: number): boolean {
  return /^\d{1,12}$/.test(seconds) && Math.abs(now / 1000 - Number(seconds)) <= SIGNATURE_SECONDS;
}

/** Whether a signature is the HMAC-SHA256 of some data with a secret, as hexadecimal digits. */
export function isHmacOf(signature: string, secret: string, ...data: readonly (string | Buffer)[]): boolean {
  const hmac = createHmac("sha256", secret);
  for (const part of data) hmac.update(part);
  return isSameSecret(signature, hmac.digest("hex"));
}
