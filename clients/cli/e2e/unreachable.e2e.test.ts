import { createServer } from "node:https";
import { expect, test } from "vitest";
import { freePort } from "../../../scripts/test/free-port.ts";
import { companyCertificate, companyProxy, listening } from "../../../server/test/fixtures/company-network.ts";
import { EXIT } from "../exit-codes.ts";
import { CommandProcess } from "../testing/command-process.ts";

/** Returns the errors of a command that sends a request, and of one that opens a WebSocket. */
async function errorsAt(url: string, env: Record<string, string> = {}): Promise<string[]> {
  const options = { env: { ...env, DIMINUENDO_URL: url, no_proxy: "other.test" } };
  const [request, socket] = await Promise.all(
    [["webhooks", "delete", "a"], ["chat"]].map((args) => new CommandProcess(args, options).result),
  );
  expect(request?.code).toBe(EXIT.unreachable);
  return [request, socket].map((result) => result?.errors.trim().replace(`The gateway at ${url} cannot be reached. `, "") ?? "");
}

test("an untrusted certificate is reported with its remedy, also behind a proxy", async () => {
  const [proxy, port] = [await companyProxy(), await listening(createServer(await companyCertificate()))];
  const message =
    "Its certificate is not trusted (DEPTH_ZERO_SELF_SIGNED_CERT). Set NODE_EXTRA_CA_CERTS to a file with the certificate of its authority.";
  expect(await errorsAt(`https://localhost:${port}`)).toEqual([message, message]);
  expect(await errorsAt(`https://gateway.company.test:${port}`, { https_proxy: proxy.url })).toEqual([message, message]);
});

test("a proxy that rejects the tunnel, or is down, is named as the cause", async () => {
  const [proxy, port] = [await companyProxy(), await freePort()];
  const rejects = expect.stringMatching(/^The proxy rejects .*\(HTTP 407\)\. Check HTTPS_PROXY/);
  expect(await errorsAt(`https://gateway.company.test:${port}`, { https_proxy: proxy.url.replace("eva", "eve") })).toEqual([
    rejects,
    rejects,
  ]);
  const down = expect.stringMatching(/^The proxy cannot be reached \(ECONNREFUSED\)\. Check HTTPS_PROXY/);
  expect(await errorsAt(`http://gateway.company.test:${port}`, { http_proxy: `http://127.0.0.1:${port}` })).toEqual([down, down]);
});
