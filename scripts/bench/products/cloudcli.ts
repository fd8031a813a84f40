import { execFile } from "node:child_process";
import { on, once } from "node:events";
import { existsSync } from "node:fs";
import { homedir } from "node:os";
import { dirname, join } from "node:path";
import { promisify } from "node:util";
import { WebSocket } from "ws";
import { endProcess } from "../processes.ts";
import { progress } from "../result.ts";
import { stopTree } from "../whole/gateway.ts";
import { CLAUDE } from "../whole/isolated.ts";
import { writeFiles } from "../whole/repository.ts";
import { size } from "../whole/settings.ts";
import { type Desk, type Product, post, startUntil, TASK } from "./product.ts";

const [PACKAGE, VERSION] = ["@cloudcli-ai/cloudcli", "1.37.3"];
/** Unlike the version that CloudCLI names, this one of `better-sqlite3` works without an install script. */
const MANIFEST = { dependencies: { [PACKAGE]: VERSION }, overrides: { "better-sqlite3": "13.2.0" } };
const ORIGIN = "http://127.0.0.1:3001";

/** Installs CloudCLI, unless an earlier run has. Returns the path of its command; empty if that fails, and with `--tiny`. */
export async function installCloudCli(): Promise<string> {
  if (size(1, 0) === 0) return "";
  const folder = join(process.env["XDG_CACHE_HOME"] || join(homedir(), ".cache"), "diminuendo", "bench", `cloudcli-${VERSION}`);
  const command = join(folder, "node_modules/.bin/cloudcli");
  // npm writes this file at the end of an installation.
  if (existsSync(join(folder, "node_modules/.package-lock.json"))) return command;
  progress(`installing CloudCLI in ${folder}`);
  await writeFiles(folder, { "package.json": JSON.stringify(MANIFEST) });
  // Install scripts would run with a network.
  return promisify(execFile)("npm", ["install", "--ignore-scripts", "--no-audit", "--loglevel=error"], {
    cwd: folder,
  }).then(
    () => command,
    (error: Error) => {
      console.error(error.message);
      return "";
    },
  );
}

/** CloudCLI, with the same Claude Code as the gateway. */
export function cloudCli(command: string, { cwd, env }: Desk): Product {
  const variables = { HOST: "127.0.0.1", CLAUDE_CLI_PATH: CLAUDE, WORKSPACES_ROOT: dirname(cwd), npm_config_offline: "true" };
  let token = "";
  const call = <T>(path: string, body: object = {}) => post<T>(`${ORIGIN}/api${path}`, body, { authorization: `Bearer ${token}` });
  return {
    async start() {
      const [child] = await startUntil([process.execPath, command], { cwd, env: { ...env, ...variables } }, /Server URL/);
      if (token === "") {
        ({ token } = await call<{ token: string }>("/auth/register", { username: "bench", password: "made-up-password" }));
        await call("/user/complete-onboarding");
        await call("/projects/create-project", { path: cwd });
      }
      const pid = Number(child.pid);
      return {
        pid,
        async show(page) {
          await page.addInitScript((value) => localStorage.setItem("auth-token", value), token);
          await page.goto(ORIGIN, { waitUntil: "commit" });
          await page.locator("textarea").fill("");
        },
        async openSession() {
          const { data } = await call<{ data: { sessionId: string } }>("/providers/sessions", { provider: "claude", projectPath: cwd });
          const socket = new WebSocket(`${ORIGIN}/ws?token=${token}`);
          await once(socket, "open");
          return () => runTurn(socket, data.sessionId);
        },
        stop: () => stopTree(pid, () => endProcess(child, "SIGTERM")),
      };
    },
  };
}

async function runTurn(socket: WebSocket, sessionId: string): Promise<string> {
  socket.send(JSON.stringify({ type: "chat.send", sessionId, content: TASK }));
  let answer = "";
  for await (const [data] of on(socket, "message", { close: ["close"] })) {
    const { kind, content, error } = JSON.parse(String(data)) as Partial<Record<"kind" | "content" | "error", string>>;
    if (kind?.endsWith("error")) throw new Error(`CloudCLI failed: ${error ?? content}`);
    if (kind === "text") answer += content;
    if (kind === "complete") break;
  }
  return answer;
}
