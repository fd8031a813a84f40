import { expect, onTestFinished, test } from "vitest";
import { NoSandbox } from "../process/no-sandbox.ts";
import type { ReadConfig } from "../runtime/agent-runtime.ts";
import { ConfigEndpoint } from "./config-endpoint.ts";

/** Returns the URL that a program receives. */
async function serve(read: ReadConfig): Promise<string> {
  const sandbox = new NoSandbox(({ env }) => Promise.reject(env["DIMINUENDO_CONFIG_URL"]), new ConfigEndpoint(read));
  onTestFinished(() => sandbox.close());
  return sandbox.start({ command: "agent", args: [], cwd: ".", env: {}, shell: false }).then(String, String);
}

test("a program reads all values or one, only with its secret, and writes none", async () => {
  const url = await serve(async (key) => {
    if (key === "broken") throw new Error("/private/path");
    return key === "none" ? { code: "NOT_FOUND", message: "Missing." } : { json: JSON.stringify(key) };
  });
  const ask = (rest: string, method = "GET") => fetch(url + rest, { method }).then(async (one) => `${one.status} ${await one.text()}`);
  expect(await Promise.all([...["", "/", "/a/b%20%C3%A9", "/100%", "/none", "x"].map((rest) => ask(rest)), ask("/a", "PUT")])).toEqual([
    "200 null",
    "200 null",
    '200 "a/b é"',
    '200 "100%"',
    '404 {"code":"NOT_FOUND","message":"Missing."}',
    "404 ",
    "405 ",
  ]);
  expect(await ask("/broken")).toMatch(/^503 [^/]+$/);
});

test("at most 64 requests wait for the store", async () => {
  const { promise, resolve } = Promise.withResolvers<{ json: string }>();
  const url = await serve(() => promise);
  const statuses = Array.from({ length: 65 }, async () => (await fetch(url)).status);
  expect(await Promise.race(statuses)).toBe(429);
  resolve({ json: "{}" });
  expect((await Promise.all(statuses)).filter((status) => status === 200)).toHaveLength(64);
  expect((await fetch(url)).status).toBe(200);
});
