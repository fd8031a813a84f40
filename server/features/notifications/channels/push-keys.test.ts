import { createECDH } from "node:crypto";
import { importJWK, jwtVerify } from "jose";
import { expect, test } from "vitest";
import { getVapidHeaders } from "web-push";
import { writeFact } from "../../../core/platform/gateway-facts.ts";
import { GatewayDatabase } from "../../../core/platform/platform-database.ts";
import { openTestStorage } from "../../../core/storage/testing/test-storage.ts";
import { PushKeys } from "./push-keys.ts";

test.each([0, 1, 2])("a stored key that lacks %i leading zero bytes signs for the public key that browsers know", async (zeros) => {
  const platform = new GatewayDatabase((await openTestStorage()).storage);
  const pair = createECDH("prime256v1");
  pair.setPrivateKey(Buffer.alloc(32, 7).fill(0, 0, zeros));
  const stored = { publicKey: pair.getPublicKey("base64url"), privateKey: pair.getPrivateKey("base64url") };
  expect(Buffer.from(stored.privateKey, "base64url")).toHaveLength(32 - zeros);
  await writeFact(platform, "pushKeys", JSON.stringify(stored));

  const { publicKey, privateKey } = await new PushKeys(platform).get();
  expect(publicKey).toBe(stored.publicKey);
  const { Authorization } = getVapidHeaders("https://push.example", "mailto:a@example.com", publicKey, privateKey, "aes128gcm");
  const [x, y] = [1, 33].map((start) => pair.getPublicKey().toString("base64url", start, start + 32));
  const key = await importJWK({ kty: "EC", crv: "P-256", x: x ?? "", y: y ?? "" }, "ES256");
  expect((await jwtVerify(/t=([^,]+)/.exec(Authorization)?.[1] ?? "", key)).payload.aud).toBe("https://push.example");
});
