import { execFile } from "node:child_process";
import { request } from "node:http";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { afterAll, beforeAll, expect, onTestFinished, test } from "vitest";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import { employee, patchOf, sender, startDirectory } from "../fixtures/company-directory.ts";
import { deviceOf, IdentityGateway, Person } from "../fixtures/identity-gateway.ts";
import { operator } from "../fixtures/operator-command.ts";
import { TestClient } from "../fixtures/test-client.ts";

const CORE = "urn:ietf:params:scim:schemas:core:2.0";
const ENTERPRISE = "urn:ietf:params:scim:schemas:extension:enterprise:2.0:User";
const DIMINUENDO = fileURLToPath(new URL("../../../clients/cli/diminuendo.js", import.meta.url));

let gateway: IdentityGateway;
let owner: Person;

beforeAll(async () => {
  gateway = await IdentityGateway.startWithoutEnd({ SIGN_IN_PROVIDER_NETWORKS: "127.0.0.1", WEBHOOK_ALLOW: "127.0.0.1" });
  owner = await gateway.owner();
  expect(await operator(gateway, "domains", "confirm", "acme.example", "--tenant", "main")).toMatchObject({ code: 0 });
});
afterAll(() => gateway.remove());

async function start(name: string, role?: string) {
  const directory = await startDirectory(gateway, owner, name, role);
  onTestFinished(async () => void (await directory.api("DELETE", `sign-in-providers/${name}`)));
  return directory;
}

const userOf = async (person: Person) => (await person.auth("get-session")).body?.user ?? null;
const filtered = (path: string, filter: string) => `${path}?filter=${encodeURIComponent(filter)}`;
const plainUser = (name: string) => ({ schemas: [`${CORE}:User`], userName: `${name}@acme.example` });

async function withPassword(name: string, role = "member"): Promise<Person> {
  const person = new Person(gateway.url);
  await person.join(await owner.invite(`${name}@acme.example`, role), `${name}@acme.example`);
  return person;
}

test("Entra ID creates, changes, deactivates, reactivates and deletes a member", async () => {
  const { scim, api, signIn, roleOf } = await start("entra");
  expect((await scim("GET", filtered("Users", 'userName eq "a7c1e0d2"'))).body).toMatchObject({ totalResults: 0, Resources: [] });
  const created = await scim("POST", "Users", {
    schemas: [`${CORE}:User`, ENTERPRISE],
    externalId: "ines",
    userName: "Ines@acme.onmicrosoft.example",
    active: true,
    emails: [{ primary: true, type: "work", value: "Ines@acme.example" }],
    meta: { resourceType: "User" },
    roles: [],
  });
  expect(created).toMatchObject({ status: 201, body: { userName: "Ines@acme.onmicrosoft.example", active: true } });
  const path = `Users/${created.body.id}`;
  const { userId, role } = (await api("GET", "members/ines@acme.example")).body;
  expect(role).toBe("member");
  for (const filter of [
    'userName eq "INES@acme.onmicrosoft.example"',
    'externalId eq "ines"',
    'emails[type eq "work"].value eq "ines@acme.example"',
  ]) {
    expect((await scim("GET", filtered("Users", filter))).body.Resources).toEqual([created.body]);
  }
  const { person } = await signIn(employee("ines", { email_verified: undefined }));
  expect(await userOf(person)).toMatchObject({ id: userId });

  const changes = patchOf(
    { op: "Replace", path: 'emails[type eq "work"].value', value: "ines.roth@acme.example" },
    { op: "Add", path: "displayName", value: "Ines Roth" },
    { op: "Add", path: `${ENTERPRISE}:department`, value: "Sales" },
  );
  expect((await scim("PATCH", path, changes)).body).toMatchObject({ [ENTERPRISE]: { department: "Sales" } });
  expect(await userOf(person)).toMatchObject({ email: "ines.roth@acme.example", name: "Ines Roth" });
  expect(await roleOf("ines.roth")).toBe("member");

  const renamed = employee("ines", { email: "ines.roth@acme.example" });
  const leaving = patchOf({ op: "Replace", path: "active", value: "False" }, { op: "Remove", path: "emails" });
  for (const _time of [1, 2]) expect(await scim("PATCH", path, leaving)).toMatchObject({ status: 200, body: { active: false } });
  expect([await roleOf("ines.roth"), await userOf(person), (await signIn(renamed)).error]).toEqual([null, null, "DEACTIVATED"]);
  await scim("PATCH", path, patchOf({ op: "Replace", value: { active: "True", 'emails[type eq "work"].value': renamed.email } }));
  const back = await signIn(renamed);
  expect([await roleOf("ines.roth"), (await userOf(back.person)).id]).toEqual(["member", userId]);

  expect((await scim("DELETE", path)).status).toBe(204);
  expect([(await scim("GET", path)).status, await roleOf("ines.roth"), await userOf(back.person)]).toEqual([404, null, null]);
  expect((await api("GET", "audit?type=member.removed&limit=1")).body.items).toMatchObject([{ actor: "directory:entra" }]);
  // A new user with this address gets the account only by signing in.
  await scim("POST", "Users", plainUser("ines.roth"));
  expect((await api("GET", "members/ines.roth@acme.example")).body.userId).not.toBe(userId);
  await signIn(renamed);
  expect((await api("GET", "members/ines.roth@acme.example")).body).toMatchObject({ userId, role: "member" });
});

test("Okta pages through users, replaces them, and gives them roles by groups", async () => {
  const { scim, api, setRules, roleOf } = await start("okta", "viewer");
  await setRules({ groupRoles: [{ group: "platform", role: "admin" }] });
  const ids: string[] = [];
  for (const name of ["ola", "omar", "otto"])
    ids.push((await scim("POST", "Users", { ...plainUser(name), password: "x1", groups: [] })).body.id);
  const page = (await scim("GET", "Users?startIndex=2&count=1")).body;
  expect(page).toMatchObject({ totalResults: 3, startIndex: 2, itemsPerPage: 1, Resources: [{ id: ids[1] }] });
  expect(page.Resources[0]).not.toHaveProperty("password");
  expect((await scim("GET", `${filtered("Users", 'userName sw "O"')}&startIndex=3`)).body).toMatchObject({
    totalResults: 3,
    itemsPerPage: 1,
  });
  const members = ids.map((value) => ({ value, display: "somebody" }));
  const { id } = (await scim("POST", "Groups", { schemas: [`${CORE}:Group`], displayName: "Platform", members: members.slice(0, 1) })).body;
  const roles = () => Promise.all(["ola", "omar", "otto"].map(roleOf));
  const after = async (operation: object) => {
    expect((await scim("PATCH", `Groups/${id}`, patchOf(operation))).status).toBe(204);
    return roles();
  };
  expect(await roles()).toEqual(["admin", "viewer", "viewer"]);
  expect(await after({ op: "add", path: "members", value: members })).toEqual(["admin", "admin", "admin"]);
  expect(await after({ op: "remove", path: `members[value eq "${ids[0]}"]` })).toEqual(["viewer", "admin", "admin"]);
  expect(await after({ op: "Remove", path: "members", value: [{ $ref: null, value: ids[1] }] })).toEqual(["viewer", "viewer", "admin"]);
  const found = await scim("GET", `${filtered("Groups", `id eq "${id}" and members eq "${ids[2]}"`)}&excludedAttributes=members`);
  expect(found.body.Resources.map(Object.keys)).toEqual([["schemas", "id", "displayName", "meta"]]);
  expect(await after({ op: "replace", value: { id, displayName: "Former" } })).toEqual(["viewer", "viewer", "viewer"]);
  await setRules({ groupRoles: [{ group: "Former", role: "member" }] });
  expect(await roles()).toEqual(["viewer", "viewer", "member"]);
  await scim("PATCH", `Users/${ids[2]}`, patchOf({ op: "replace", value: { active: false } }));
  expect(await roleOf("otto")).toBeNull();
  await scim("PUT", `Users/${ids[2]}`, { ...plainUser("otto.berg"), id: ids[2], active: true });
  expect(await roleOf("otto.berg")).toBe("member");
  expect((await scim("DELETE", `Groups/${id}`)).status).toBe(204);
  expect(await roleOf("otto.berg")).toBe("viewer");
  await api("DELETE", "members/ola@acme.example");
  await scim("PUT", `Users/${ids[0]}`, { ...plainUser("ola"), active: true, title: "Clerk" });
  expect(await roleOf("ola")).toBeNull();
  await api("DELETE", "members/ola@acme.example/account");
  await expect.poll(async () => (await scim("GET", `Users/${ids[0]}`)).status).toBe(404);
  // Okta still lists the erased user.
  const group = (await scim("POST", "Groups", { displayName: "Former", members })).body;
  expect([group.members.length, await roleOf("otto.berg")]).toEqual([2, "member"]);
  const replaced = await scim("PUT", `Groups/${group.id}`, { displayName: "Former", members: members.slice(0, 2) });
  expect([replaced.body.members, await roleOf("otto.berg")]).toMatchObject([[{ value: ids[1] }], "viewer"]);
  const { items } = (await api("GET", "audit?type=directory_group.changed&limit=1")).body;
  expect(items).toMatchObject([{ after: { members: 1, unknownMembers: 1 } }]);
  expect((await scim("POST", "Groups", { displayName: "Outer", members: [{ value: group.id }] })).status).toBe(400);
  const additions = members.map((member) => patchOf({ op: "add", path: "members", value: [member] }));
  const empty = `Groups/${(await scim("POST", "Groups", { displayName: "At once" })).body.id}`;
  await Promise.all(additions.map((addition) => scim("PATCH", empty, addition)));
  expect((await scim("GET", empty)).body.members).toHaveLength(2);
});

test("wrong SCIM requests get the errors of the standard, and change nothing", async () => {
  const { scim, api, token, signIn } = await start("errors");
  const user = (await scim("POST", "Users", plainUser("eva"))).body;
  const wrong = [
    ["POST", "Users", plainUser("EVA"), 409, "uniqueness"],
    ["POST", "Users", { userName: "other", emails: [{ value: "eva@acme.example" }] }, 409, "uniqueness"],
    ["POST", "Users", { userName: "eva@globex.example" }, 400, "invalidValue"],
    ["POST", "Users", { ...plainUser("long"), title: "t".repeat(20_000) }, 400, "invalidValue"],
    ["POST", "Users", "{", 400, "invalidSyntax"],
    ["POST", "Groups", { displayName: "Sales", members: [{ value: "nobody" }] }, 400, "invalidValue"],
    [
      "PATCH",
      `Users/${user.id}`,
      patchOf({ op: "add", path: "title", value: "x" }, { op: "add", path: "active", value: "no" }),
      400,
      "invalidValue",
    ],
    ["GET", filtered("Users", "userName is eva"), undefined, 400, "invalidFilter"],
    ["GET", "Users?count=many", undefined, 400, "invalidValue"],
    ["DELETE", "Users/nobody", undefined, 404, undefined],
    ["POST", "Bulk", {}, 501, undefined],
    ["PUT", "Schemas", {}, 405, undefined],
    ["GET", "Devices", undefined, 404, undefined],
  ] as const;
  for (const [method, path, body, status, scimType] of wrong) {
    const answer = await scim(method, path, body);
    expect([answer.status, answer.body.status, answer.body.scimType], `${method} ${path}`).toEqual([status, String(status), scimType]);
  }
  expect([(await scim("GET", "Users")).body.Resources, (await scim("GET", "Groups")).body.totalResults]).toEqual([[user], 0]);
  expect((await scim("GET", `Schemas/${CORE}:User`)).body.name).toBe("User");
  expect((await signIn(employee("eva", { email_verified: false }))).error).toBe("ADDRESS_UNVERIFIED");
  await start("other");
  for (const id of ["main.other", "nowhere.errors", "main"])
    expect((await sender(`${gateway.url}/scim/v2/${id}`, token)("GET", "Users")).status).toBe(401);
  expect((await sender(`${gateway.url}/api/v1`, token)("GET", "me")).status).toBe(401);
  await api("POST", "sign-in-providers/errors/scim-token");
  expect((await scim("GET", "Users")).status).toBe(401);
});

test("a deactivated person has no sign-in, socket, key, turn or webhook left, and their colleague owns their automations", async () => {
  const { scim, api, signIn, setRules } = await start("leaving", "admin");
  const [{ person }, colleague] = [await signIn(employee("lea")), await withPassword("colin")];
  expect((await setRules({ successor: "colin@acme.example" })).status).toBe(200);
  const { id } = (await scim("POST", "Users", plainUser("lea"))).body;
  const [token, refreshToken] = [await person.token(), await deviceOf(gateway, person)];
  const lea = sender(`${gateway.url}/api/v1`, token);
  const { key } = (await lea("POST", "api-keys", { name: "CI", permissions: ["session:read"] })).body;
  const webhook = (await lea("POST", "webhooks", { url: `${gateway.url}/health`, types: ["turn.failed"] })).body;
  const automation = (await lea("POST", "automations", { name: "Nightly", prompt: "go", agentType: "echo" })).body;
  const [socket, watcher] = [await TestClient.connect(gateway.url, token), await TestClient.connect(gateway.url, await owner.token())];
  const sessionId = await socket.createSession("coding-agent");
  await watcher.join(sessionId);
  for (const text of ["first", "second"]) await lea("POST", `sessions/${sessionId}/turns`, { text, whenBusy: "queue" });
  await watcher.next("permission_requested");

  await scim("PATCH", `Users/${id}`, patchOf({ op: "Replace", path: "active", value: "False" }));
  await Promise.all([socket.closed, watcher.next("turn_stopped")]);
  expect(await userOf(person)).toBeNull();
  expect((await new Person(gateway.url).auth("access-token", { tenantId: "main", refreshToken })).status).toBe(401);
  for (const credential of [token, key]) expect((await sender(`${gateway.url}/api/v1`, credential)("GET", "sessions")).status).toBe(401);
  await expect.poll(async () => (await api("GET", "members/lea@acme.example/holdings")).body.items).toEqual([]);
  const createdBy = (await userOf(colleague)).id;
  expect((await api("GET", `webhooks/${webhook.id}`)).body).toMatchObject({ enabled: false, createdBy });
  expect((await api("GET", `automations/${automation.id}`)).body).toMatchObject({ createdBy });
  expect(watcher.heard.filter((event) => event.type === "turn_started" && !event.withdrawn)).toHaveLength(1);
  await watcher.close();
});

test("deactivation ends the sign-ins by password of a member who has no other tenant", async () => {
  const { scim, setRules, roleOf } = await start("adopting");
  await setRules({ groupRoles: [{ group: "Leads", role: "admin" }] });
  const person = await withPassword("paul", "viewer");
  const { id } = (await scim("POST", "Users", plainUser("paul"))).body;
  await scim("POST", "Groups", { displayName: "Leads", members: [{ value: id }] });
  // Nothing has proved that the address is his.
  expect(await roleOf("paul")).toBe("viewer");
  await scim("DELETE", `Users/${id}`);
  expect([await roleOf("paul"), await userOf(person)]).toEqual([null, null]);
});

test("the groups of a sign-in admit a person and set their role, also for what is open", async () => {
  const { signIn, setRules, roleOf } = await start("claims");
  const groupRoles = [
    { group: "Leads", role: "admin" },
    { group: "Staff", role: "member" },
  ];
  expect((await setRules({ groupRoles: [{ group: "Leads", role: "nobody" }] })).status).toBe(400);
  await setRules({ groupRoles });
  const roleWith = async (groups: string[]) => signIn(employee("gus", { groups })).then(() => roleOf("gus"));
  expect([await roleWith(["Guests"]), await roleWith(["staff", "Leads"]), await roleWith(["Staff"])]).toEqual([null, "admin", "member"]);
  expect(await roleWith([])).toBe("viewer");
  await setRules({ groupRoles, groupsClaim: "name", groupsScope: "teams" });
  const { asked } = await signIn(employee("gus", { name: "Leads" }));
  expect([await roleOf("gus"), asked.searchParams.get("scope")]).toEqual(["admin", "openid email profile teams"]);
});

test("a tenant that requires single sign-on accepts no password but that of the emergency owner", async () => {
  const { api, signIn, setRules } = await start("required", "owner");
  const [rita, { person: sam }] = [await withPassword("rita", "owner"), await signIn(employee("sam"))];
  const token = await rita.token();
  const { key } = (await sender(`${gateway.url}/api/v1`, token)("POST", "api-keys", { name: "CI", permissions: ["session:read"] })).body;
  const [socket, keySocket] = [await TestClient.connect(gateway.url, token), await TestClient.connect(gateway.url, key)];
  for (const emergencyOwner of [undefined, "nobody@acme.example", "sam@acme.example"]) {
    expect((await setRules({ required: true, emergencyOwner })).body).toMatchObject({ details: [{ path: "/body/emergencyOwner" }] });
  }
  const env = { PATH: process.env["PATH"], DIMINUENDO_URL: gateway.url, DIMINUENDO_TOKEN: await owner.token() };
  const set = (...options: string[]) =>
    promisify(execFile)(process.execPath, [DIMINUENDO, "directory", "set", "required", ...options], { env });
  expect((await set("--require-sso", "--emergency-owner", "ada@example.com", "--max-age", "480")).stdout).toContain(
    "Single sign-on: required",
  );
  await socket.closed;
  expect((await sender(`${gateway.url}/api/v1`, token)("GET", "sessions")).status).toBe(403);
  expect(await rita.auth("access-token", { tenantId: "main" })).toMatchObject({ status: 403, body: { code: "SSO_REQUIRED" } });
  expect((await rita.auth("tenants", {})).body).toEqual({ tenants: [], needsSso: true });
  await Promise.all([sam.token(), owner.token(), keySocket.request({ type: "list_sessions" }, "session_list")]);
  await set("--unset", "require-sso");
  expect((await api("GET", "sign-in-providers/required/directory")).body).toMatchObject({ maxAgeMinutes: 480 });
  await Promise.all([(await TestClient.connect(gateway.url, await rita.token())).close(), keySocket.close()]);
});

test("a back-channel logout ends the sign-ins of one session at the provider, or of all", async () => {
  const { api, provider, signIn } = await start("logout", "member");
  const other = await signIn(employee("bea"));
  const [laptop, phone] = [await signIn(employee("bo")), await signIn(employee("bo"))];
  const refreshToken = await deviceOf(gateway, laptop.person);
  const socket = await TestClient.connect(gateway.url, await laptop.person.token());
  const { logoutUrl } = (await api("GET", "sign-in-providers/logout/directory")).body;
  // The gateway's own token is well-formed, and not from the provider.
  for (const logout_token of ["", await owner.token()]) {
    expect((await fetch(logoutUrl, { method: "POST", body: new URLSearchParams({ logout_token }) })).status).toBe(400);
  }
  await provider.logOut(laptop.cookies);
  await socket.closed;
  expect((await new Person(gateway.url).auth("access-token", { tenantId: "main", refreshToken })).status).toBe(401);
  const signedIn = () => Promise.all([laptop, phone, other].map(async ({ person }) => (await userOf(person)) !== null));
  expect(await signedIn()).toEqual([false, true, true]);
  await provider.logOut();
  expect(await signedIn()).toEqual([false, false, true]);
});

test("the logout URL leads to no other endpoint", async () => {
  const person = await withPassword("uma");
  const cookie = [...person.cookies].map((pair) => pair.join("=")).join("; ");
  const headers = { cookie, origin: gateway.url, "content-type": "application/json" };
  // `fetch` would resolve the path.
  const status = await new Promise((resolve, reject) => {
    request(gateway.url, { method: "POST", path: "/auth/sso/logout/..\\..\\update-user", headers }, (answer) =>
      resolve(answer.resume().statusCode),
    )
      .on("error", reject)
      .end(JSON.stringify({ name: "Changed" }));
  });
  expect([status, (await userOf(person)).name]).toEqual([404, "Somebody"]);
});

test("wrong current passwords count for the account, however its cookie is spelled", async () => {
  const person = await withPassword("gil");
  const [name = "", value = ""] = [...person.cookies].find(([key]) => key.endsWith("session_token")) ?? [];
  const guess = async (cookie: string) => {
    const body = { currentPassword: "a wrong one", newPassword: "seven quiet owls at noon" };
    return (await new Person(gateway.url).auth("change-password", body, { cookie })).status;
  };
  for (let count = 0; count < 10; count++) expect(await guess(`${name}=${value}`)).toBe(400);
  const encoded = `%${value.charCodeAt(0).toString(16)}${value.slice(1)}`;
  const spellings = [value, encoded, `"${value}"`, `${value}; ${name}=other`, `${value}; other=${name}`];
  expect(await Promise.all(spellings.map((spelled) => guess(`${name}=${spelled}`)))).toEqual(spellings.map(() => 429));
});

test("renaming a group gives no role back to somebody who was taken out of it", async () => {
  const { scim, signIn, setRules, roleOf } = await start("renaming", "member");
  await setRules({ groupRoles: [{ group: "Leads", role: "admin" }] });
  await signIn(employee("ren", { groups: ["Leads"] }));
  const { id } = (await scim("POST", "Groups", { displayName: "Leads" })).body;
  expect(await roleOf("ren")).toBe("member");
  await scim("PATCH", `Groups/${id}`, patchOf({ op: "replace", value: { id, displayName: "Former leads" } }));
  expect(await roleOf("ren")).toBe("member");
});

test("deactivation removes a member who signs in with the user name, or whose user is renamed by the same request", async () => {
  const { scim, signIn, roleOf } = await start("aliases", "member");
  const { person } = await signIn(employee("upn"));
  await person.token();
  const { id } = (await scim("POST", "Users", { ...plainUser("upn"), emails: [{ value: "ulf.penn@acme.example" }] })).body;
  await scim("PATCH", `Users/${id}`, patchOf({ op: "Replace", path: "active", value: "False" }));
  expect([await roleOf("upn"), await userOf(person)]).toEqual([null, null]);
  const invited = (await scim("POST", "Users", plainUser("ivy"))).body;
  await withPassword("ivy");
  await scim("PUT", `Users/${invited.id}`, { ...plainUser("former.ivy"), active: false });
  expect(await roleOf("ivy")).toBeNull();
});

test("a user of the directory does not stand for a member who only claims the address", async () => {
  const { api, scim, signIn, setRules } = await start("claimed", "viewer");
  await setRules({ groupRoles: [{ group: "Leads", role: "admin" }] });
  await (await signIn(employee("cleo", { email_verified: false }))).person.token();
  const { id } = (await scim("POST", "Users", plainUser("cleo"))).body;
  await scim("POST", "Groups", { displayName: "Leads", members: [{ value: id }] });
  const members: { email: string; role: string }[] = (await api("GET", "members?limit=100")).body.items;
  expect(
    members
      .filter(({ email }) => email === "cleo@acme.example")
      .map(({ role }) => role)
      .sort(),
  ).toEqual(["admin", "viewer"]);
});

test("an address names a member only once the provider has verified it, however they have joined", async () => {
  const { api, signIn, setRules } = await start("unverified", "member");
  await setRules({ groupRoles: [{ group: "Staff", role: "member" }] });
  for (const [name, groups] of [
    ["una", []],
    ["udo", ["Staff"]],
  ] as const) {
    for (const email_verified of [false, true]) {
      await (await signIn(employee(name, { groups, email_verified }))).person.token();
      expect((await api("GET", `members/${name}@acme.example`)).status).toBe(email_verified ? 200 : 409);
    }
  }
});

test("the maximum age counts from the provider's auth_time, also for a command line, and a browser cannot drop it", async () => {
  const { provider, signIn, setRules } = await start("timed", "member");
  await setRules({ maxAgeMinutes: 5 });
  provider.login = { ts: Math.floor(Date.now() / 1000) - 200 };
  const { person, cookies } = await signIn(employee("tim"));
  for (const refreshToken of [undefined, await deviceOf(gateway, person)]) {
    expect((await person.auth("access-token", { tenantId: "main", refreshToken })).body.expiresIn).toBeLessThanOrEqual(100);
  }
  const { body } = await person.auth("sign-in/sso", { callbackURL: "/", providerId: "main.timed" });
  const back = await person.auth(await provider.visit(body.url.replace(/&max_age=\d+/, ""), cookies));
  expect(back.headers.get("location")).toContain("error=SIGN_IN_TOO_OLD");
  provider.login = { ts: Math.floor(Date.now() / 1000) - 400 };
  expect((await signIn(employee("tim"))).error).toBe("SIGN_IN_TOO_OLD");
});

test("deactivation removes a person's second account and invitations, and spares the next holder of their address", async () => {
  const { scim, api, signIn, roleOf } = await start("second", "member");
  const { id } = (await scim("POST", "Users", { ...plainUser("sb"), emails: [{ value: "sara.berg@acme.example" }] })).body;
  const [{ person }, second] = [await signIn(employee("sb")), await withPassword("sara.berg")];
  for (const name of ["sb", "sara.berg", "somebody.else"]) await owner.invite(`${name}@acme.example`);
  await scim("PATCH", `Users/${id}`, patchOf({ op: "Replace", path: "active", value: "False" }));
  expect([await roleOf("sb"), await roleOf("sara.berg"), await userOf(person), await userOf(second)]).toEqual([null, null, null, null]);
  expect((await api("GET", "invitations")).body.items).toMatchObject([{ email: "somebody.else@acme.example" }]);
  const former = (await scim("POST", "Users", { userName: "former", emails: [{ value: "nat@acme.example" }], active: false })).body;
  await scim("POST", "Users", plainUser("nat"));
  const next = await withPassword("nat");
  expect((await scim("DELETE", `Users/${former.id}`)).status).toBe(204);
  await next.token();
});

test("invalid SCIM tokens count for their address, and a valid one passes and counts for itself", async () => {
  const { token } = await start("limited");
  const send = (bearer: string, address = "10.9.0.1") =>
    fetch(`${gateway.url}/scim/v2/main.limited/Users`, { headers: { authorization: `Bearer ${bearer}`, "x-forwarded-for": address } });
  for (let count = 0; count < LIMITS.authenticationAttempts; count++) expect((await send("stale")).status).toBe(401);
  const [limited, elsewhere, valid] = [await send("stale"), await send("stale", "10.9.0.2"), await send(token)];
  expect([limited.status, elsewhere.status, valid.status]).toEqual([429, 401, 200]);
  expect(Number(limited.headers.get("retry-after"))).toBeGreaterThan(0);
  expect(valid.headers.get("ratelimit")).toContain(`r=${LIMITS.scimRequestsPerMinute - 1};`);
});

test("sign-ins end at their maximum age, and the rules outlive a kill", async () => {
  const { api, scim, signIn, setRules } = await start("aging", "member");
  await setRules({ maxAgeMinutes: 5 });
  await gateway.process.kill();
  await gateway.process.restart();
  await gateway.ready();
  expect((await scim("GET", "Users")).status).toBe(200);
  const [{ person, asked }, own] = [await signIn(employee("max")), await withPassword("mo")];
  expect(asked.searchParams.get("max_age")).toBe("300");
  const { accessToken, expiresIn } = (await person.auth("access-token", { tenantId: "main" })).body;
  const { iat, exp } = JSON.parse(Buffer.from(accessToken.split(".")[1], "base64url").toString());
  expect([exp - iat, expiresIn <= 300]).toEqual([expiresIn, true]);
  const socket = await TestClient.connect(gateway.url, accessToken);
  await api("POST", "tenants", { id: "lab" });
  await own.auth("invitation", { token: (await api("POST", "tenants/lab/invitation")).body.link.split("#")[1] });
  await own.auth("accept", {});
  gateway.ageSessions();
  expect(await own.auth("access-token", { tenantId: "main" })).toMatchObject({ status: 403, body: { code: "SIGN_IN_TOO_OLD" } });
  expect((await own.auth("tenants", {})).body.tenants).toEqual([
    { tenantId: "lab", role: "owner" },
    { tenantId: "main", role: "member", needsSignIn: true },
  ]);
  await socket.closed;
  expect([await userOf(person), (await own.auth("access-token", { tenantId: "lab" })).status]).toEqual([null, 200]);
});
