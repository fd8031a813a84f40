import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { GatewayError } from "../../../core/request/gateway-error.ts";
import { HostNotPermittedError } from "../../../core/security/restricted-fetch.ts";
import { GitError } from "../../../sessions/git/git.ts";
import { temporaryFolder } from "../../../test/fixtures/temporary-folder.ts";
import { GitProxy, type Grant, type ProxyAccess } from "./git-proxy.ts";

async function prepared() {
  const file = join(await temporaryFolder(), "git-proxy");
  const start = () => {
    const proxy = new GitProxy(file);
    onTestFinished(() => proxy.close());
    return proxy;
  };
  return { file, start };
}

const grant = (status = 200, isValid = () => true): Grant => ({
  isValid,
  answer: async ({ response }) => void response.writeHead(status, { connection: "close" }).end(),
});
const ask = ({ url, header }: Pick<ProxyAccess, "url" | "header">, accept = "*/*") =>
  fetch(`${url}/acme/website.git/info/refs?service=git-upload-pack`, { headers: { ...Object.fromEntries([header.split(": ")]), accept } });
const statusOf = async (access: Pick<ProxyAccess, "url" | "header">) => (await ask(access)).status;

test("an agent that has outlived the gateway reaches its repository by the same address and key", async () => {
  const { start } = await prepared();
  const former = start();
  const access = await former.open("session", grant());
  expect(await statusOf(access)).toBe(200);
  await former.close();
  const next = start();
  await next.open("other", grant());
  expect(await statusOf(access)).toBe(403);
  expect(await next.open("session", grant())).toEqual(access);
  expect(await statusOf(access)).toBe(200);
});

test("the port that all sandboxes share gives a session only its own grant", async () => {
  const proxy = (await prepared()).start();
  const own = await proxy.open("session", grant(200));
  const other = await proxy.open("other", grant(204));
  const wrongKey = { ...own, header: own.header.replace(own.key, "session") };
  const noKey = { ...own, header: "other: header" };
  const keyInPath = { ...noKey, url: own.url.replace(/-$/, own.key) };
  expect(await Promise.all([own, other, wrongKey, noKey, keyInPath].map(statusOf))).toEqual([200, 204, 403, 403, 200]);
});

test("the key of a session that has moved to another gateway is rejected", async () => {
  let isOwned = true;
  const access = await (await prepared()).start().open(
    "session",
    grant(200, () => isOwned),
  );
  expect(await statusOf(access)).toBe(200);
  isOwned = false;
  expect(await statusOf(access)).toBe(403);
});

test("a port that another program has taken, or a damaged file, gives a new address", async () => {
  const { file, start } = await prepared();
  const access = await start().open("session", grant());
  const other = await start().open("session", grant());
  expect(other.url).not.toBe(access.url);
  expect(await statusOf(other)).toBe(200);
  for (const text of [
    "",
    "{",
    '{"port": 70000, "secret": "x"}',
    '{"port": 1.5, "secret": ""}',
    "null",
    '{"port": 65536, "secret": "x"}',
    '{"port": 0, "secret": "x"}',
  ]) {
    await writeFile(file, text);
    expect(await statusOf(await start().open("session", grant()))).toBe(200);
    expect(JSON.parse(await readFile(file, "utf8"))).toEqual({ port: expect.any(Number), secret: expect.stringMatching(/.{40}/) });
  }
});

test("a failure is a text for git and a JSON object for Git LFS", async () => {
  const proxy = (await prepared()).start();
  const answerTo = async (error: Error, accept = "*/*") => {
    const access = await proxy.open("session", { isValid: () => true, answer: () => Promise.reject(error) });
    const response = await ask(access, accept);
    return `${response.status} ${response.headers.get("content-type")} ${await response.text()}`;
  };
  expect(await answerTo(new GitError("Why."))).toBe("502 text/plain; charset=utf-8 Why.\n");
  const lfs = "application/vnd.git-lfs+json";
  expect(await answerTo(new GatewayError("INVALID_STATE", "Why."), lfs)).toBe(`502 ${lfs} {"message":"Why."}`);
  expect(await answerTo(new HostNotPermittedError("host", true))).toContain("INTEGRATION_NETWORKS");
  expect(await answerTo(new Error("No /var/lib/secret/file"))).toMatch(/cannot be reached: No (?!.*secret)/);
});
