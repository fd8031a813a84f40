import { execFile, spawn } from "node:child_process";
import { generateKeyPairSync, randomUUID } from "node:crypto";
import { once } from "node:events";
import { readFile, writeFile } from "node:fs/promises";
import { createServer } from "node:https";
import { join } from "node:path";
import { promisify } from "node:util";
import { expect, onTestFinished } from "vitest";
import { temporaryFolder } from "../../server/test/fixtures/temporary-folder.ts";

const API_SERVER = [
  ...["--etcd-servers=http://127.0.0.1:2379", "--bind-address=127.0.0.1", "--advertise-address=127.0.0.1", "--cert-dir=."],
  ...["--endpoint-reconciler-type=none", "--service-cluster-ip-range=10.0.0.0/24", "--token-auth-file=tokens.csv"],
  ...["--service-account-issuer=test", "--service-account-key-file=account.key", "--service-account-signing-key-file=account.key"],
];
const CONTROLLERS = [
  ...["--kubeconfig=config", "--leader-elect=false", "--secure-port=0", "--horizontal-pod-autoscaler-sync-period=1s"],
  "--controllers=serviceaccount,deployment,replicaset,job,horizontalpodautoscaling",
];
const METRICS = { group: "external.metrics.k8s.io", version: "v1beta1", port: 6444 };

/** etcd, the API server and some controllers of Kubernetes, without a node. Their ports are fixed: use `testIsolated`. */
export class ControlPlane {
  /** Values of external metrics by name. */
  readonly metrics = new Map<string, number>();
  readonly #folder: string;

  private constructor(folder: string) {
    this.#folder = folder;
  }

  static async start(): Promise<ControlPlane> {
    const plane = new ControlPlane(await temporaryFolder());
    await plane.#writeSettings();
    plane.#spawn("etcd", [
      "--unsafe-no-fsync",
      "--listen-client-urls=http://127.0.0.1:2379",
      "--advertise-client-urls=http://127.0.0.1:2379",
    ]);
    plane.#spawn("kube-apiserver", API_SERVER);
    await expect.poll(() => plane.kubectl("get --raw /readyz"), { interval: 1000 }).toBe("ok");
    await plane.#serveMetrics();
    plane.#spawn("kube-controller-manager", CONTROLLERS);
    return plane;
  }

  /** Returns the output of a command, and fails for a warning. @param line words that have no spaces */
  async kubectl(line: string, ...args: string[]): Promise<string> {
    const all = ["--kubeconfig=config", "--warnings-as-errors", ...line.split(" "), ...args];
    return (await promisify(execFile)("kubectl", all, this.#options)).stdout;
  }

  async get<Result>(line: string): Promise<Result> {
    return JSON.parse(await this.kubectl(`get -o json ${line}`)) as Result;
  }

  get #options() {
    return { cwd: this.#folder, env: { PATH: process.env["KUBERNETES"], HOME: this.#folder } };
  }

  #spawn(program: string, args: readonly string[]): void {
    const child = spawn(program, args, { ...this.#options, stdio: "ignore" });
    onTestFinished(async () => void (child.kill("SIGKILL") && (await once(child, "exit"))));
  }

  async #writeSettings(): Promise<void> {
    const token = randomUUID();
    const files = {
      "tokens.csv": `${token},admin,admin,system:masters`,
      "account.key": generateKeyPairSync("rsa", { modulusLength: 2048 }).privateKey.export({ type: "pkcs1", format: "pem" }),
      config: JSON.stringify({
        clusters: [{ name: "test", cluster: { server: "https://127.0.0.1:6443", "certificate-authority": "apiserver.crt" } }],
        users: [{ name: "test", user: { token } }],
        contexts: [{ name: "test", context: { cluster: "test", user: "test" } }],
        "current-context": "test",
      }),
    };
    for (const [name, content] of Object.entries(files)) await writeFile(join(this.#folder, name), content);
  }

  /** Takes the place of prometheus-adapter. */
  async #serveMetrics(): Promise<void> {
    const { group, version, port } = METRICS;
    const apiVersion = `${group}/${version}`;
    const [key, cert] = await Promise.all(["key", "crt"].map((ending) => readFile(join(this.#folder, `apiserver.${ending}`))));
    const answerTo = (name: string) => {
      const resources = [{ name: "metrics", namespaced: true, kind: "ExternalMetricValueList", verbs: ["get"] }];
      if (name === version) return { kind: "APIResourceList", apiVersion: "v1", groupVersion: apiVersion, resources };
      const items = [{ metricName: name, timestamp: new Date(), value: String(this.metrics.get(name)) }];
      return this.metrics.has(name) ? { kind: "ExternalMetricValueList", apiVersion, items } : null;
    };
    const server = createServer({ key, cert }, ({ url = "" }, response) => {
      const answer = answerTo(url.replace(/\?.*/, "").replace(/.*\//, ""));
      response.writeHead(answer === null ? 404 : 200, { "content-type": "application/json" }).end(JSON.stringify(answer));
    });
    await once(server.listen(port, "127.0.0.1"), "listening");
    onTestFinished(() => server.close().closeAllConnections());
    const service = { name: "metrics", namespace: "kube-system", port };
    const spec = { group, version, service, insecureSkipTLSVerify: true, groupPriorityMinimum: 100, versionPriority: 100 };
    const registration = { apiVersion: "apiregistration.k8s.io/v1", kind: "APIService", metadata: { name: `${version}.${group}` }, spec };
    await writeFile(join(this.#folder, "metrics.json"), JSON.stringify(registration));
    await this.kubectl("create service externalname metrics -n kube-system --external-name=127.0.0.1");
    await this.kubectl("create -f metrics.json");
    await this.kubectl("wait --for=condition=Available --timeout=5m -f metrics.json");
  }
}
