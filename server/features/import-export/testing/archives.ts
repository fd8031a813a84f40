import { createHash, randomUUID } from "node:crypto";
import { buffer } from "node:stream/consumers";
import { fromBufferPromise } from "yauzl";
import { skillText, zipOf } from "../../skills/testing/skill-uploads.ts";

export type Entries = Record<string, string | Buffer>;

const AT = "2025-01-02T03:04:05.678Z";

export function sha256(content: string | Buffer): string {
  return createHash("sha256").update(content).digest("hex");
}

/** Reads an archive with another library than the one that has written it. */
export async function entriesOf(archive: Buffer): Promise<Record<string, Buffer>> {
  const zip = await fromBufferPromise(archive);
  const entries: Record<string, Buffer> = {};
  for await (const entry of zip.eachEntry()) entries[entry.fileName] = await buffer(await zip.openReadStreamPromise(entry));
  return entries;
}

export function manifestOf(entries: Entries): string {
  const listed = Object.entries(entries).map(([name, content]) => ({ name, size: Buffer.byteLength(content), hash: sha256(content) }));
  return JSON.stringify({ format: "diminuendo", version: 1, entries: listed });
}

/** Packs entries with a manifest. @param changed entries that differ from the manifest */
export function archiveOf(entries: Entries, changed: Parameters<typeof zipOf>[0] = {}): Promise<Buffer> {
  return zipOf({ ...entries, "manifest.json": manifestOf(entries), ...changed });
}

/** Replaces a name in the headers of an archive by one of the same length, which the library would not write. */
export function renamed(archive: Buffer, from: string, to: string): Buffer {
  return Buffer.from(archive.toString("latin1").replaceAll(from, to), "latin1");
}

export function lines(...items: readonly unknown[]): string {
  return items.map((item) => `${typeof item === "string" ? item : JSON.stringify(item)}\n`).join("");
}

/** Returns the entries of a session with one turn of the user `bob`. @param more further events of the turn */
export function sessionOf(id: string, name: string, more: readonly object[] = []): Entries {
  const turnId = randomUUID();
  const end = { type: "turn_complete", finalText: "Hello", stopReason: "end_turn", usage: { inputTokens: 1, outputTokens: 2 } };
  const events = [{ type: "turn_started", text: name, userId: "bob" }, ...more, end];
  const about = { id, name, agentType: "echo", metadata: {}, archived: false, createdBy: "bob", createdAt: AT, updatedAt: AT };
  return {
    [`sessions/${id}/session.json`]: JSON.stringify({ ...about, emptyFolders: [], baseline: [] }),
    [`sessions/${id}/events.jsonl`]: lines(...events.map((event, index) => ({ sessionId: id, seq: index + 1, ts: 1, turnId, ...event }))),
  };
}

/** Returns the entries of a tenant of the user `bob`, with one item of each kind beside its sessions. */
export async function tenantOf(sessions = 1): Promise<Entries> {
  const [projectId, skillId, by] = [randomUUID(), randomUUID(), { createdBy: "bob", createdAt: AT }];
  const definition = { name: "Daily", agentType: "echo", prompt: "Report", triggers: [{ type: "interval", seconds: 86_400 }] };
  const ids = Array.from({ length: sessions }, () => randomUUID());
  return {
    ...Object.assign({}, ...ids.map((id) => ({ ...sessionOf(id, `About ${id}`), [`sessions/${id}/workspace/a/b.txt`]: id }))),
    "projects.jsonl": lines({ id: projectId, name: "Site", description: "", metadata: {}, ...by, updatedAt: AT }),
    "files.jsonl": lines({ id: randomUUID(), name: "a.txt", mimeType: "text/plain", hash: sha256("text"), ...by }),
    [`files/${sha256("text")}`]: "text",
    "skills.jsonl": lines({ id: skillId, name: "notes", enabled: true, createdBy: "bob" }),
    [`skills/${skillId}.zip`]: await zipOf({ "notes/SKILL.md": skillText("notes") }),
    "settings.jsonl": lines({ scope: "tenant", key: "theme", value: "dark" }, { scope: "project", id: projectId, key: "k", value: 1 }),
    "roles.jsonl": lines({ name: "boss", permissions: ["tenant:admin"] }),
    "automations.jsonl": lines({ id: randomUUID(), definition, state: "active", ...by }),
  };
}
