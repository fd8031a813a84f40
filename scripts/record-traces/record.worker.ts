import { mkdir, mkdtemp, writeFile } from "node:fs/promises";
import { homedir } from "node:os";
import { dirname, join } from "node:path";
import { RecordingProxy } from "../../conformance/record/relay/proxy.ts";
import { Recording } from "../../conformance/record/relay/recording.ts";
import { traceText } from "../../conformance/record/trace-text.ts";
import { TRACES } from "../../conformance/runner/load-traces.ts";
import { readSpec } from "../../conformance/spec/spec.ts";
import { ROOT } from "../build/bundles.ts";
import { Rig } from "../verify-agents/rig/rig.ts";
import type { Conversation } from "./conversation.ts";
import { CONVERSATIONS } from "./conversations.ts";

/* The isolated process of `main.ts`. Its exit ends all processes of its namespace. */

process.stdin.once("end", () => process.exit(1)).resume();

const spec = await readSpec();
const chosen = CONVERSATIONS.filter(({ id }) => process.argv.includes(id));
for (const [agent, conversations] of Map.groupBy(chosen, (one) => one.agent ?? "claude")) {
  const rig = await Rig.start({ agent, folder: await mkdtemp(join(homedir(), "rig-")), isSandboxed: false, recordsMessages: true });
  for (const conversation of conversations) {
    await record(conversation, rig).catch((error: Error) => {
      console.error(`${conversation.id} was not recorded: ${error.message}`);
      process.exitCode = 1;
    });
    await rig.deleteSessions();
  }
}
process.exit();

async function record({ id, run, adapt, ...header }: Conversation, rig: Rig): Promise<void> {
  const recording = new Recording();
  const proxy = await RecordingProxy.start({ to: rig.gateway.url, port: 0, recording });
  const recordedWith = await run(proxy.url, rig);
  const observed = [...recording.observed];
  await proxy.end();
  const text = traceText(spec, adapt?.(observed, rig) ?? observed, { ...header, recordedWith, identities: new Map() });
  const leak = text.split("\n").find((line) => [homedir(), ROOT, process.execPath].some((path) => line.includes(path)));
  if (leak !== undefined) throw new Error(`The trace would contain a path of this machine: ${leak}`);
  const file = join(TRACES, `${id}.ndjson`);
  await mkdir(dirname(file), { recursive: true });
  await writeFile(file, text);
  console.log(`${id}: ${recordedWith}`);
}
