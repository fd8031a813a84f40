import { mkdir, realpath, symlink, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import type { AgentPage, AgentsFile } from "../../generated/gateway/types.ts";
import { FAILURES } from "../agents/sandbox/policy/explanations.ts";
import { readConfig } from "../core/config/environment.ts";
import { GatewayProcess } from "../test/fixtures/gateway-process.ts";
import { temporaryFolder } from "../test/fixtures/temporary-folder.ts";
import { checkSandbox } from "./commands/doctor/check-sandbox.ts";
import { hiddenPaths } from "./hidden-paths.ts";
import { checkSandboxSettings } from "./sandbox-setup.ts";

/** Returns a `PATH` whose bubblewrap fails as on Ubuntu 24.04. */
async function failingPath(): Promise<string> {
  const folder = await temporaryFolder();
  await writeFile(join(folder, "bwrap"), '#!/bin/sh\necho "bwrap: setting up uid map: Permission denied" >&2\nexit 1\n', { mode: 0o755 });
  return `${folder}:${process.env["PATH"]}`;
}

test("with a failing bubblewrap, auto runs and reports in dev mode, and required runs nothing", async () => {
  const [dataDir, PATH] = [await temporaryFolder(), await failingPath()];
  await expect(GatewayProcess.start({ dataDir, env: { PATH, SANDBOX: "required" } })).rejects.toThrow(/ended with 78.*AppArmor.*uid map/s);
  const gateway = await GatewayProcess.start({ dataDir, env: { PATH, SANDBOX: "auto", SANDBOX_MEMORY: "1GiB" } });
  const { items } = (await (await fetch(`${gateway.url}/api/v1/agents`)).json()) as AgentPage;
  expect(items.map(({ sandbox }) => sandbox)).toEqual([{ state: "unavailable", ...FAILURES.appArmor, exceptions: [] }, undefined]);
  const logged = JSON.parse(gateway.output.find((line) => line.includes("no sandbox is possible")) ?? "{}");
  expect(logged).toMatchObject({ ...FAILURES.appArmor, unenforced: ["SANDBOX_MEMORY"] });
  expect(await (await fetch(`${gateway.url}/metrics`)).text()).toContain("\ndiminuendo_sandbox_active 0\n");
});

test.each([
  ["auto", "warning", /^Sessions run without a sandbox\..* not enforced: SANDBOX_COMMAND\. The error is: broken$/],
  ["required", "failed", /^SANDBOX is required, .*The error is: broken$/],
])("doctor reports a failing launcher with %s", async (SANDBOX, status, message) => {
  const SANDBOX_COMMAND = "sh -c 'echo broken >&2' {runner} {workspace} {home}";
  const findings = await checkSandbox(readConfig({ SANDBOX, SANDBOX_COMMAND, DATA_DIR: await temporaryFolder() }));
  expect(findings).toEqual([{ check: "sandbox", status, message: expect.stringMatching(message), remedy: FAILURES.command.remedy }]);
});

test("settings that cannot be enforced are rejected", async () => {
  const DATA_DIR = await temporaryFolder();
  const check = (env: Record<string, string>, sandbox?: boolean | { read: string[] }) => {
    const agents: AgentsFile = sandbox === undefined ? {} : { coder: { runtime: "acp", command: "coder", sandbox } };
    return checkSandboxSettings(readConfig({ SANDBOX: "auto", DATA_DIR, ...env }), agents);
  };
  await expect(check({ SANDBOX: "required" }, false)).rejects.toThrow('"coder": sandbox must not be false');
  await expect(check({ SANDBOX: "off" }, true)).rejects.toThrow('"coder": sandbox has no effect');
  await expect(check({}, { read: [join(DATA_DIR, "none")] })).rejects.toThrow("sandbox/read names");
  await expect(check({ SANDBOX_COMMAND: "podman run" })).rejects.toThrow("SANDBOX_COMMAND: must contain {runner}");
  for (const SANDBOX_READ of [DATA_DIR, "/"]) await expect(check({ SANDBOX_READ })).rejects.toThrow("which sandboxes never see");
  await check({ SANDBOX: "off" }, false);
  await check({ SANDBOX_READ: await temporaryFolder() }, true);
});

test("the data, its parts on other disks, and the files of the configuration are hidden", async () => {
  const [DATA_DIR, disk] = [await temporaryFolder(), await realpath(await temporaryFolder())];
  await mkdir(join(disk, "identity"));
  await symlink(join(disk, "identity"), join(DATA_DIR, "identity"));
  const env = {
    DATA_DIR,
    FILES_DIR: "/opt/files",
    AGENTS_FILE: "/opt/agents.json",
    DATABASE_URL: "postgres://db.example.com/gateway?sslkey=/opt/db.key&sslrootcert=/opt/authority.pem",
    DATABASE_PASSWORD_FILE: "/opt/password",
    OTEL_EXPORTER_OTLP_TRACES_CLIENT_KEY: "/opt/otel.key",
  };
  const hidden = await hiddenPaths(readConfig(env), { env, execArgv: ["--env-file=/opt/a.env", "--env-file-if-exists", "/opt/b.env"] });
  const named = ["files", "agents.json", "db.key", "password", "otel.key", "a.env", "b.env"].map((name) => `/opt/${name}`);
  expect(hidden).toEqual(expect.arrayContaining([DATA_DIR, join(disk, "identity"), ...named]));
  expect(hidden).not.toContain("/opt/authority.pem");
});
