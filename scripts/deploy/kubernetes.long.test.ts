import { join } from "node:path";
import { expect, onTestFinished } from "vitest";
import { parseAllDocuments } from "yaml";
import { startS3Server } from "../../server/files/uploads/testing/s3-server.ts";
import { ROOT } from "../build/bundles.ts";
import { expectSuccess } from "../test/script.ts";
import { testIsolated } from "../verify-agents/rig/test-isolated.ts";
import { type Container, expectMoveToWorkers } from "./containers.ts";
import { ControlPlane } from "./control-plane.ts";

interface Pod {
  readonly metadata: { readonly name: string; readonly labels: Record<string, string> };
  readonly spec: { readonly volumes: object[] };
}

const SLOWLY = { interval: 1000 };
const [FRONTS, WORKERS] = ["app.kubernetes.io/name=diminuendo", "app.kubernetes.io/name=diminuendo-worker"];
const folderOf = (name: string) => join(ROOT, "deploy", name);
const podsOf = async (plane: ControlPlane, selector: string) => (await plane.get<{ items: Pod[] }>(`pods -l ${selector}`)).items;
const apply = (plane: ControlPlane, name: string, options = "") => plane.kubectl(`apply --validate=strict${options} -k`, folderOf(name));

async function expectPodSecurity(plane: ControlPlane): Promise<void> {
  await plane.kubectl("create namespace strict");
  await plane.kubectl("label namespace strict pod-security.kubernetes.io/enforce=restricted");
  for (const name of ["kubernetes", "concordance/kubernetes"]) await apply(plane, name, " -n strict --dry-run=server");
  // Of fronts, workers and the job, only the workers need exceptions, and only those for their sandboxes.
  const rejection = await apply(plane, "kubernetes-move-files", " -n strict --dry-run=server").catch(String);
  expect(rejection.match(/would violate.*/g)?.map((line) => line.replace(/ \(.*?\)/g, ""))).toEqual([
    'would violate PodSecurity "restricted:latest": forbidden AppArmor profile, procMount',
  ]);
}

/** Applies the variants one after the other, as an installation with a shared volume does. */
async function expectMoveInPlace(plane: ControlPlane): Promise<void> {
  const claim = () => plane.kubectl("get pvc -o jsonpath={.items[*].metadata.uid}");
  for (const name of ["kubernetes", "kubernetes-sandbox"]) await apply(plane, name);
  const before = await claim();
  await apply(plane, "kubernetes-move-files");
  const volumes = expect.arrayContaining([{ name: "files", persistentVolumeClaim: { claimName: "diminuendo-files" } }]);
  const job = { metadata: { labels: { "job-name": "diminuendo-move-files", "diminuendo-peer": "true" } }, spec: { volumes } };
  await expect.poll(() => podsOf(plane, "app.kubernetes.io/name"), SLOWLY).toMatchObject([job]);

  await apply(plane, "kubernetes-workers");
  const gateways = () => podsOf(plane, "diminuendo-peer=true,!job-name");
  await expect.poll(gateways, SLOWLY).toHaveLength(5);
  expect(JSON.stringify(await gateways())).not.toMatch(/persistentVolumeClaim|FILES_DIR/);
  expect(JSON.stringify(await podsOf(plane, FRONTS))).not.toMatch(/Unconfined|Unmasked|Localhost/);
  expect(await claim()).toBe(before);
  const [fronts, workers] = [FRONTS, WORKERS].map((label) => ({ matchLabels: Object.fromEntries([label.split("=")]) }));
  const specs = async (line: string) => (await plane.get<{ items: { spec: object }[] }>(line)).items.map(({ spec }) => spec);
  expect(await specs("pdb")).toMatchObject([{ selector: fronts }, { selector: workers }]);
  expect(await specs("networkpolicy")).toMatchObject([{ podSelector: fronts }, {}, { podSelector: workers }]);
  expect(await specs("service -l !component")).toMatchObject([{ selector: fronts?.matchLabels }]);
}

async function expectAutoscaling(plane: ControlPlane): Promise<void> {
  const ready = JSON.stringify({ status: { phase: "Running", conditions: [{ type: "Ready", status: "True" }] } });
  for (const { metadata } of await podsOf(plane, WORKERS)) await plane.kubectl(`patch pod ${metadata.name} --subresource=status -p`, ready);
  const policies = [{ type: "Pods", value: 2, periodSeconds: 1 }];
  const behavior = { scaleUp: { policies }, scaleDown: { policies, stabilizationWindowSeconds: 0 } };
  await plane.kubectl("patch hpa diminuendo-worker -p", JSON.stringify({ spec: { behavior } }));
  const expectWorkers = async (waiting: number, busy: number, count: number) => {
    plane.metrics.set("diminuendo_cluster_waiting_turns", waiting).set("diminuendo_cluster_busy", busy);
    const currentMetrics = [waiting, busy].map((value) => ({ external: { current: { value: String(value) } } }));
    const status = { currentMetrics, currentReplicas: count, desiredReplicas: count };
    await expect.poll(() => plane.get("hpa diminuendo-worker"), SLOWLY).toMatchObject({ status });
  };
  await expectWorkers(1, 1, 4);
  await expectWorkers(0, 1, 4);
  await expectWorkers(0, 0, 3);
}

/** Returns the container of a workload. @param secrets their data by name */
async function containerOf(folder: string, workload: string, secrets: Record<string, Record<string, string>>): Promise<Container> {
  const rendered = await expectSuccess(join(process.env["KUBERNETES"] ?? "", "kubectl"), "kustomize", folderOf(folder));
  const objects = parseAllDocuments(rendered).map((document) => document.toJS());
  const find = (id: string) => objects.find(({ kind, metadata }) => `${kind}/${metadata.name}` === id);
  const [{ args, env, envFrom, lifecycle }] = find(workload).spec.template.spec.containers;
  const envAt = (address: string) => {
    const all: Record<string, string> = {};
    for (const { configMapRef, secretRef } of envFrom) {
      Object.assign(all, secretRef ? secrets[secretRef.name] : find(`ConfigMap/${configMapRef.name}`).data);
    }
    for (const { name, value, valueFrom } of env) {
      const secret = valueFrom?.secretKeyRef;
      all[name] = secret ? secrets[secret.name]?.[secret.key] : (value?.replace("$(POD_IP)", all["POD_IP"]) ?? address);
    }
    return all;
  };
  return { env: envAt, command: args, stop: lifecycle?.preStop.exec.command ?? "SIGTERM" };
}

testIsolated(["KUBERNETES"], "an API server accepts each variant, and workers scale with waiting turns but stay while busy", async () => {
  const plane = await ControlPlane.start();
  await expectPodSecurity(plane);
  await expectMoveInPlace(plane);
  await expectAutoscaling(plane);
});

testIsolated(["KUBERNETES", "SEAWEEDFS", "bwrap"], "as processes, the containers move a session to workers", async () => {
  const s3Server = await startS3Server();
  onTestFinished(s3Server.stop);
  const secrets = {
    diminuendo: {
      DATABASE_URL: "postgres://diminuendo@127.0.0.1/diminuendo",
      PEER_KEY: "test-key-".repeat(4),
      ENCRYPTION_KEYS: `first:${Buffer.alloc(32, 7).toString("base64")}`,
    },
    "diminuendo-bucket": { url: await s3Server.newBucketUrl() },
  };
  await expectMoveToWorkers({
    shared: await containerOf("kubernetes", "Deployment/diminuendo", secrets),
    move: await containerOf("kubernetes-move-files", "Job/diminuendo-move-files", secrets),
    front: await containerOf("kubernetes-workers", "Deployment/diminuendo", secrets),
    worker: await containerOf("kubernetes-workers", "Deployment/diminuendo-worker", secrets),
  });
});
