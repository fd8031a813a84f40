import { createHmac } from "node:crypto";
import type { SignatureScheme, SignedRequest } from "../signature-schemes.ts";

/** Signs the body of a request. @param time Unix seconds */
type Signer = (secret: string, body: string, time: number) => SignedRequest;

const hmac = (key: string | Buffer, text: string) => createHmac("sha256", key).update(text);

/** Returns a request as it is received. */
export const received = (headers: Record<string, string>, body: string): SignedRequest => ({ headers, body: Buffer.from(body) });

/** Signs requests as each service does. */
export const SIGNERS: Readonly<Record<Exclude<SignatureScheme, "none">, Signer>> = {
  github: (secret, body) => received({ "x-hub-signature-256": `sha256=${hmac(secret, body).digest("hex")}` }, body),
  slack: (secret, body, time) => {
    const signature = `v0=${hmac(secret, `v0:${time}:${body}`).digest("hex")}`;
    return received({ "x-slack-signature": signature, "x-slack-request-timestamp": String(time) }, body);
  },
  stripe: (secret, body, time) => {
    const signature = hmac(secret, `${time}.${body}`).digest("hex");
    return received({ "stripe-signature": `t=${time},v0=old,v1=${"0".repeat(64)},v1=${signature}` }, body);
  },
  standard: (secret, body, time) => {
    const signature = hmac(Buffer.from(secret.slice("whsec_".length), "base64"), `msg_1.${time}.${body}`).digest("base64");
    return received({ "webhook-id": "msg_1", "webhook-timestamp": String(time), "webhook-signature": `v1a,x v1,${signature}` }, body);
  },
};
