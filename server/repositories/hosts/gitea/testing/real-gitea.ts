import { execFile, spawn } from "node:child_process";
import { once } from "node:events";
import { writeFile } from "node:fs/promises";
import { type AddressInfo, createServer } from "node:net";
import { join } from "node:path";
import { promisify } from "node:util";
import { expect, onTestFinished } from "vitest";
import { temporaryFolder } from "../../../../test/fixtures/temporary-folder.ts";
import type { TestHost } from "../../../pull-requests/testing/mock-hosts.ts";

export interface RealGitea extends TestHost {
  /** Calls the API, by default as the owner of the repository, and expects a success. */
  call(method: string, path: string, body?: object, token?: string): Promise<string>;
  /** Creates an account without access to the repository, and returns its token. */
  addUser(name: string): Promise<string>;
  /** Creates an account that may write to the repository, and returns its token. */
  addCollaborator(name: string): Promise<string>;
}

/** Starts Gitea on loopback until the test ends. @param program path of its binary */
export async function startGitea(program: string): Promise<RealGitea> {
  const folder = await temporaryFolder();
  const probe = createServer().listen(0, "127.0.0.1");
  await once(probe, "listening");
  const { port } = probe.address() as AddressInfo;
  await once(probe.close(), "close");
  const url = `http://127.0.0.1:${port}`;
  const settings = `I_AM_BEING_UNSAFE_RUNNING_AS_ROOT = true
WORK_PATH = ${folder}
[server]
HTTP_ADDR = 127.0.0.1
HTTP_PORT = ${port}
ROOT_URL = ${url}/
DISABLE_SSH = true
OFFLINE_MODE = true
LFS_START_SERVER = true
[database]
DB_TYPE = sqlite3
SQLITE_TIMEOUT = 20000
[security]
INSTALL_LOCK = true
[webhook]
ALLOWED_HOST_LIST = loopback
[cron.update_checker]
ENABLED = false
`;
  const config = ["--config", join(folder, "app.ini")];
  await writeFile(join(folder, "app.ini"), settings);
  const options = { cwd: folder, env: { PATH: process.env["PATH"], HOME: folder } };
  const run = (...args: string[]) => promisify(execFile)(program, [...args, ...config], options);
  await run("migrate");
  const addUser = async (name: string) => {
    const user = [
      `--username=${name}`,
      `--email=${name}@example.com`,
      "--random-password",
      "--must-change-password=false",
      "--access-token",
    ];
    return /\b[0-9a-f]{40}\b/.exec((await run("admin", "user", "create", ...user)).stdout)?.[0] ?? "";
  };
  const token = await addUser("acme");
  const server = spawn(program, ["web", ...config], { ...options, stdio: "ignore" });
  const ended = once(server, "exit");
  onTestFinished(async () => void (await Promise.all([server.kill("SIGKILL"), ended])));
  const call = async (method: string, path: string, body?: object, caller = token) => {
    const headers = { authorization: `token ${caller}`, "content-type": "application/json" };
    const response = await fetch(`${url}/api/v1${path}`, { method, headers, body: body ? JSON.stringify(body) : null });
    const text = await response.text();
    expect(response.ok, text).toBe(true);
    return text;
  };
  await expect.poll(() => call("GET", "/user").then(() => true)).toBe(true);
  await call("POST", "/user/repos", { name: "website", private: true, auto_init: true, readme: "Default", default_branch: "main" });
  return {
    kind: "gitea",
    token,
    call,
    addUser,
    addCollaborator: async (name) => {
      const created = await addUser(name);
      await call("PUT", `/repos/acme/website/collaborators/${name}`, { permission: "write" });
      return created;
    },
    location: `${url}/acme/website.git`,
    pushUrl: `http://acme:${token}@127.0.0.1:${port}/acme/website.git`,
    reportFailure: (commit) =>
      call("POST", `/repos/acme/website/statuses/${commit}`, { context: "test", state: "failure", description: "1 test failed" }),
    comment: (number, path, body) =>
      call("POST", `/repos/acme/website/pulls/${number}/reviews`, { event: "COMMENT", comments: [{ path, body, new_position: 1 }] }),
    close: (number) => call("PATCH", `/repos/acme/website/pulls/${number}`, { state: "closed" }),
  };
}
