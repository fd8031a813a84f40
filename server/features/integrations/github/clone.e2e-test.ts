import { randomBytes } from "node:crypto";
import { readdir } from "node:fs/promises";
import { join } from "node:path";
import { afterEach, expect, onTestFinished, test, vi } from "vitest";
import { NoSandbox } from "../../../agents/process/no-sandbox.ts";
import { restrictedRequest } from "../../../core/security/restricted-fetch.ts";
import { GITHUB_TOKEN, MockGithub } from "../../../test/fixtures/mock-github.ts";
import { temporaryFolder } from "../../../test/fixtures/temporary-folder.ts";
import { type CloneOptions, clone } from "./clone.ts";
import { cloneUrl, gitEnvironment } from "./git-address.ts";
import { GitProxy } from "./git-proxy.ts";

const REPOSITORY = { owner: "acme", name: "website" };
const MIB = 1024 * 1024;

afterEach(() => vi.unstubAllEnvs());

/** A repository of 8 MiB behind a proxy. */
async function prepared(changed: Partial<CloneOptions> = {}) {
  const github = await MockGithub.start();
  await github.addRepository("acme", "website", { large: randomBytes(8 * MIB) });
  const access = async () => ({ token: GITHUB_TOKEN, apiUrl: github.apiUrl });
  const file = join(await temporaryFolder(), "git-proxy");
  const proxy = new GitProxy({ file, access, open: restrictedRequest(["127.0.0.1"]), onRefused: () => undefined });
  onTestFinished(() => proxy.close());
  const { url } = await proxy.open("acme", "session", REPOSITORY);
  const parent = await temporaryFolder();
  const options: CloneOptions = {
    sandbox: new NoSandbox(),
    url: cloneUrl(github.url, REPOSITORY),
    environment: gitEnvironment(url, github.url, REPOSITORY),
    ref: "main",
    author: "ada@example.com",
    folder: join(parent, "clone"),
    maxBytes: 100 * MIB,
    timeoutMs: 60_000,
    signal: new AbortController().signal,
    onProgress: () => undefined,
    ...changed,
  };
  return { github, parent, options };
}

test("a clone tells its progress, and ends with the files", async () => {
  const seen: number[] = [];
  const { options } = await prepared({ onProgress: (percent) => seen.push(percent) });
  await clone(options);
  expect(await readdir(options.folder)).toEqual([".git", "large"]);
  expect(seen).toEqual(seen.toSorted((left, right) => left - right));
  expect(seen.at(-1)).toBeGreaterThanOrEqual(80);
});

test("a clone that takes too long is given up, and leaves nothing behind", async () => {
  const { github, parent, options } = await prepared({ timeoutMs: 60 });
  github.gate = new Promise(() => undefined);
  await expect(clone(options)).rejects.toThrow("Cloning took longer than");
  expect(await readdir(parent)).toEqual([]);
});

test("a clone that is cancelled while git starts is given up", async () => {
  const cancel = new AbortController();
  const { github, options } = await prepared({ signal: cancel.signal });
  github.gate = new Promise(() => undefined);
  const cloning = clone(options);
  cancel.abort();
  await expect(cloning).rejects.toThrow("Cloning was cancelled.");
});

test("a repository that is too large is rejected, also if cloning it is quick", async () => {
  await clone((await prepared({ maxBytes: 17 * MIB })).options);
  await expect(clone((await prepared({ maxBytes: 15 * MIB })).options)).rejects.toThrow("The repository is larger than 15 MiB.");
});

test("without git on the machine, the reason says so", async () => {
  const { options } = await prepared();
  vi.stubEnv("PATH", "/nowhere");
  await expect(clone(options)).rejects.toThrow("Git is not installed on the gateway's machine.");
});
