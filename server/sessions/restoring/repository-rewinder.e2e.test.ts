import { existsSync } from "node:fs";
import { rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import { Layout } from "../../core/storage/data-folder/layout.ts";
import { GatewayProcess } from "../../test/fixtures/gateway-process.ts";
import { temporaryFolder } from "../../test/fixtures/temporary-folder.ts";
import { TestClient } from "../../test/fixtures/test-client.ts";
import { FIRST_COMMIT, filesOf, gitStateOf, sh } from "./testing/git-work.ts";

test("a turn that a kill has ended is rewound, a rewind that is killed is completed, and one that git fails says so", async () => {
  const [dataDir, bin] = [await temporaryFolder(), await temporaryFolder()];
  // This git fails to write files while `fail` exists. It waits before that while `hold` exists.
  const git = `#!/bin/sh
    if echo "$@" | grep -q checkout-index && [ -e ${bin}/fail ]; then
      touch ${bin}/reached; while [ -e ${bin}/hold ]; do sleep 0.05; done; echo 'fatal: no space' >&2; exit 1
    fi
    exec ${sh(bin, "command -v git").trim()} "$@"`;
  await writeFile(join(bin, "git"), git, { mode: 0o755 });
  const gateway = await GatewayProcess.start({ dataDir, env: { LOG_LEVEL: "error", PATH: `${bin}:${process.env["PATH"]}` } });
  let client = await TestClient.connect(gateway.url);
  const sessionId = await client.createSession("coding-agent");
  await client.join(sessionId);
  const workspace = new Layout(dataDir).workspace(sessionId);
  const state = () => [gitStateOf(workspace), filesOf(workspace)];
  const killAndJoin = async () => {
    await gateway.kill();
    for (const name of ["hold", "fail"]) await rm(join(bin, name), { force: true });
    await gateway.restart();
    client = await TestClient.connect(gateway.url);
    await client.join(sessionId);
  };
  const startTurn = async () => {
    const { turnId = "" } = await client.request({ type: "run_turn", sessionId, text: "go" }, "ack");
    await client.next("permission_requested");
    sh(workspace, "git checkout -qb other-$$; echo new > new; rm run link; git add -A; git commit -qm New; echo more > a");
    return turnId;
  };
  sh(workspace, `${FIRST_COMMIT}; echo staged > a; git add a; echo untracked > untracked`);
  const before = state();

  const turnId = await startTurn();
  await killAndJoin();
  sh(bin, "touch hold fail");
  client.send({ type: "rewind_session", sessionId, turnId });
  expect(await client.next("session_rewound")).not.toHaveProperty("filesLeft");
  await expect.poll(() => existsSync(join(bin, "reached"))).toBe(true);
  await killAndJoin();
  expect(state()).toEqual(before);
  expect(existsSync(new Layout(dataDir).rewindStep(sessionId))).toBe(false);

  const next = await startTurn();
  client.send({ type: "stop_turn", sessionId });
  await client.turnEnd(next);
  sh(bin, "touch fail");
  const { code, message } = await client.request({ type: "rewind_session", sessionId, turnId: next }, "error");
  expect([code, message]).toEqual(["CONFLICT", expect.stringContaining("no space")]);
  expect(await client.next("checkpoint.failed")).toMatchObject({ message });
});
