import { restRequest } from "./user.ts";

type Item = Record<string, unknown> & { id: string; path: string; type: string; lastSeq: number; modifiedAt: string };

/** Data of a tenant, by endpoint. */
export interface TenantData {
  [resource: string]: unknown;
  sessions: Record<string, SessionData>;
}

/** Data of a session. */
export interface SessionData {
  session?: unknown;
  events?: unknown[] | undefined;
  messages?: unknown[];
  files?: unknown[];
}

/** Reads all data of a tenant over REST, except for values that a restart changes. */
export async function readData(url: string): Promise<TenantData> {
  const sessions = await items(url, "/sessions?limit=100&includeArchived=true");
  return {
    me: await restRequest(url, "/me"),
    preferences: await restRequest(url, "/me/preferences"),
    devices: await restRequest(url, "/me/devices"),
    settings: await restRequest(url, "/settings"),
    projects: await restRequest(url, "/projects"),
    uploads: await Promise.all((await items(url, "/files")).map(async (file) => ({ ...file, content: await download(url, file.id) }))),
    skills: await Promise.all((await items(url, "/skills")).map(({ id }) => restRequest(url, `/skills/${id}`))),
    sessions: Object.fromEntries(await Promise.all(sessions.map(async ({ id }) => [id, await readSession(url, id)]))),
  };
}

async function readSession(url: string, id: string): Promise<SessionData> {
  const path = `/sessions/${id}`;
  // The index of git has inodes and times.
  const files = (await items(url, `${path}/files?depth=5`)).filter((file) => file.type === "file" && file.path !== ".git/index");
  const { status: _status, updatedAt: _updatedAt, lastSeq: _lastSeq, ...session } = await restRequest(url, path);
  return {
    session,
    events: await items(url, `${path}/events?limit=200`),
    messages: await items(url, `${path}/messages?limit=100`),
    files: await Promise.all(
      files.map(async ({ modifiedAt: _modifiedAt, ...file }) => {
        const query = `path=${encodeURIComponent(file.path)}`;
        return {
          ...file,
          content: await restRequest(url, `${path}/files/content?${query}`),
          versions: await restRequest(url, `${path}/files/history?${query}`),
        };
      }),
    ),
  };
}

async function download(url: string, fileId: string): Promise<string> {
  return (await fetch(`${url}/api/v1/files/${fileId}/content`)).text();
}

async function items(url: string, path: string): Promise<Item[]> {
  return (await restRequest(url, path))["items"] as Item[];
}
