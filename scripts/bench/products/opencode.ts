import { execFile } from "node:child_process";
import { get } from "node:http";
import { promisify } from "node:util";
import { installedCommand } from "../../verify-agents/rig/programs.ts";
import { endProcess } from "../processes.ts";
import { stopTree } from "../whole/gateway.ts";
import { type Desk, type Product, post, startUntil, TASK } from "./product.ts";

/** The server and the page of OpenCode, which is its own agent. */
export function openCode(desk: Desk): Product {
  const { command } = installedCommand("opencode");
  return {
    listSessions: () => promisify(execFile)(command, ["session", "list"], desk),
    async start() {
      const [child, origin] = await startUntil([command, "serve", "--hostname", "127.0.0.1"], desk, /http:\/\/[\d.:]+/);
      const pid = Number(child.pid);
      return {
        pid,
        async show(page) {
          await page.goto(`${origin}/${Buffer.from(desk.cwd).toString("base64url")}/session`, { waitUntil: "commit" });
          await page.locator('[contenteditable="true"]').fill("");
        },
        async openSession() {
          const { id } = await post<{ id: string }>(`${origin}/session`, {});
          get(`${origin}/event`, (events) => events.resume());
          return async () => {
            const message = { parts: [{ type: "text", text: TASK }] };
            const { parts } = await post<{ parts: { text?: string }[] }>(`${origin}/session/${id}/message`, message);
            return parts.map(({ text = "" }) => text).join("");
          };
        },
        stop: () => stopTree(pid, () => endProcess(child, "SIGTERM")),
      };
    },
  };
}
