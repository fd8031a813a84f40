import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { restrictedRequest } from "../../../core/security/restricted-fetch.ts";
import { GITHUB_TOKEN, MockGithub } from "../../../test/fixtures/mock-github.ts";
import { temporaryFolder } from "../../../test/fixtures/temporary-folder.ts";
import { GitProxy } from "./git-proxy.ts";

const REPOSITORY = { owner: "acme", name: "website" };

async function prepared() {
  const github = await MockGithub.start();
  await github.addRepository("acme", "website", { "readme.md": Buffer.from("Hello") });
  const file = join(await temporaryFolder(), "git-proxy");
  const start = (owns = () => true) => {
    const access = async () => ({ token: GITHUB_TOKEN, apiUrl: github.apiUrl });
    const proxy = new GitProxy({ file, access, owns, open: restrictedRequest(["127.0.0.1"]), onRefused: () => undefined });
    onTestFinished(() => proxy.close());
    return proxy;
  };
  return { file, start };
}

const statusOf = async (url: string) => (await fetch(`${url}/acme/website.git/info/refs?service=git-upload-pack`)).status;

test("an agent that has outlived the gateway reaches its repository by the same address and key", async () => {
  const { start } = await prepared();
  const former = start();
  const { url } = await former.open("acme", "session", REPOSITORY);
  expect(await statusOf(url)).toBe(200);
  await former.close();
  const next = start();
  await next.open("acme", "other", REPOSITORY);
  expect(await statusOf(url)).toBe(403);
  expect(await next.open("acme", "session", REPOSITORY)).toMatchObject({ url });
  expect(await statusOf(url)).toBe(200);
});

test("the port that all sandboxes share gives a session no access to the repository of another", async () => {
  const proxy = (await prepared()).start();
  const own = await proxy.open("acme", "session", REPOSITORY);
  const other = await proxy.open("globex", "other", { owner: "globex", name: "shop" });
  const urls = [own.url, other.url, own.url.replace(own.key, "session")];
  expect(await Promise.all(urls.map(statusOf))).toEqual([200, 403, 403]);
});

test("the key of a session that has moved to another gateway is rejected", async () => {
  let isOwned = true;
  const { url } = await (await prepared()).start(() => isOwned).open("acme", "session", REPOSITORY);
  expect(await statusOf(url)).toBe(200);
  isOwned = false;
  expect(await statusOf(url)).toBe(403);
});

test("a port that another program has taken, or a damaged file, gives a new address", async () => {
  const { file, start } = await prepared();
  const holder = start();
  const { url } = await holder.open("acme", "session", REPOSITORY);
  const other = await start().open("acme", "session", REPOSITORY);
  expect(other.url).not.toBe(url);
  expect(await statusOf(other.url)).toBe(200);
  for (const text of ["", "{", '{"port": 70000, "secret": "x"}', '{"port": 1.5, "secret": ""}', "null"]) {
    await writeFile(file, text);
    expect(await statusOf((await start().open("acme", "session", REPOSITORY)).url)).toBe(200);
    expect(JSON.parse(await readFile(file, "utf8"))).toEqual({ port: expect.any(Number), secret: expect.stringMatching(/.{40}/) });
  }
});
