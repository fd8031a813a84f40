import { mkdir, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { assert, expect, onTestFinished, test } from "vitest";
import { RECORDINGS, type ServiceRecording } from "../../conformance/coverage/service-recordings.ts";
import { RecordingProxy } from "../../conformance/record/relay/proxy.ts";
import { type Observed, Recording } from "../../conformance/record/relay/recording.ts";
import type { Variables } from "../../conformance/trace/match.ts";
import { jsonOrText } from "../../conformance/wire/body.ts";
import { HostedServer } from "../../server/agents/mcp/testing/hosted-server.ts";
import { startEndpoint } from "../../server/agents/model/testing/start-endpoint.ts";
import { stubNpm } from "../../server/features/agent-programs/testing/stub-npm.ts";
import { startTunnel } from "../../server/features/pairing/testing/test-tunnel.ts";
import providers from "../../server/identity/people/providers/testing/sign-in-providers.fixture.ts";
import { GITHUB_TOKEN, MockGithub } from "../../server/repositories/hosts/github/testing/mock-github.ts";
import { endpointNamed } from "../../server/test/endpoints/endpoints.ts";
import type { FixtureTenant } from "../../server/test/endpoints/fixture.ts";
import { shareTenants } from "../../server/test/endpoints/share-tenants.ts";
import { ROOT } from "../build/bundles.ts";
import { packageName } from "./conversation.ts";
import { perform, SERVICE_FLOWS } from "./rest-flows.ts";

/* Performs the flows that need another service. It writes their recordings only for `npm run conformance:record`. */

/** Starts a service, and sets the variables of its flow. Returns the steps that somebody other than the SDK performs. */
type StartService = (variables: Variables, tenant: FixtureTenant) => Promise<Record<string, () => unknown>>;

const SERVICES: Readonly<Record<string, StartService>> = {
  async "services/github"(variables) {
    const github = await MockGithub.start();
    const repository = await github.addRepository("acme", "website", undefined, { isRenamed: false });
    variables.set("url", github.apiUrl).set("token", GITHUB_TOKEN);
    const pull = () => repository.pull(Number(variables.get("pull")));
    return {
      "a reviewer comments": () => pull().startThread("notes.txt", "Why?"),
      "a reviewer approves": () => pull().review("APPROVED"),
      "the checks pass": () => repository.checks.pass(pull().commit),
    };
  },
  async "services/single-sign-on"(variables) {
    variables.set("provider", (await providers.requests["SignInProviders.write"]()).body);
    return {};
  },
  async "services/mcp-connections"(variables) {
    const hosted = await HostedServer.start();
    onTestFinished(() => hosted.close());
    variables.set("url", hosted.url);
    return { "the user consents": async () => variables.set("consent", { ...(await hosted.signIn(String(variables.get("page")))) }) };
  },
  async "services/model-lists"(variables) {
    variables.set("url", (await startEndpoint("openai", () => ({}))).url);
    return {};
  },
  async "services/agent-programs"() {
    await stubNpm();
    return {};
  },
  async "services/paired-devices"(variables, { gateway, token }) {
    variables.set("url", (await startTunnel(gateway, { token })).url);
    return { "a phone opens the link": () => fetch(String(variables.get("link")), { method: "POST", redirect: "manual" }) };
  },
};

const SECRET_FIELDS = ["token", "clientSecret", "apiKey", "code"];
const tenantFor = shareTenants();

for (const { id, trace, service, calls } of SERVICE_FLOWS) {
  test(id, async () => {
    // The fixture of the first endpoint has the settings of the gateway.
    const tenant = await tenantFor(endpointNamed(calls[0]?.[0] ?? ""));
    const variables: Variables = new Map();
    const steps = await SERVICES[id]?.(variables, tenant);
    assert(steps !== undefined, `SERVICES lacks ${id}.`);
    const recording = new Recording();
    const proxy = await RecordingProxy.start({ to: tenant.gateway.url, port: 0, recording });
    onTestFinished(() => proxy.end());
    for (const call of calls) {
      const step = steps[call[0]];
      await (step === undefined ? perform(call, proxy.url, async () => tenant.token, variables) : step());
    }

    const lines = [{ trace, recordedWith: packageName("clients/typescript"), service }, ...exchangesOf(recording.observed)];
    const text = lines
      .map((line) => `${JSON.stringify(line, withoutSecret)}\n`)
      .join("")
      .replaceAll(/(?:127\.0\.0\.1|localhost)(?::|%3A)(\d+)/g, (_, port) =>
        port === new URL(tenant.gateway.url).port ? "gateway.invalid" : "service.invalid",
      );
    for (const folder of [tmpdir(), ROOT]) expect(text).not.toContain(folder);
    if (process.env["WRITE_RECORDINGS"] !== "1") return;
    const file = join(RECORDINGS, `${id}.ndjson`);
    await mkdir(dirname(file), { recursive: true });
    await writeFile(file, text);
  });
}

/** Returns the requests with their responses. Keeps only the last request of each poll. */
function exchangesOf(observed: readonly Observed[]): ServiceRecording["exchanges"] {
  const requests = observed.filter((one) => one.kind === "request");
  return requests
    .filter(({ method, path }, index) => method !== "GET" || requests[index + 1]?.method !== "GET" || requests[index + 1]?.path !== path)
    .map(({ method, path, headers, body, answer }) => ({
      request: { method, path, headers, ...(body !== "" && { body: jsonOrText(Buffer.from(body)) }) },
      answer,
    }));
}

function withoutSecret(name: string, value: unknown): unknown {
  if (typeof value !== "string") return value;
  if (name === "link") return value.replace(/[\w-]{16,}$/, "redacted");
  return SECRET_FIELDS.includes(name) ? "redacted" : value;
}
