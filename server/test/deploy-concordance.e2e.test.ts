import { execFile, spawn } from "node:child_process";
import { once } from "node:events";
import { copyFileSync, mkdtempSync, readFileSync, rmSync, symlinkSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { parseEnv, promisify } from "node:util";
import { expect, onTestFinished, test } from "vitest";
import { parse } from "yaml";
import { ConcordanceClient } from "#concordance-client";
import { freePort } from "../../scripts/test/free-port.ts";
import { testWith } from "../../scripts/test/needs.ts";
import { checkStore } from "../app/commands/doctor/check-services.ts";
import { readConfig } from "../core/config/environment.ts";
import { concordanceAt } from "../features/settings/concordance-store/concordance-connection.ts";
import { ROOT } from "./docs/page.ts";

interface Container {
  readonly host: string;
  readonly command: readonly string[];
  readonly env: Readonly<Record<string, string>>;
}

const FOLDER = join(ROOT, "deploy/concordance");
const run = promisify(execFile);
const read = (path: string) => parse(readFileSync(join(FOLDER, path), "utf8"), { merge: true });

/** Runs the commands of three containers at once as processes, with loopback ports for their hosts and folders for their volumes. */
async function runCluster(containers: readonly Container[]) {
  const folder = mkdtempSync(join(tmpdir(), "deploy-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  copyFileSync(join(FOLDER, "create-secrets.sh"), join(folder, "create-secrets.sh"));
  await run("sh", [join(folder, "create-secrets.sh"), ...containers.map(({ host }) => host)]);
  symlinkSync(join(ROOT, "clients/cli/diminuendo.js"), join(folder, "diminuendo"));
  const addresses = await Promise.all(containers.map(async () => `127.0.0.1:${await freePort()}`));
  const keys = parseEnv(readFileSync(join(folder, ".env"), "utf8"));
  const base = { PATH: `${folder}:${process.env["PATH"]}`, HOME: folder, NODE_ENV: "production", ...keys };
  const local = (text: string, at = 0) =>
    containers
      .reduce((result, { host }, other) => result.replaceAll(`${host}:4100`, addresses[other] ?? ""), text)
      .replace(/(0\.0\.0\.0|127\.0\.0\.1):4100\b/, addresses[at] ?? "")
      .replace(/^\/data/, join(folder, `data-${at}`))
      .replace("/tls/", `${folder}/secrets/tls/`);
  for (const [at, { command, env }] of containers.entries()) {
    const [program = "", ...args] = command.map((word) => local(word, at));
    const own = Object.fromEntries(Object.entries(env).map(([name, value]) => [name, local(value, at)]));
    const child = spawn(program, args, {
      env: { ...base, ...own, CONCORDANCE_UNTIL_STDIN_ENDS: "true", LOG_LEVEL: "error" },
      stdio: ["pipe", "ignore", "inherit"],
    });
    const exited = once(child, "exit");
    onTestFinished(async () => {
      child.kill("SIGKILL");
      await exited;
    });
  }
  const store = { ...keys, CONCORDANCE_URL: `https://${addresses[2]}`, CONCORDANCE_TLS_CA: local("/tls/ca.crt") };
  const client = new ConcordanceClient({
    addresses,
    apiKey: keys["CONCORDANCE_API_KEY"] ?? "",
    ca: readFileSync(store.CONCORDANCE_TLS_CA),
  });
  onTestFinished(() => client.close());
  const roles = async () => (await client.status({ consistency: "linearizable" })).members.map(({ role }) => role);
  await expect.poll(roles, { timeout: 100_000 }).toEqual(["voter", "voter", "voter"]);
  const exec = async (program = "", ...args: string[]) =>
    (
      await run(
        program,
        args.map((word) => local(word)),
        { cwd: folder, env: { ...base, ...store } },
      )
    ).stdout;
  return { store, exec };
}

testWith("openssl")("the commands of Compose form a cluster, which its health check and the command line reach", async () => {
  const { services } = read("compose.yaml");
  const containers = Object.keys(services).map((host) => {
    expect(services[host]).toMatchObject({ pull_policy: "never", mem_limit: expect.any(String) });
    const command = services[host].command.map((word: string) => word.replace(/\$\{FIRST_START:-.*\}/, "--bootstrap"));
    return { host, command, env: services[host].environment };
  });
  const { exec } = await runCluster(containers);
  await exec(...services["node-1"].healthcheck.test.slice(1));
  expect(await exec("diminuendo", "concordance", "status")).not.toContain("!");
  expect(await exec("diminuendo", "concordance", "backup", "backup.db")).toContain("verified");
});

testWith("openssl")("the commands of Kubernetes form a cluster, which a gateway reaches", async () => {
  const { metadata, spec } = read("kubernetes/stateful-set.yaml");
  const [{ args, env: variables }] = spec.template.spec.containers;
  const containers = Array.from({ length: spec.replicas }, (_, at) => {
    const pod = `${metadata.name}-${at}`;
    const fields: Record<string, string> = { "metadata.name": pod, "metadata.namespace": "test" };
    const env: Record<string, string> = { FIRST_START: "--bootstrap" };
    const expand = (text: string) => text.replace(/\$\((\w+)\)/g, (whole, name) => env[name] ?? whole);
    for (const { name, value, valueFrom } of variables) env[name] = expand(value ?? fields[valueFrom.fieldRef.fieldPath]);
    return { host: `${pod}.${spec.serviceName}.test.svc`, command: args.map(expand), env };
  });
  const config = readConfig((await runCluster(containers)).store);
  expect(await checkStore(config)).toMatchObject({ status: "ok" });
  const connection = concordanceAt(config.concordance ?? expect.fail("No store is configured."))(() => undefined);
  onTestFinished(() => connection.close());
  await connection.client.batch([{ op: "set", namespace: "t", key: "k", value: 1 }], { actor: "test", repeatUnknown: true });
  expect((await connection.history.read("t", 0)).revision).toBeGreaterThan(0);
});

test("in Kubernetes, nodes find each other before they are ready, memory is limited, and the image is not public", () => {
  const { serviceName, podManagementPolicy, template } = read("kubernetes/stateful-set.yaml").spec;
  const [{ image, resources, ports }] = template.spec.containers;
  const podSelector = { matchLabels: template.metadata.labels };
  const peerPorts = [{ port: ports[0].containerPort }];
  expect(podManagementPolicy).toBe("Parallel");
  expect(read("kubernetes/service.yaml")).toMatchObject({
    metadata: { name: serviceName },
    spec: { clusterIP: "None", publishNotReadyAddresses: true, selector: template.metadata.labels },
  });
  expect(read("kubernetes/disruption-budget.yaml").spec).toEqual({ maxUnavailable: 1, selector: podSelector });
  expect(read("kubernetes/network-policy.yaml").spec).toMatchObject({
    podSelector,
    ingress: [{ ports: peerPorts, from: expect.arrayContaining([{ podSelector }]) }],
    egress: expect.arrayContaining([{ ports: peerPorts, to: [{ podSelector }] }]),
  });
  expect(resources).toHaveProperty("limits.memory");
  expect(read("kubernetes/kustomization.yaml").images).toEqual([{ name: image, newName: expect.stringMatching(/^\w+\.invalid\//) }]);
});
