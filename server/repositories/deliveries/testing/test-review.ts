import { execFile } from "node:child_process";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { promisify } from "node:util";
import { expect } from "vitest";
import type { ChangedFilePage, ProblemDetails, SourceReference } from "../../../../generated/gateway/types.ts";
import { registerRepository } from "../../../test/fixtures/git-repository.ts";
import { temporaryFolder } from "../../../test/fixtures/temporary-folder.ts";
import { startClones } from "../../clones/testing/test-clones.ts";
import { authorVariables } from "../../folders/user-git.ts";

const USER = { ...authorVariables({ name: "Ada", email: "ada@example.com" }), GIT_CONFIG_GLOBAL: "/dev/null", GIT_CONFIG_NOSYSTEM: "1" };

/** Runs a script in a folder, and returns its output without white space at the end. */
export async function sh(cwd: string, script: string): Promise<string> {
  return (await promisify(execFile)("sh", ["-ec", script], { cwd, env: { ...process.env, ...USER } })).stdout.trimEnd();
}

/** Returns the path of a stand-in for gpg, whose signatures all differ. */
export async function signingProgram(): Promise<string> {
  const path = join(await temporaryFolder(), "sign");
  const script = String.raw`while read -r line; do :; done; printf '\n[GNUPG:] SIG_CREATED \n' >&2
    printf '%s\n' '-----BEGIN PGP SIGNATURE-----' $$ '-----END PGP SIGNATURE-----'`;
  await writeFile(path, `#!/bin/sh\n${script}\n`, { mode: 0o755 });
  return path;
}

/** Starts a gateway with a session on a folder. */
export async function startReview(folder: string, source: Omit<SourceReference, "repositoryId"> = {}, env: Record<string, string> = {}) {
  const clones = await startClones(env);
  const { id: repositoryId } = await registerRepository(clones.gateway, { kind: "folder", location: folder });
  /** Opens a further session on the folder. */
  const another = (given: typeof source) => openReview(clones, { repositoryId, ...given });
  return { ...(await another(source)), another };
}

async function openReview({ gateway, client, open, shell }: Awaited<ReturnType<typeof startClones>>, source: SourceReference) {
  const session = await open({ source });
  const url = `/api/v1/sessions/${session.id}`;
  async function call<Body>(method: string, path: string, body?: object): Promise<Body & Partial<ProblemDetails>> {
    return (await gateway.request(method, url + path, body === undefined ? {} : { body })).json() as never;
  }
  async function changes(query = ""): Promise<ChangedFilePage> {
    const answer = await call<ChangedFilePage>("GET", `/changes?${query}`);
    expect(answer.code, JSON.stringify(answer)).toBeUndefined();
    return answer;
  }
  return {
    gateway,
    client,
    session,
    url,
    call,
    changes,
    /** Runs a script as a turn. */
    turn: (script: string) => shell(session.id, script),
    /** Runs a script in the workspace, which is faster than a turn. */
    work: (script: string) => sh(session.workspace, script),
    paths: async (query = "") => (await changes(query)).items.map(({ path }) => path),
  };
}
