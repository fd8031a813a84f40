import { hash } from "node:crypto";
import type { PodiumAgent } from "../../../generated/gateway/types.ts";
import { parsedJson } from "../../core/util/json.ts";
import { fieldsOf } from "../../core/util/objects.ts";
import type { AgentContext, AgentMemory } from "../runtime/agent-runtime.ts";
import type { MirroredFile } from "./file-mirror.ts";
import type { PodiumAccess } from "./podium.ts";

/** The instance of a session. */
export interface OpenedInstance extends StoredInstance {
  /** Whether the instance was started just now, so that it knows neither files nor conversation. */
  readonly isNew: boolean;
}

/** Version of a deployment whose agent is configured without one. */
const DEFAULT_VERSION = "1.0.0@local";
/** Too short to guess a credential by it, long enough to notice that one was changed. */
const FINGERPRINT_LENGTH = 8;

/**
 * Returns the session's instance if it still runs, and was started with the same configuration and credentials. Otherwise starts one.
 *
 * @throws AgentError
 */
export async function openInstance(
  { agent, config = {}, credentials = [] }: PodiumAgent,
  { client, records }: PodiumAccess,
  { memory, launchSettings, sessionId }: AgentContext,
  signal: AbortSignal,
): Promise<OpenedInstance> {
  const secrets = launchSettings.environment;
  const deploymentId = agent.includes(":") ? agent : `${agent}:${DEFAULT_VERSION}`;
  const identity = JSON.stringify([deploymentId, config, credentials.map((name) => secrets[name])]);
  const fingerprint = hash("sha256", identity).slice(0, FINGERPRINT_LENGTH);
  const stored = await readStoredInstance(memory);
  if (stored?.fingerprint === fingerprint && (await client.isAlive(stored.instanceId, signal))) return { ...stored, isNew: false };
  await records.deleteFormer(sessionId);
  const instanceId = await client.createInstance({ deploymentId, config, secrets }, signal);
  await records.add(sessionId, instanceId);
  const created = { instanceId, fingerprint, files: [] };
  await memory.write(JSON.stringify(created));
  return { ...created, isNew: true };
}

/** The instance of a session, stored for the next start. */
export interface StoredInstance {
  readonly instanceId: string;
  /** Identifies the agent, its configuration and credentials. */
  readonly fingerprint: string;
  /** See `FileMirror.files`. */
  readonly files: readonly (readonly [path: string, file: MirroredFile])[];
  /** Whether the instance has received a turn whose end did not arrive. */
  readonly isWorking?: boolean;
}

/** Notes in an outdated memory that its instance may have received further turns. The next start receives its files, and replaces it. */
export async function markAsWorking(memory: AgentMemory): Promise<void> {
  const stored = await readStoredInstance(memory);
  if (stored !== null) await memory.write(JSON.stringify({ ...stored, isWorking: true }));
}

/** Reads the stored instance. Returns null if there is none. */
async function readStoredInstance(memory: AgentMemory): Promise<StoredInstance | null> {
  const stored = fieldsOf(parsedJson((await memory.read().catch(() => null)) ?? ""));
  return typeof stored["instanceId"] === "string" && Array.isArray(stored["files"]) ? (stored as unknown as StoredInstance) : null;
}
