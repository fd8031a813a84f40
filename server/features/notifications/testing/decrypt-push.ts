import { createDecipheriv, type ECDH, hkdfSync } from "node:crypto";

const SALT_BYTES = 16;
const TAG_BYTES = 16;
const KEY_BYTES = 65;
/** Bytes before the sender's public key: the salt, the size of records and the length of the key. */
const HEADER_BYTES = SALT_BYTES + 4 + 1;

/** Decrypts a push message as browsers do (RFC 8291), independently of the library that encrypts it. */
export function decryptPush(body: Buffer, browser: ECDH, secret: Buffer): Buffer {
  const salt = body.subarray(0, SALT_BYTES);
  const sender = body.subarray(HEADER_BYTES, HEADER_BYTES + KEY_BYTES);
  const info = Buffer.concat([Buffer.from("WebPush: info\0"), browser.getPublicKey(), sender]);
  const key = hkdfSync("sha256", browser.computeSecret(sender), secret, info, 32);
  const derive = (name: string, length: number) =>
    Buffer.from(hkdfSync("sha256", Buffer.from(key), salt, `Content-Encoding: ${name}\0`, length));
  const decipher = createDecipheriv("aes-128-gcm", derive("aes128gcm", 16), derive("nonce", 12));
  const record = body.subarray(HEADER_BYTES + KEY_BYTES);
  decipher.setAuthTag(record.subarray(-TAG_BYTES));
  const padded = Buffer.concat([decipher.update(record.subarray(0, -TAG_BYTES)), decipher.final()]);
  return padded.subarray(0, padded.lastIndexOf(2));
}
