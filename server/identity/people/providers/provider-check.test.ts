import { once } from "node:events";
import { createServer } from "node:http";
import { createServer as createSecureServer } from "node:https";
import type { AddressInfo } from "node:net";
import { expect, onTestFinished, test } from "vitest";
import { companyCertificate } from "../../../test/fixtures/company-network.ts";
import { checkProvider } from "./provider-check.ts";

test.each(["token_endpoint", "jwks_uri", "userinfo_endpoint"])(
  "a provider is rejected if its %s is at a forbidden address",
  async (forbidden) => {
    const arrived = new Set<string | undefined>();
    const serve = async (address: string, metadata: () => object) => {
      const server = createServer((request, response) => {
        arrived.add(request.headers.host);
        response.end(JSON.stringify(metadata()));
      }).listen(0, address);
      await once(server, "listening");
      onTestFinished(() => void server.close());
      return `http://${address}:${(server.address() as AddressInfo).port}`;
    };
    const other = await serve("127.0.0.2", () => ({}));
    const issuer: string = await serve("127.0.0.1", () => {
      const endpoints = { authorization_endpoint: issuer, token_endpoint: issuer, jwks_uri: issuer, userinfo_endpoint: issuer };
      return { issuer, ...endpoints, [forbidden]: other };
    });
    const client = { issuer, clientId: "diminuendo", clientSecret: "a secret", redirectUrl: "http://localhost/" };
    const message = expect.stringContaining(`${new URL(other).host} is unknown or in a private network`);
    await expect(checkProvider(client, ["127.0.0.1"])).rejects.toMatchObject({ code: "INVALID_MESSAGE", message });
    expect([...arrived]).toEqual([new URL(issuer).host]);
  },
);

test("the error for a certificate of an unknown authority names the variable that adds it", async () => {
  const server = createSecureServer(await companyCertificate()).listen(0, "127.0.0.1");
  await once(server, "listening");
  onTestFinished(() => void server.close());
  const issuer = `https://127.0.0.1:${(server.address() as AddressInfo).port}`;
  const client = { issuer, clientId: "diminuendo", clientSecret: "a secret", redirectUrl: "http://localhost/" };
  await expect(checkProvider(client, ["127.0.0.1"])).rejects.toThrow("NODE_EXTRA_CA_CERTS");
});
