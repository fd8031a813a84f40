import { spawn } from "node:child_process";
import { randomUUID } from "node:crypto";
import { readdir } from "node:fs/promises";
import { createInterface } from "node:readline";
import { describe, expect, onTestFinished } from "vitest";
import { testWith } from "../../../scripts/test/needs.ts";
import { minimalEnvironment } from "../../agents/process/process-environment.ts";
import { ProcessGroup } from "../../agents/process/process-group.ts";
import { installWorkGuard } from "../../core/util/work-guard.ts";
import { writeWorkspaceFile } from "../../files/workspace/workspace.ts";
import { temporaryFolder } from "../../test/fixtures/temporary-folder.ts";
import { stateOf, untilAll } from "../testing/process-states.ts";
import { AgentGuard, type AgentGuardOptions } from "./agent-guard.ts";
import { killProcessesOf, MARKER } from "./guarded-processes.ts";

const HOUR = 3_600_000;
/** Prints the IDs of a child in its group, one that has left group and parent, and one that has left group and environment. */
const FAMILY = "sleep 100 & echo $!; (setsid sleep 100 & echo $!); env -i setsid sleep 100 & echo $!; wait";

/** Installs a guard whose permit lasts until `expire`. */
function install(options: Partial<AgentGuardOptions> = {}) {
  const logged: string[] = [];
  const write = (...parts: unknown[]) => void logged.push(String(parts.at(-1)));
  const guard = new AgentGuard({ id: randomUUID(), takeoverMs: HOUR, logger: { info: write, warn: write, error: write }, ...options });
  installWorkGuard(guard);
  onTestFinished(async () => {
    installWorkGuard(null);
    await guard.end();
  });
  const confirm = () => guard.permit(performance.now() + HOUR);
  confirm();
  return { guard, logged, confirm, expire: () => guard.permit(performance.now()) };
}

const run = (command: string) => ProcessGroup.start({ command, args: [], cwd: "/", env: minimalEnvironment(process.env), shell: true });

async function startFamily(): Promise<number[]> {
  const group = await run(FAMILY);
  const pids = [group.pid];
  for await (const line of createInterface({ input: group.stdout })) if (pids.push(Number(line)) === 4) break;
  return pids;
}

describe("the guard of agents", () => {
  testWith("Linux")("holds all processes of an agent and no other, lets them continue with the next heartbeat, and ends them", async () => {
    const { guard, confirm } = install();
    const bystander = spawn("sleep", ["100"]);
    onTestFinished(() => void bystander.kill());
    const pids = await startFamily();
    expect(guard.isHeld).toBe(false);
    guard.permit(performance.now() + 200);
    await untilAll(pids, "held");
    expect(guard.isHeld).toBe(true);
    expect(await stateOf(bystander.pid as number)).toBe("running");
    confirm();
    await untilAll(pids, "running");

    const guardPid = guard.pid as number;
    await guard.end();
    await untilAll([...pids, guardPid], "ended");
    confirm();
    expect(guard.isHeld).toBe(true);
    expect(await stateOf(bystander.pid as number)).toBe("running");
  });

  testWith("Linux")("lets no program start and no file be written while work is held, and kills what is held for too long", async () => {
    const { logged, confirm, expire } = install({ killAfterMs: 300 });
    const workspace = await temporaryFolder();
    const pids = await startFamily();
    expire();
    const waiting = [writeWorkspaceFile(workspace, "written", ""), run(`touch ${workspace}/started`).then(({ ended }) => ended)];
    await untilAll(pids, "ended");
    await expect.poll(() => logged).toContain("held agents were killed");
    expect(await readdir(workspace)).toEqual([]);
    confirm();
    await Promise.all(waiting);
    expect((await readdir(workspace)).sort()).toEqual(["started", "written"]);
  });

  testWith("Linux")("is not needed to kill the processes below a marker, also one that has lost parent and environment", async () => {
    const marker = randomUUID();
    const env = { ...minimalEnvironment(process.env), [MARKER]: `${marker}/agents` };
    const group = spawn("(env -i sleep 100 & echo $!); echo; exec sleep 100", { env, shell: true, detached: true });
    const pids = [group.pid as number];
    for await (const line of createInterface({ input: group.stdout })) if (line === "" || pids.push(Number(line)) > 2) break;
    killProcessesOf(marker.slice(0, -1));
    killProcessesOf(marker, [`${marker}/agents`]);
    expect(await Promise.all(pids.map(stateOf))).toEqual(["running", "running"]);
    killProcessesOf(marker, [`${marker}/other`]);
    await untilAll(pids, "ended");
  });

  testWith("Linux").each(["SIGKILL", "SIGSTOP"])("replaces its process after %s, and holds the agents meanwhile", async (signal) => {
    const errors = Promise.withResolvers<boolean>();
    const logger = { info: () => undefined, warn: () => undefined, error: () => errors.resolve(guard.isHeld) };
    const { guard, confirm, expire } = install({ takeoverMs: 1000, killAfterMs: HOUR, logger });
    const pids = await startFamily();
    const first = guard.pid as number;
    process.kill(first, signal);
    confirm();
    expect(await errors.promise).toBe(true);
    await (await run("true")).ended;
    expect(guard.pid).not.toBe(first);
    await untilAll(pids, "running");
    expire();
    await untilAll(pids, "held");
  });
});
