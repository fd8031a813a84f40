import { execFile, spawn } from "node:child_process";
import { once } from "node:events";
import { cp, readFile, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { promisify } from "node:util";
import { expect, onTestFinished } from "vitest";
import { readConfig } from "../../server/core/config/environment.ts";
import { temporaryFolder } from "../../server/test/fixtures/temporary-folder.ts";
import { ROOT } from "../build/bundles.ts";
import { testWith } from "../test/needs.ts";
import { testIsolated } from "../verify-agents/rig/test-isolated.ts";
import { type Container, expectMoveToWorkers } from "./containers.ts";

interface Service {
  readonly entrypoint: string[];
  readonly environment: Record<string, string>;
  readonly healthcheck: { readonly test: string[] };
  readonly networks: Record<string, { readonly aliases?: string[] } | null>;
  readonly volumes?: { readonly type: string; readonly source: string }[];
  readonly stop_signal: NodeJS.Signals;
}

type Services = Record<"gateway-1" | "worker-1" | "db-1" | "db-2" | "proxy" | "bucket", Service>;

const exec = promisify(execFile);

/** Copies `deploy/compose` without its secrets. `config` needs no container engine. */
async function copyProject() {
  const cwd = await temporaryFolder();
  await cp(join(ROOT, "deploy/compose"), cwd, { recursive: true, filter: (path) => !path.endsWith(".env") });
  const options = { cwd, env: { PATH: process.env["PATH"], HOME: cwd } };
  return {
    path: (name: string) => join(cwd, name),
    createEnv: (...args: string[]) => exec("./create-env.sh", args, options),
    async config(): Promise<Services> {
      const { stdout, stderr } = await exec(process.env["DOCKER_COMPOSE"] ?? "", ["config", "--format", "json"], options);
      expect(stderr).toBe("");
      return JSON.parse(stdout).services;
    },
  };
}

/** Runs the service `bucket` until it is healthy. */
async function startBucket({ entrypoint, environment, healthcheck }: Service): Promise<void> {
  const cwd = await temporaryFolder();
  const options = { cwd, env: { PATH: `${dirname(process.env["SEAWEEDFS"] ?? "")}:${process.env["PATH"]}`, HOME: cwd, ...environment } };
  const local = (words: string[]) => words.map((word) => word.replace(/^\//, join(ROOT, "deploy/compose/")));
  const child = spawn("env", local(entrypoint), { ...options, stdio: "ignore" });
  onTestFinished(async () => void (child.kill("SIGKILL") && (await once(child, "exit"))));
  await expect.poll(() => exec("env", local(healthcheck.test.slice(1)), options), { interval: 500 }).toBeDefined();
  // Where the file system supports it, the files of SeaweedFS are written synchronously.
  if (await exec("chattr", ["+S", await temporaryFolder()]).catch(() => null)) {
    expect((await exec("lsattr", ["vol_dir.uuid"], options)).stdout).toMatch(/^\S*S/);
  }
}

function containerOf({ environment, stop_signal: stop }: Service, added: Record<string, string> = {}): Container {
  const text = JSON.stringify({ ...environment, ...added }).replace(/\b(proxy|bucket):/g, "127.0.0.1:");
  return { env: (address) => JSON.parse(text.replaceAll(environment["PEER_HOST"] ?? "", address)), stop };
}

testWith("DOCKER_COMPOSE")("with workers, no volume is shared, and each gateway has its own peer address", async () => {
  const project = await copyProject();
  await project.createEnv("--workers");
  const services = Object.values(await project.config());
  const volumes = services.flatMap((service) => service.volumes ?? []).flatMap(({ type, source }) => (type === "volume" ? source : []));
  expect(volumes.sort()).toEqual(["bucket", "db-1", "db-2", "worker-1", "worker-2", "worker-3"]);
  for (const service of services) expect(service).toHaveProperty("mem_limit");
  const gateways = services.filter(({ networks }) => "peers" in networks);
  expect(new Set(gateways.map(({ environment }) => environment["PEER_HOST"])).size).toBe(6);
  for (const gateway of gateways) {
    const { PEER_HOST, GATEWAY_ROLE } = gateway.environment;
    expect(gateway).toMatchObject({
      pull_policy: "never",
      environment: { FILES_DIR: "", PEER_URL: `http://${PEER_HOST}:8081` },
      networks: { bucket: {}, gateways: {}, peers: { aliases: [PEER_HOST] } },
      security_opt: GATEWAY_ROLE === "front" ? ["no-new-privileges:true"] : expect.arrayContaining(["seccomp=../seccomp.json"]),
    });
  }
});

testWith("DOCKER_COMPOSE")("an installation that moves to workers keeps its secrets, databases, overrides and own bucket", async () => {
  const project = await copyProject();
  await project.createEnv();
  await writeFile(project.path("gateway.env"), "OBJECTS_URL=s3://uploads?endpoint=http://127.0.0.1:9000&region=here\r\n");
  await writeFile(project.path("compose.override.yaml"), "services: { proxy: { mem_limit: 3g } }");
  const { "gateway-1": gateway, "db-1": primary, "db-2": standby, proxy } = await project.config();
  expect(gateway).toMatchObject({ environment: { FILES_DIR: "/files" }, volumes: [{ source: "files" }] });
  await project.createEnv("--workers");
  const front = { environment: { ...gateway.environment, FILES_DIR: "" } };
  const command = ["-c", "max_connections=200"];
  const databases = { "db-1": { ...primary, command }, "db-2": { ...standby, command } };
  expect(await project.config()).toMatchObject({ "gateway-1": front, ...databases, proxy });

  const secrets = await readFile(project.path(".env"), "utf8");
  for (const args of [[], ["--workers"], ["--worker"]]) await expect(project.createEnv(...args)).rejects.toThrow(/stays as it is|Usage/);
  expect(await readFile(project.path(".env"), "utf8")).toBe(secrets);
});

testIsolated(["DOCKER_COMPOSE", "SEAWEEDFS", "bwrap", "wget"], "as processes, the services move a session to workers", async () => {
  const project = await copyProject();
  await project.createEnv();
  const shared = containerOf((await project.config())["gateway-1"]);
  await project.createEnv("--workers");
  const { "gateway-1": front, "worker-1": worker, bucket } = await project.config();
  await startBucket(bucket);
  // Other containers need the key, and do not reach the filer.
  expect((await fetch("http://127.0.0.99:8333/diminuendo")).status).toBe(403);
  await expect(fetch("http://127.0.0.99:8888")).rejects.toThrow();
  const move = { ...containerOf(front, { FILES_DIR: "/files" }), command: ["diminuendo", "cluster", "move-files"] };
  await expectMoveToWorkers({ shared, move, front: containerOf(front), worker: containerOf(worker) });
});

testWith("DOCKER_COMPOSE")("a team's server needs only PUBLIC_URL, publishes only Caddy, and trusts only its address", async () => {
  const folder = await temporaryFolder();
  await cp(join(ROOT, "deploy"), folder, { recursive: true, filter: (path) => !path.endsWith(".env") });
  const cwd = join(folder, "server");
  const config = () => exec(process.env["DOCKER_COMPOSE"] ?? "", ["config", "--format", "json"], { cwd, env: { HOME: folder } });
  await expect(config()).rejects.toThrow("Write PUBLIC_URL");
  await writeFile(join(cwd, ".env"), "PUBLIC_URL=https://agents.example.com\n");
  const { gateway, caddy } = JSON.parse((await config()).stdout).services;
  expect(readConfig({ NODE_ENV: "production", ...gateway.environment })).toMatchObject({
    builtinIdentity: { publicUrl: caddy.environment.PUBLIC_URL },
    sandbox: { mode: "required" },
  });
  expect(gateway.environment.TRUSTED_PROXIES).toBe(caddy.networks.default.ipv4_address);
  expect([gateway.ports, gateway.build, gateway.pull_policy]).toEqual([undefined, undefined, "never"]);
  expect(await readFile(caddy.volumes[0].source, "utf8")).toContain("{$GATEWAY_ADDRESS");
});
