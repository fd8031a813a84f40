import type { Fork, Session } from "../../../../../generated/gateway/types.ts";
import { createRepository, registerRepository, runShell, shellAgents } from "../../../../test/fixtures/git-repository.ts";
import { useGateway } from "../../../../test/fixtures/shared-gateway.ts";
import type { TestGateway } from "../../../../test/fixtures/test-gateway.ts";

type ShellSession = Session & { shell(command: string): Promise<string> };

/** A session in a clone, with functions that create further sessions. */
export interface ClonedSession {
  readonly gateway: TestGateway;
  /** Folder of the origin. */
  readonly location: string;
  readonly repositoryId: string;
  readonly original: ShellSession;
  /** Creates a session by a request to a path below `/api/v1/`, and joins it. */
  joined(path: string, body: object): Promise<ShellSession>;
  /** Forks a session, by default the original. */
  fork(body?: Fork, id?: string): Promise<ShellSession>;
  lastSeq(): number;
}

/** Starts a session with a shell agent in a clone of a new repository that has these files. */
export async function startClone(files: Record<string, string>): Promise<ClonedSession> {
  const gateway = await useGateway({ catalogue: shellAgents() });
  const client = await gateway.connect();
  const location = await createRepository(files);
  const { id: repositoryId } = await registerRepository(gateway, { kind: "folder", location });
  const joined = async (path: string, body: object) => {
    const session = (await (await gateway.request("POST", `/api/v1/${path}`, { body })).json()) as Session;
    await client.join(session.id);
    return { ...session, shell: (command: string) => runShell(client, session.id, command) };
  };
  const original = await joined("sessions", { agentType: "shell", source: { repositoryId } });
  const fork = (body: Fork = {}, id = original.id) => joined(`sessions/${id}/fork`, body);
  const lastSeq = () => client.eventsOf(original.id).at(-1)?.seq ?? 0;
  return { gateway, location, repositoryId, joined, original, fork, lastSeq };
}
