import { once } from "node:events";
import { expect, onTestFinished, test, vi } from "vitest";
import { NoSandbox } from "../process/no-sandbox.ts";
import { type Environment, minimalEnvironment } from "../process/process-environment.ts";
import type { RunningProcess } from "../process/process-group.ts";
import { isRunning } from "../process/testing/processes.ts";
import { Terminals } from "./terminals.ts";
import { TurnCommands } from "./turn-commands.ts";

const shell = (command: string, env: Environment = {}) => ({
  command,
  args: [],
  cwd: "/",
  env: { ...minimalEnvironment(process.env), ...env },
  shell: true,
});

/** Starts a script, and waits for its first output. */
async function start(sandbox: NoSandbox, script: string, env: Environment): Promise<RunningProcess> {
  const group = await sandbox.start(shell(script, env));
  onTestFinished(() => group.kill());
  await once(group.stdout, "data");
  return group;
}

test("a stop ends the agent's commands of the turn, and no other process", async () => {
  const sandbox = new NoSandbox();
  const ofCommand = { IS_COMMAND: "1" };
  const commands = new TurnCommands(new Terminals(sandbox), sandbox, () => "IS_COMMAND");
  const server = await start(sandbox, "echo; read line; sh -c 'echo $$; exec sleep 1000' & wait", ofCommand);
  const search = vi.spyOn(sandbox, "processes");
  await commands.begin();
  expect(search).not.toHaveBeenCalled();
  server.stdin.write("\n");
  const worker = Number(String(await once(server.stdout, "data")));
  const helper = await start(sandbox, "echo; read line", {});
  const foreign = await start(new NoSandbox(), "echo; read line", ofCommand);
  const command = await start(sandbox, "echo; read line", ofCommand);
  const stubborn = await start(sandbox, "trap '' TERM; echo; read line", ofCommand);

  expect(await commands.kill()).toBe(true);
  expect(await Promise.all([command.ended, stubborn.ended])).toMatchObject([{ signal: "SIGTERM" }, { signal: "SIGKILL" }]);
  expect([server.pid, worker, helper.pid, foreign.pid].map(isRunning)).toEqual([true, true, true, true]);
  expect(await commands.kill()).toBe(false);
});

test("a stop ends the terminals of the turn, but not those of earlier turns", async () => {
  const sandbox = new NoSandbox();
  const terminals = new Terminals(sandbox);
  onTestFinished(() => terminals.killAll());
  const commands = new TurnCommands(terminals, sandbox, () => undefined);
  const earlier = terminals.get(await terminals.create(shell("exec sleep 1000")));
  await commands.begin();
  const current = terminals.get(await terminals.create(shell("exec sleep 1000")));

  expect(await commands.kill()).toBe(true);
  await current?.completed;
  expect(terminals.running).toHaveLength(1);
  expect(terminals.running[0]).toBe(earlier);
});
