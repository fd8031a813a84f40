import { execFile } from "node:child_process";
import { once } from "node:events";
import { join } from "node:path";
import { promisify } from "node:util";
import { userDataFolder } from "../../../clients/cli/gateway/local-gateway.ts";
import { readProcess } from "../../../server/app/gateway-process.ts";
import { GatewayClient } from "../gateway-client.ts";
import { joinSession } from "../whole/echo-load.ts";
import { stopTree } from "../whole/gateway.ts";
import { type Desk, type Product, startUntil, TASK } from "./product.ts";

/** The command `diminuendo` of a checkout, with Claude Code and the default settings. */
export function diminuendo(checkout: string, { cwd, env }: Desk): Product {
  const COMMAND = join(checkout, "clients/cli/diminuendo.js");
  const desk = { cwd, env: { ...env, NODE: process.execPath, COMMAND, DIMINUENDO_PORT: "0" } };
  const run = (...args: string[]) => promisify(execFile)(process.execPath, [COMMAND, ...args], desk);
  return {
    listSessions: () => run("sessions", "list"),
    async start() {
      // Without arguments, the command opens a repository only in a terminal.
      const [command, address] = await startUntil(["script", "-qc", '"$NODE" "$COMMAND"', "/dev/null"], desk, /http:\S+repository=\S+/);
      const exited = command.exitCode === null ? once(command, "exit") : undefined;
      const url = new URL(address);
      const pid = Number.parseInt((await readProcess(userDataFolder(env))) ?? "", 10);
      return {
        pid,
        async show(page) {
          await page.goto(address, { waitUntil: "commit" });
          await page.getByRole("textbox").fill("");
          await exited;
        },
        async openSession() {
          const client = await GatewayClient.connect(Number(url.port));
          const source = { repositoryId: String(url.searchParams.get("repository")) };
          const { sessionId } = await joinSession(client, await client.createSession("claude", source));
          return async () => {
            const [{ finalText }] = await Promise.all([
              client.event("turn_complete"),
              client.request({ type: "run_turn", sessionId, text: TASK }),
            ]);
            return String(finalText);
          };
        },
        stop: () => stopTree(pid, () => run("stop")),
      };
    },
  };
}
