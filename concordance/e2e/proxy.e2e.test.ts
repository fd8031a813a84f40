import { createServer } from "node:net";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { freePort } from "../../scripts/test/free-port.ts";
import { Cluster } from "../testing/cluster.ts";
import { runCommand } from "../testing/command.ts";
import { temporaryFolder } from "../testing/temporary-folder.ts";

test("nodes and commands connect directly, also if Node.js is told to use a proxy", async () => {
  let connections = 0;
  const port = await freePort();
  const proxy = createServer((socket) => {
    connections++;
    socket.end("HTTP/1.1 403 Forbidden\r\n\r\n").on("error", () => undefined);
  }).listen(port, "127.0.0.1");
  onTestFinished(() => void proxy.close());
  const env = { HTTP_PROXY: `http://127.0.0.1:${port}`, NODE_USE_ENV_PROXY: "1" };
  const folder = await temporaryFolder();
  const cluster = await Cluster.start({ folder, nodes: 2, patient: true, env });
  onTestFinished(() => cluster.end());
  for (const args of [["set", "t:x", "a", "1"], ["status"], ["backup", join(folder, "backup.db")]]) {
    expect(await runCommand([...args, "--url", cluster.addresses.join(",")], { env }), args[0]).toMatchObject({ code: 0 });
  }
  expect(connections).toBe(0);
});
