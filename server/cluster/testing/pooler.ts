import { spawn } from "node:child_process";
import { once } from "node:events";
import { chmod, mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { onTestFinished } from "vitest";
import { serverAccount } from "../../../scripts/cluster/postgres.ts";
import { freePort } from "../../../scripts/test/free-port.ts";

/** Starts PgBouncer in transaction mode for the time of a test. Returns the URL that leads through it. */
export async function startPooler(databaseUrl: string, settings: Readonly<Record<string, string | number>> = {}): Promise<string> {
  const url = new URL(databaseUrl);
  const [folder, port] = await Promise.all([mkdtemp(join(tmpdir(), "diminuendo-pooler-")), freePort()]);
  onTestFinished(() => rm(folder, { recursive: true }));
  const all = {
    ...{ listen_addr: "127.0.0.1", listen_port: port, unix_socket_dir: "", auth_type: "trust", auth_file: "users" },
    // Consecutive transactions of a client get different connections.
    ...{ pool_mode: "transaction", server_round_robin: 1, ...settings },
  };
  const lines = [
    "[databases]",
    `* = host=${url.hostname} port=${url.port}`,
    "[pgbouncer]",
    ...Object.entries(all).map((pair) => pair.join("=")),
  ];
  await chmod(folder, 0o755);
  await writeFile(join(folder, "users"), `"${url.username}" "${url.password}"\n`);
  await writeFile(join(folder, "ini"), `${lines.join("\n")}\n`);
  const env = { PATH: `${process.env["PATH"]}:/usr/sbin` };
  const child = spawn("pgbouncer", ["ini"], { ...serverAccount(), cwd: folder, env, stdio: ["ignore", "ignore", "pipe"] });
  onTestFinished(async () => {
    if (child.kill("SIGKILL")) await once(child, "exit");
  });
  let lastLine = "";
  await new Promise<void>((resolve, reject) => {
    child.once("error", (cause) => reject(new Error("PgBouncer is not installed. For example: apt-get install pgbouncer", { cause })));
    child.once("close", () => reject(new Error(`PgBouncer did not start: ${lastLine}`)));
    createInterface({ input: child.stderr }).on("line", (line) => {
      lastLine = line;
      if (line.includes("process up")) resolve();
    });
  });
  url.port = String(port);
  return url.href;
}
