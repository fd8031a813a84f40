import { join } from "node:path";
import { expect } from "vitest";
import type { AgentNotice, NewRepository, Repository, Session, SourceReference } from "../../../../generated/gateway/types.ts";
import { registerRepository } from "../../../test/fixtures/git-repository.ts";
import { startClones } from "../../clones/testing/test-clones.ts";

export const SETTINGS = ".claude/settings.json";

/** Returns settings of Claude Code with one hook. */
export function hook(command: string): string {
  return JSON.stringify({ hooks: { Stop: [{ hooks: [{ command }] }] } });
}

/** Registers a folder at a gateway whose agent runs its prompt in a shell, and may read the files of all agents. */
export async function startTrust(folder: string, fields: Partial<NewRepository> = {}) {
  const { gateway, client, open, shell } = await startClones();
  const { id: repositoryId } = await registerRepository(gateway, { kind: "folder", location: folder, ...fields });
  async function call<Body>(method: string, path: string, body?: object): Promise<Body> {
    const response = await gateway.request(method, `/api/v1${path}`, body === undefined ? {} : { body });
    const text = await response.text();
    expect(response.ok, text).toBe(true);
    return JSON.parse(text || "null");
  }
  const patch = (body: object) => call<Repository>("PATCH", `/repositories/${repositoryId}`, body);
  const sessionOf = ({ id }: Session) => {
    const events = async () => (await call<{ items: AgentNotice[] }>("GET", `/sessions/${id}/events?limit=200`)).items;
    const notices = async () => (await events()).filter(({ code }) => code === "LEFT_OUT");
    return {
      id,
      notices,
      workspace: join(gateway.dataDir, "sessions", id, "workspace"),
      turn: (script: string) => shell(id, script),
      call: <Body>(method: string, path: string, body?: object) => call<Body>(method, `/sessions/${id}${path}`, body),
      changed: async (query = "") =>
        (await call<{ items: { path: string }[] }>("GET", `/sessions/${id}/changes?${query}`)).items.map(({ path }) => path),
      /** Rewinds all turns. */
      rewind: async () => call("POST", `/sessions/${id}/rewind`, { turnId: (await events()).find(({ turnId }) => turnId)?.turnId }),
      /** Accepts what the latest notice asks for. */
      accept: async () => patch((await notices()).at(-1)?.consent?.acceptance ?? expect.fail("There is nothing to accept.")),
    };
  };
  const start = async (source: Omit<SourceReference, "repositoryId"> = {}) =>
    sessionOf(await open({ source: { repositoryId, ...source } }));
  return { gateway, client, repositoryId, call, patch, start, sessionOf };
}
