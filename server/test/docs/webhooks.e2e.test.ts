import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { createInterface } from "node:readline";
import { expect, onTestFinished, test } from "vitest";
import { freePort } from "../../../scripts/test/free-port.ts";
import { testWith } from "../../../scripts/test/needs.ts";
import { startTestGateway } from "../fixtures/test-gateway.ts";
import { Page, ROOT } from "./page.ts";

const PAGE = await Page.read("docs/guides/webhooks.md");
const WRITTEN_PORT = "3000";

/** Starts a receiver of the page on a port. It ends with the test. */
async function startReceiver(language: "ts" | "python", port: string, secret: string): Promise<ChildProcess> {
  const code = PAGE.block(language, "receiver.").replace(WRITTEN_PORT, port);
  const [command, ...args] =
    language === "ts" ? [process.execPath, "--input-type=module-typescript", "--eval", code] : ["python3", "-c", code];
  const env = { ...process.env, WEBHOOK_SECRET: secret };
  const receiver = spawn(command, args, { cwd: ROOT, env, stdio: ["ignore", "pipe", "ignore"] });
  onTestFinished(() => void receiver.kill("SIGKILL"));
  return receiver;
}

test("the receiver in TypeScript accepts deliveries with its secret, and no others", () => checkReceiver("ts"));

testWith("python3")("so does the receiver in Python", () => checkReceiver("python"));

async function checkReceiver(language: "ts" | "python"): Promise<void> {
  const gateway = await startTestGateway({ config: { webhookNetworks: ["127.0.0.1"] } });
  const port = String(await freePort());
  const create = async () => {
    const body = { url: `http://127.0.0.1:${port}`, types: ["session."] };
    return (await (await gateway.request("POST", "/api/v1/webhooks", { body })).json()) as { id: string; secret: string };
  };
  const [{ id, secret }, other] = [await create(), await create()];
  const receiver = await startReceiver(language, port, secret);
  const lines = createInterface({ input: receiver.stdout as NodeJS.ReadableStream });
  const printed = once(lines, "line");
  const send = async (webhookId: string) => {
    const response = await gateway.request("POST", `/api/v1/webhooks/${webhookId}/test`);
    return ((await response.json()) as { attempts: { status?: number }[] }).attempts[0]?.status;
  };
  await expect.poll(() => send(id)).toBe(204);
  expect(String((await printed)[0])).toMatch(new RegExp(`^webhook\\.tested webhooks/${id} [\\w-]{36}$`));
  expect(await send(other.id)).toBe(401);
}
