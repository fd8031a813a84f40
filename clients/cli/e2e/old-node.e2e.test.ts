import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { expect, onTestFinished } from "vitest";
import { testWith } from "../../../scripts/test/needs.ts";
import { BridgeProcess, DIMINUENDO } from "../testing/bridge-process.ts";
import { oldNode } from "../testing/old-node.ts";
import { ScriptedAcpGateway } from "../testing/scripted-acp-gateway.ts";

const OLD = oldNode();

testWith("an old Node.js")("an old Node.js hands over to the project's own, with pipes and exit code", async () => {
  const gateway = await ScriptedAcpGateway.start();
  const bridge = new BridgeProcess(gateway.url, { node: OLD ?? "" });
  await Promise.all([gateway.open(), bridge.ask("initialize", { protocolVersion: 1 })]);
  expect(await bridge.finish()).toBe(0);
  expect(spawnSync(OLD ?? "", [DIMINUENDO, "acp", "--nonsense"], { stdio: "ignore" }).status).toBe(2);
});

testWith("an old Node.js").each(["SIGTERM", "SIGINT", "SIGHUP"] as const)("an old Node.js that gets %s passes it on", async (signal) => {
  const gateway = await ScriptedAcpGateway.start();
  const child = spawn(OLD ?? "", [DIMINUENDO, "acp", "--url", gateway.url], { stdio: ["pipe", "ignore", "ignore"] });
  onTestFinished(() => {
    child.kill("SIGKILL");
  });
  child.stdin.write('{"jsonrpc":"2.0","id":1,"method":"initialize","params":{"protocolVersion":1}}\n');
  const connection = await gateway.accept();
  child.kill(signal);
  expect(await once(child, "exit")).toEqual([null, signal]);
  await connection.closed;
});
