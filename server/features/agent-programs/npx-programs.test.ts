import { execFileSync } from "node:child_process";
import { chmod, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, onTestFinished, test, vi } from "vitest";
import type { AcpAgent } from "../../../generated/gateway/types.ts";
import { folderWith } from "../../agents/home/testing/folder-with.ts";
import { NO_LAUNCH_SETTINGS } from "../../agents/runtime/agent-runtime.ts";
import { createLogger } from "../../core/observability/logger.ts";
import { stub } from "../../core/request/testing/access-checks.ts";
import { Layout } from "../../core/storage/data-folder/layout.ts";
import { removeTree } from "../../core/storage/data-folder/remove-tree.ts";
import { parseNpxCall } from "./npx-call.ts";
import { NpxPrograms } from "./npx-programs.ts";

/** Installs the version that the file beside it names, and fails if that is empty. */
const NPM = `#!/bin/sh
[ $1 = install ] || exit 1
printf + >> $0.calls; version=$(cat $0.version); [ -n "$version" ] || exit 1
mkdir -p node_modules/agent; cd node_modules/agent
echo '{"bin":{"other":"run"},"version":"'$version'"}' > package.json
echo "printf %s, $version" '"$@"' > run; chmod +x run`;

test.each([
  ["npx -y @a/b@1.2.3 -p x", { name: "@a/b", isPinned: true, length: 2, command: undefined }],
  ["npx --registry https://r --package=a@1 b c", { spec: "a@1", isPinned: false, length: 4, command: "b" }],
])("%s is installed once", (line, call) => expect(parseNpxCall(line.split(" "))).toMatchObject(call));

test.each(["npx ./a", "npx user/repo", "npx a@file:..", "npx --no a", "npx -p a -p b c", "npx -y", "node a"])(
  "%s runs as written",
  (line) => expect(parseNpxCall(line.split(" "))).toBeUndefined(),
);

test("the sessions of a tenant share one read-only installation, which is updated in the background", async () => {
  const bin = await folderWith({ npm: NPM, "npm.version": "" });
  await chmod(join(bin, "npm"), 0o755);
  vi.stubEnv("HOME", bin);
  const [layout, signal] = [new Layout(await folderWith()), new AbortController().signal];
  onTestFinished(() => removeTree(layout.caches));
  let now = Date.now();
  const programs = new NpxPrograms({ layout, logger: createLogger("silent"), now: () => now, closed: signal });
  const args = ["-y", "agent", "a b"];
  const entry: AcpAgent = { runtime: "acp", command: join(bin, "npx"), args, env: { PATH: "/usr/bin:/bin" } };
  const start = async (tenantId = "acme") => {
    const settings = { ...NO_LAUNCH_SETTINGS, home: { path: "/session/home", mounts: [], operatorSettings: [] } };
    const { program, home } = await programs.provide(entry, stub({ tenantId, session: { agentType: "a" }, signal }), settings);
    await programs.settled();
    expect(home?.mounts).toMatchObject([{ isWritable: false }]);
    return program && String(execFileSync("/bin/sh", [...program.slice(1), ...args]));
  };
  const release = (version: string) => {
    now += 2 * 86_400_000;
    return writeFile(join(bin, "npm.version"), version);
  };
  expect([await start(), await start()]).toEqual([undefined, undefined]);
  await release("1");
  expect([...(await Promise.all([start(), start()])), await start()]).toEqual(Array(3).fill("1,a b,"));
  expect(await readFile(join(bin, "npm.calls"), "utf8")).toBe("++");
  await release("2");
  expect([await start("globex"), await start(), await start()]).toEqual(["2,a b,", "1,a b,", "2,a b,"]);
  await release("");
  expect([await start(), await start()]).toEqual(["2,a b,", "2,a b,"]);
});
