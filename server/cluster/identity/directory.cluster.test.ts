import { execFile } from "node:child_process";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { expect, test } from "vitest";
import { freePort } from "../../../scripts/test/free-port.ts";
import { employee, patchOf, sender, startDirectory } from "../../test/fixtures/company-directory.ts";
import { until } from "../../test/fixtures/concordance-process.ts";
import { Person } from "../../test/fixtures/identity-gateway.ts";
import { TestClient } from "../../test/fixtures/test-client.ts";
import { startTestCluster } from "../testing/test-cluster.ts";

const DIMINUENDO = fileURLToPath(new URL("../../../clients/cli/diminuendo.js", import.meta.url));

test("what a directory decides at one gateway holds at the other", async () => {
  const cluster = await startTestCluster();
  const port = String(await freePort());
  const url = `http://localhost:${port}`;
  const env = { NODE_ENV: "production", HOST: "127.0.0.1", PUBLIC_URL: url, SIGN_IN_PROVIDER_NETWORKS: "127.0.0.1" };
  const [first, second] = await Promise.all([cluster.spawn({ ...env, PORT: port }), cluster.spawn(env)]);
  for (const gateway of [first, second]) await until("the gateway is ready", async () => (await fetch(`${gateway.url}/ready`)).ok);
  const [owner, rita] = [new Person(url), new Person(url)];
  await owner.join(first.output.flatMap((line) => /\/join#(\S+)/.exec(line)?.[1] ?? [])[0] ?? "", "ada@example.com");
  await rita.join(await owner.invite("rita@acme.example"), "rita@acme.example");
  const { DATABASE_URL, FILES_DIR, PEER_KEY } = cluster.env;
  const confirm = [DIMINUENDO, "operator", "domains", "confirm", "acme.example"];
  await promisify(execFile)(process.execPath, confirm, { env: { DATABASE_URL, FILES_DIR, PEER_KEY } });
  const { provider, token, setRules, signIn, roleOf } = await startDirectory({ url }, owner, "acme");
  const scim = sender(`${second.url}/scim/v2/main.acme`, token);
  const socketOf = async (person: Person) => TestClient.connect(second.url, await person.token());

  const byPassword = await socketOf(rita);
  const rules = { required: true, emergencyOwner: "ada@example.com", maxAgeMinutes: 5, groupRoles: [{ group: "Leads", role: "admin" }] };
  expect((await setRules(rules)).status).toBe(200);
  await byPassword.closed;

  const { id } = (await scim("POST", "Users", { userName: "jonas@acme.example" })).body;
  await scim("POST", "Groups", { displayName: "Leads", members: [{ value: id }] });
  expect(await roleOf("jonas")).toBe("admin");
  const laptop = await signIn(employee("jonas"));
  expect((await scim("PATCH", `Users/${id}`, patchOf({ op: "Add", path: "displayName", value: "Jonas B" }))).status).toBe(200);
  expect((await laptop.person.auth("get-session")).body.user.name).toBe("Jonas B");
  const loggedOut = await socketOf(laptop.person);
  await provider.logOut(laptop.cookies);
  await loggedOut.closed;

  const aged = await socketOf((await signIn(employee("jonas"))).person);
  await cluster.query(`UPDATE identity.session SET "createdAt" = now() - interval '6 minutes' WHERE provider IS NOT NULL`);
  await aged.closed;

  const { person } = await signIn(employee("jonas"));
  const deactivated = await TestClient.connect(url, await person.token());
  expect((await scim("PATCH", `Users/${id}`, patchOf({ op: "Replace", path: "active", value: "False" }))).status).toBe(200);
  await deactivated.closed;
  expect([(await person.auth("get-session")).body?.user, await roleOf("jonas")]).toEqual([undefined, null]);
});
