import { hash } from "node:crypto";
import { expect } from "vitest";

const stored = (owner: string, name: string, state: object = { state: "ready" }) => JSON.stringify({ owner, name, ref: "main", ...state });
const FAILED = { state: "failed", message: 'No "owner".' };
const MANY = Array.from({ length: 201 }, (_, at) => [`many${at}`, stored("many", `r${at}`)]);
const SESSIONS = [["0123abcd-1", stored("Acme", "Site")], ["b", stored("acme", "site", FAILED)], ["c", stored("acme", "known")], ...MANY];

/** Returns the SQL for the rows of a tenant whose sessions and rules name repositories at GitHub. @param url of its integration */
export function formerRows(url: string | null): string {
  const integration = `INSERT INTO integrations (name, settings, secrets, account, connected_by, connected_at)
    VALUES ('github', '${JSON.stringify(url ? { url } : {})}', '', '', 'ada', 1);`;
  return `${url === null ? "" : integration}
    INSERT INTO repositories (id, name, kind, location, created_by, created_at, version, is_trusted)
    VALUES ('known', 'Known', 'github', 'https://git.example/ACME/known', 'ada', 1, 1, 0);
    INSERT INTO sessions (id, repository, name, agent_type, metadata, created_by, created_at, updated_at, epoch)
    VALUES ${SESSIONS.map(([id, repository]) => `('${id}', '${repository}', '', 'echo', '{}', 'ada', 1, 1, '')`)};
    INSERT INTO permission_rules (id, user_id, repository_name, agent_type, scope, pattern, created_at)
    VALUES ('1', 'bob', 'acme/site', 'echo', 'command', 'ls', 1), ('2', 'bob', 'acme/only-rule', 'echo', 'command', 'ls', 1);`;
}

/** URLs of the integration, with the server of its repositories. Null stands for none, and an empty one for the default. */
export const SERVERS = [
  ["https://git.example/api/v3/", "https://git.example"],
  ["", "https://github.com"],
  [null, "https://github.invalid"],
] as const;

/** Expects that `formerRows` were converted. */
export async function expectConverted(server: string, read: (sql: string) => Promise<Record<string, unknown>[]>): Promise<void> {
  const isKnown = server === "https://git.example";
  const repositories = await read("SELECT id, name, location, credential, setup_command, is_trusted FROM repositories");
  const named = (name: string) => repositories.find((each) => each["name"] === name) ?? expect.fail(name);
  const [site, known] = [named("Acme/Site"), named(isKnown ? "Known" : "acme/known")];
  expect(repositories).toHaveLength(MANY.length + (isKnown ? 3 : 4));
  expect(site).toMatchObject({ location: `${server}/Acme/Site.git`, credential: null, setup_command: null, is_trusted: 1 });
  expect(site["id"]).toMatch(/^[0-9a-f-]{36}$/);
  expect(known["is_trusted"]).toBe(isKnown ? 0 : 1);

  const sessions = await read("SELECT source FROM sessions WHERE repository IS NULL ORDER BY id");
  const common = { kind: "github", ref: "main", includeUncommitted: false };
  const ofSite = { ...common, repositoryId: site["id"], name: "Acme/Site", mirror: `github-${hash("sha256", "acme/site").slice(0, 32)}` };
  expect(sessions).toHaveLength(SESSIONS.length);
  expect(sessions.slice(0, 3).map(({ source }) => JSON.parse(String(source)))).toEqual([
    { ...ofSite, branch: "diminuendo/0123abcd", state: "ready" },
    { ...ofSite, branch: "diminuendo/b", ...FAILED },
    expect.objectContaining({ repositoryId: known["id"] }),
  ]);
  const rules = await read("SELECT repository_id FROM permission_rules ORDER BY id");
  expect(rules.map((rule) => rule["repository_id"])).toEqual([site["id"], named("acme/only-rule")["id"]]);
}
