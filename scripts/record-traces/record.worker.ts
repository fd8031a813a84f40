import { mkdir, mkdtemp, writeFile } from "node:fs/promises";
import { homedir } from "node:os";
import { dirname, join } from "node:path";
import { reference } from "../../conformance/record/known-values.ts";
import { RecordingProxy } from "../../conformance/record/relay/proxy.ts";
import { Recording } from "../../conformance/record/relay/recording.ts";
import { traceText } from "../../conformance/record/trace-text.ts";
import { schemasOf } from "../../conformance/runner/check-context.ts";
import { TRACES } from "../../conformance/runner/load-traces.ts";
import { outcomeText } from "../../conformance/runner/reports.ts";
import { runChecks } from "../../conformance/runner/run-checks.ts";
import { traceCheck } from "../../conformance/runner/run-trace.ts";
import { readSpec } from "../../conformance/spec/spec.ts";
import { OWN_AGENT, OWN_CONCORDANCE, OWN_GATEWAY } from "../../conformance/target/own-servers.ts";
import { createFolder } from "../../conformance/target/repository-folder.ts";
import { StartedTarget } from "../../conformance/target/started-target.ts";
import type { TargetServers } from "../../conformance/target/target.ts";
import { parseTrace } from "../../conformance/trace/parse.ts";
import { ROOT } from "../build/bundles.ts";
import { Rig } from "../verify-agents/rig/rig.ts";
import { agentTitle } from "./agents.ts";
import type { Conversation } from "./conversation.ts";
import { CONVERSATIONS } from "./conversations.ts";
import { essentialObservations, essentialStep, passingStep } from "./essentials.ts";

/* The isolated process of `main.ts`. Its exit ends all processes of its namespace. */

process.stdin.once("end", () => process.exit(1)).resume();

const LIMIT_SECONDS = 3600;
const spec = await readSpec();
const schemas = schemasOf(spec);
const target = await StartedTarget.start({ gateway: OWN_GATEWAY, concordance: OWN_CONCORDANCE, agent: OWN_AGENT });
const chosen = CONVERSATIONS.filter(({ id }) => process.argv.includes(id));
for (const conversations of Map.groupBy(chosen, (one) => (one.reachesLimit ? one.id : (one.agent ?? "claude"))).values()) {
  const { agent = "claude", reachesLimit = false } = conversations[0] ?? {};
  const rig = await Rig.start({ agent, folder: await mkdtemp(join(homedir(), "rig-")), isSandboxed: false, recordsMessages: true });
  if (reachesLimit) for (const account of Object.values(rig.model.subscriptions)) account.reachLimit(LIMIT_SECONDS);
  for (const conversation of conversations) {
    const servers = await target.servers(conversation);
    try {
      await save(conversation.id, await record(conversation, rig, servers).finally(() => servers.end()));
    } catch (error) {
      console.error(`${conversation.id} was not recorded: ${error}`);
      process.exitCode = 1;
    }
    await rig.deleteSessions();
  }
}
process.exit();

/** Returns the text of the trace. */
async function record(conversation: Conversation, rig: Rig, servers: TargetServers): Promise<string> {
  const { id, agent, awaited, env, nodes } = conversation;
  const service = id.startsWith("concordance") ? "concordance" : "gateway";
  const usesRig = service === "gateway" && (agent !== undefined || !conversation.authenticates);
  const identities = new Map<string, string>();
  const token = async (identity: string) => {
    const value = usesRig ? "any-token-in-dev-mode" : await servers.token(identity, service);
    identities.set(value, identity);
    return value;
  };
  const names = { tenant: servers.names["tenant"] ?? "", repositoryFolder: await createFolder({ servers }) };
  const recording = new Recording();
  const proxy = await RecordingProxy.start({ to: usesRig ? rig.gateway.url : await servers.url(service), port: 0, recording });
  const client = await conversation.run(proxy.url, { rig, names, token });
  const whole = [...recording.observed];
  await proxy.end();

  const adapted = conversation.adapt?.(whole, rig) ?? whole;
  const observed = awaited ? essentialObservations(spec[service], adapted, awaited) : adapted;
  const recordedWith = agent ? `${agentTitle(agent)} with a scripted model, and ${client}` : client;
  const lines = traceText(spec, observed, { ...conversation, recordedWith, identities, schemas }).trim();
  const [header, ...steps] = lines.split("\n").map((line) => JSON.parse(line));
  // Concordance's client finds the leader itself, and forbids forwarding.
  for (const { open } of steps) if (open?.service === "concordance") open.node = "leader";
  const reduced = awaited ? steps.map((step) => essentialStep(spec[service], step, awaited)) : steps;
  const kept = awaited || conversation.isOrdered ? reduced.map(passingStep) : reduced;
  let text = [{ ...header, env, nodes }, ...kept].map((line) => `${JSON.stringify(line)}\n`).join("");
  for (const [name, value] of Object.entries(names)) for (const one of spellingsOf(value)) text = text.replaceAll(one, reference(name));
  return text;
}

/** Returns a value as a body and as a URL contain it. */
function spellingsOf(value: string): string[] {
  return [value, encodeURIComponent(value)];
}

/** Writes a trace if it has no path of this machine, and passes twice. */
async function save(id: string, text: string): Promise<void> {
  const leak = text
    .split("\n")
    .find((line) => [homedir(), ROOT, process.execPath].flatMap(spellingsOf).some((path) => line.includes(path)));
  if (leak !== undefined) throw new Error(`The trace would contain a path of this machine: ${leak}`);
  const check = traceCheck(parseTrace(id, text));
  for (const outcome of await runChecks(spec, target, [check, { ...check }])) {
    const isFailure = outcome.status !== "passed";
    console.log(outcomeText(spec, { ...outcome, isFailure }));
    if (isFailure) throw new Error("The replay failed.");
  }
  const file = join(TRACES, `${id}.ndjson`);
  await mkdir(dirname(file), { recursive: true });
  await writeFile(file, text);
}
