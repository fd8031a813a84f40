import { execFile, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdir, readFile, rm, symlink } from "node:fs/promises";
import { join } from "node:path";
import { promisify } from "node:util";
import { expect, onTestFinished } from "vitest";
import { Issuer } from "../../conformance/target/issuer.ts";
import { TestTerminal } from "../../server/sessions/processes/testing/test-terminal.ts";
import { temporaryFolder } from "../../server/test/fixtures/temporary-folder.ts";
import { TestClient } from "../../server/test/fixtures/test-client.ts";
import { ROOT } from "../build/bundles.ts";
import { onMachine } from "../cluster/machine.ts";
import { Postgres } from "../cluster/postgres.ts";

/* Runs the containers of our image as processes, each with an empty disk and a loopback address. Their ports are fixed: use `testIsolated`. */

export interface Container {
  /** Returns its variables, for its address. */
  readonly env: (address: string) => Readonly<Record<string, string>>;
  /** By default that of the image. */
  readonly command?: readonly string[] | undefined;
  /** The signal or the command that drains it. */
  readonly stop: NodeJS.Signals | readonly string[];
}

/** A gateway with the shared volume, the command that moves its files, and the gateways without it. */
export type Deployment = Readonly<Record<"shared" | "move" | "front" | "worker", Container>>;

interface RunningContainer {
  readonly url: string;
  readonly exited: Promise<unknown[]>;
  exec(...command: string[]): Promise<string>;
  /** Expects a clean exit. */
  stop(): Promise<void>;
}

/** Returns a function that starts a container. @param folder gets the disks, and the shared volume `files` */
async function prepareImage(folder: string, variables: Record<string, string>): Promise<(container: Container) => RunningContainer> {
  const bin = join(folder, "bin");
  await mkdir(bin);
  await symlink(join(ROOT, "clients/cli/diminuendo.js"), join(bin, "diminuendo"));
  const [, line = ""] = /^CMD (.*)/m.exec(await readFile(join(ROOT, "deploy/Dockerfile"), "utf8")) ?? [];
  const usual = JSON.parse(line.replace("/opt/diminuendo", ROOT).replace("/usr/local/bin", bin)) as string[];
  let count = 1;
  return ({ env: envAt, command = usual, stop }) => {
    const address = `127.0.0.${++count}`;
    const launch = onMachine(join(folder, "disks", address), command);
    const own = envAt(address);
    const files = own["FILES_DIR"] ? { FILES_DIR: join(folder, own["FILES_DIR"]) } : {};
    const image = { PATH: `${bin}:${process.env["PATH"]}`, NODE_ENV: "production", HOST: address, ...launch.env };
    const options = { cwd: launch.env["DATA_DIR"], env: { ...image, ...variables, ...own, ...files } };
    const child = spawn(launch.program, launch.args, { ...options, stdio: ["ignore", "inherit", "inherit"] });
    const exited = once(child, "exit");
    onTestFinished(async () => void (child.kill("SIGKILL") && (await exited)));
    const exec = async (program = "", ...args: string[]) => (await promisify(execFile)(program, args, options)).stdout;
    return {
      url: `http://${address}:8080`,
      exited,
      exec,
      async stop() {
        if (typeof stop === "string") child.kill(stop);
        else await exec(...stop);
        expect(await exited).toEqual([0, null]);
      },
    };
  };
}

async function whenReady(container: RunningContainer): Promise<RunningContainer> {
  const isReady = expect.poll(async () => (await fetch(`${container.url}/ready`)).status, { interval: 200 }).toBe(200);
  await Promise.race([isReady, container.exited.then(([code]) => expect.fail(`${container.url} has exited with ${code}.`))]);
  return container;
}

/** Writes a file on the shared volume, moves to workers, replaces the worker, and reads the file. PostgreSQL is at 127.0.0.1:5432. */
export async function expectMoveToWorkers({ shared, move, front, worker }: Deployment): Promise<void> {
  const [folder, issuer, postgres] = await Promise.all([
    temporaryFolder(),
    Issuer.start(),
    Postgres.start({ port: 5432, isDurable: false }),
  ]);
  onTestFinished(() => postgres.stop());
  await postgres.query("CREATE DATABASE diminuendo");
  const token = await issuer.token({ user: "ada", tenant: "main" });
  const variables = { AUTH_URL: issuer.url, AUTH_AUDIENCE: "*", TAKEOVER_TIME: "600000", DRAIN_DELAY: "0", LOG_LEVEL: "warn" };
  const start = await prepareImage(folder, variables);

  const gateway = await whenReady(start(shared));
  const sessionId = await (await TestClient.connect(gateway.url, token)).createSession();
  const runAt = async ({ url }: RunningContainer, command: string) => {
    const client = await TestClient.connect(url, token);
    await client.join(sessionId);
    return (await TestTerminal.open(url, client, sessionId, { token })).run(command);
  };
  await runAt(gateway, "echo volume > notes.txt");
  await gateway.stop();

  expect(await start(move).exited).toEqual([0, null]);
  await rm(join(folder, "files"), { recursive: true });

  const [first, entrance] = [await whenReady(start(worker)), await whenReady(start(front))];
  // In a sandbox, the user is "agent".
  await runAt(entrance, "whoami >> notes.txt");
  const second = await whenReady(start(worker));
  await first.stop();
  expect(await runAt(entrance, "cat notes.txt")).toBe("volume\nagent");
  const metrics = await (await fetch(`${second.url}/metrics`)).text();
  for (const name of ['cluster_waiting_turns{labels=""}', "running_turns"]) expect(metrics).toContain(`\ndiminuendo_${name} 0`);
  await Promise.all([entrance.stop(), second.stop()]);

  const withAccounts = await whenReady(start({ ...front, env: (address) => ({ ...front.env(address), AUTH_URL: "" }) }));
  expect(await withAccounts.exec("diminuendo", "operator", "invite")).toContain(front.env("")["PUBLIC_URL"]);
  await withAccounts.stop();
}
