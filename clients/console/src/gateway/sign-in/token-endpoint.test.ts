import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { expect, onTestFinished, test } from "vitest";
import { requestToken, TokenRejectedError } from "./token-endpoint.ts";

/** Starts a token endpoint that gives one answer. */
async function answering(status: number, body: string): Promise<string> {
  const server = createServer((_request, response) => void response.writeHead(status).end(body));
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  onTestFinished(() => void server.close());
  return `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
}

const failureOf = async (endpoint: string) => requestToken(endpoint, { grant_type: "refresh_token" }).catch((error: unknown) => error);

test("a token that the gateway can read is taken, with the refresh token", async () => {
  const endpoint = await answering(200, JSON.stringify({ access_token: "opaque", id_token: "a.b.c", refresh_token: "next" }));
  expect(await requestToken(endpoint, {})).toEqual({ token: "a.b.c", refreshToken: "next" });
});

test.each([
  [400, '{"error":"invalid_grant"}', "invalid_grant"],
  [401, "", "The issuer answered 401."],
  [200, '{"access_token":"opaque"}', "The issuer answered 200."],
])("an answer %i %s is a rejection: the person has to sign in", async (status, body, message) => {
  const error = await failureOf(await answering(status, body));
  expect(error).toBeInstanceOf(TokenRejectedError);
  expect(error).toHaveProperty("message", message);
});

test.each([429, 500, 503])("an answer %i is no rejection: the refresh token is used again", async (status) => {
  expect(await failureOf(await answering(status, ""))).not.toBeInstanceOf(TokenRejectedError);
});

test("a network that is away is no rejection", async () => {
  const server = createServer();
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  const { port } = server.address() as AddressInfo;
  await new Promise((resolve) => server.close(resolve));
  const error = await failureOf(`http://127.0.0.1:${port}`);
  expect(error).toBeInstanceOf(Error);
  expect(error).not.toBeInstanceOf(TokenRejectedError);
});
