import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { parse } from "yaml";
import { readConfig } from "../core/config/environment.ts";
import { ROOT } from "./docs/page.ts";

/** Parses a file of `deploy/`, with the defaults of its variables. */
function read(path: string) {
  return parse(readFileSync(join(ROOT, "deploy", path), "utf8").replace(/\$\{\w+:-([^}]*)\}/g, "$1"), { merge: true });
}

test("in Compose, memory is limited, only the proxy is trusted, and the peer port is on a network without it", () => {
  const { services, networks } = read("compose/compose.yaml");
  for (const service of Object.values(services)) expect(service).toHaveProperty("mem_limit");
  expect([networks.peers.internal, "peers" in services.proxy.networks]).toEqual([true, false]);
  for (const name of Object.keys(services).filter((service) => service.startsWith("gateway"))) {
    const { TRUSTED_PROXIES, PEER_HOST, PEER_PORT, PEER_URL, FILES_DIR } = services[name].environment;
    expect(TRUSTED_PROXIES).toBe(services.proxy.networks.gateways.ipv4_address);
    const secrets = { DATABASE_URL: "postgres://localhost/test", PEER_KEY: "test-key-".repeat(4) };
    const { cluster } = readConfig({ ...secrets, TRUSTED_PROXIES, PEER_HOST, PEER_PORT, PEER_URL, FILES_DIR });
    expect(services[name].networks.peers.aliases).toEqual([cluster?.peerHost]);
    expect(PEER_URL).toBe(`http://${PEER_HOST}:${PEER_PORT}`);
  }
});

test("in Kubernetes, memory is limited, each rule names ports and peers, and gateways reach each other", () => {
  const { metadata, spec: pod } = read("kubernetes/deployment.yaml").spec.template;
  const [{ resources, ports }] = pod.containers;
  const { podSelector, policyTypes, ingress, egress } = read("kubernetes/network-policy.yaml").spec;
  expect(resources).toHaveProperty("limits.memory");
  expect([podSelector.matchLabels, policyTypes]).toEqual([metadata.labels, ["Ingress", "Egress"]]);
  // An empty list permits everything.
  for (const rule of [...ingress, ...egress]) expect(rule.ports.length * (rule.from ?? rule.to).length).toBeGreaterThan(0);
  const [http, peer] = ports.map(({ containerPort: port }: { containerPort: number }) => [{ port }]);
  expect(ingress).toMatchObject([{ ports: http }, { ports: peer, from: [{ podSelector }] }]);
  expect(egress).toContainEqual({ ports: peer, to: [{ podSelector }] });
});

test("neither Compose nor Kubernetes pulls our image from a public registry", () => {
  const services = Object.values<{ image: string }>(read("compose/compose.yaml").services);
  expect(services.filter(({ image }) => image.includes("diminuendo"))).toMatchObject(Array(3).fill({ pull_policy: "never" }));
  const [{ image }] = read("kubernetes/deployment.yaml").spec.template.spec.containers;
  expect(read("kubernetes/kustomization.yaml").images).toEqual([{ name: image, newName: expect.stringMatching(/^\w+\.invalid\//) }]);
});

test("in Kubernetes, the ingress has the hosts of previews, and the adapter has the metrics of the autoscaler", () => {
  const [{ env }] = read("kubernetes-workers/gateways.yaml").spec.template.spec.containers;
  const host = `*.${env.find(({ name }: { name: string }) => name === "PREVIEW_DOMAIN").value}`;
  expect(read("kubernetes-workers/previews.yaml").spec).toMatchObject({ tls: [{ hosts: [host] }], rules: [{ host }] });
  const rules: { name: { as: string } }[] = read("monitoring/prometheus-adapter.yaml").rules.external;
  const { metrics } = read("kubernetes-workers/worker/autoscaler.yaml").spec;
  expect(metrics).toMatchObject(rules.map(({ name }) => ({ external: { metric: { name: name.as } } })));
});
