import { join } from "node:path";
import Database from "better-sqlite3";
import { expect, test } from "vitest";
import { apiOf } from "../../features/tenants/testing/test-tenants.ts";
import { CLIENT, CompanyProvider, type Employee, SIGNED_CLIENT } from "../fixtures/company-provider.ts";
import { deviceOf, IdentityGateway, Person } from "../fixtures/identity-gateway.ts";
import { operator } from "../fixtures/operator-command.ts";

const CHOICE = { providerId: "main.acme" };
const employee = (name: string): Employee => ({ sub: name, email: `${name}@acme.example`, name });

async function company() {
  const gateway = await IdentityGateway.start({ SIGN_IN_PROVIDER_NETWORKS: "127.0.0.1" });
  const owner = await gateway.owner();
  await operator(gateway, "domains", "confirm", "acme.example");
  const provider = await CompanyProvider.start(`${gateway.url}/auth/sso/callback/main.acme`, employee("kim"));
  const api = async (person: Person) => apiOf(gateway.url, await person.token());
  const stored = await (await api(owner))("PUT", "sign-in-providers/acme", { ...CLIENT, issuer: provider.issuer, role: "admin" });
  expect(stored.status).toBe(201);
  const signIn = async (who: Employee, person = new Person(gateway.url)) => {
    provider.employee = who;
    expect((await provider.signIn(person, CHOICE)).headers.get("location")).toBe("/");
    return person;
  };
  const me = async (person: Person) => (await (await api(person))("GET", "me")).body;
  return { gateway, owner, provider, api, signIn, me };
}

test("claims may be in the ID token alone, invitations decide the role, and the audit names the method", async () => {
  const { gateway, owner, provider, api, signIn, me } = await company();
  provider.claimsIn = "id_token";
  const kim = await signIn({ ...employee("kim"), groups: ["staff"] });
  expect(await me(kim)).toMatchObject({ email: "kim@acme.example", role: "admin" });
  const origin = { provider: "main.acme", providerGroups: '["staff"]', authTime: expect.any(String) };
  expect((await kim.auth("get-session")).body).toMatchObject({ user: { name: "kim" }, session: { ...origin, method: "sso" } });
  await deviceOf(gateway, kim);
  await owner.signIn("ada@example.com");
  await expect
    .poll(async () => (await owner.audit()).slice(-3).map(({ data }) => [data.method, data.provider]))
    .toEqual([
      ["sso", "acme"],
      ["device", "acme"],
      ["password", undefined],
    ]);

  provider.employee = { ...employee("nobody"), email: "" };
  expect((await provider.signIn(new Person(gateway.url), CHOICE)).headers.get("location")).toContain("error=NO_ADDRESS");

  await owner.invite("Iris@acme.example", "viewer");
  expect(await me(await signIn(employee("iris")))).toMatchObject({ role: "viewer" });

  const { token } = (await (await api(owner))("POST", "invitations", { role: "viewer" })).body;
  const leo = new Person(gateway.url);
  await leo.auth("invitation", { token });
  expect(await me(await signIn(employee("leo"), leo))).toMatchObject({ role: "viewer" });
  expect((await leo.auth("accept", {})).body).toEqual({ tenantId: "main", role: "viewer" });

  const link = await owner.invite("max@acme.example", "member");
  const max = await signIn({ ...employee("max"), email_verified: false });
  expect((await max.auth("tenants", {})).body).toEqual({ tenants: [] });
  await max.auth("invitation", { token: link });
  expect(await me(max)).toMatchObject({ role: "member" });
  expect((await (await api(owner))("GET", "invitations")).body.items).toEqual([]);

  // An invitation for a claimed address takes it only by the person's choice.
  const [claimant, noa] = [new Person(gateway.url), new Person(gateway.url)];
  await claimant.join((await (await api(owner))("POST", "invitations", { role: "viewer" })).body.token, "noa@acme.example");
  const forNoa = { token: await owner.invite("noa@acme.example", "member") };
  await noa.auth("invitation", forNoa);
  provider.employee = employee("noa");
  expect((await provider.signIn(noa, CHOICE)).headers.get("location")).toContain("error=account+not+linked");
  await noa.auth("invitation", { ...forNoa, isNotMine: true });
  expect(await me(await signIn(employee("noa"), noa))).toMatchObject({ email: "noa@acme.example", role: "member" });
});

test("tabs sign in at once, members link their own accounts, UserInfo may be signed, and failures are logged", async () => {
  const { gateway, owner, provider, api, signIn, me } = await company();
  const failure = async (person = new Person(gateway.url), fields = {}) =>
    (await provider.signIn(person, { ...CHOICE, ...fields })).headers.get("location");

  const kim = new Person(gateway.url);
  const tabs: string[] = [];
  for (let tab = 0; tab < 9; tab++) tabs.push((await kim.auth("sign-in/sso", { ...CHOICE, callbackURL: `/${tab}` })).body.url);
  const complete = async (tab: number) => (await kim.auth(await provider.visit(String(tabs[tab])))).headers.get("location");
  expect([await complete(1), await complete(8)]).toEqual(["/1", "/8"]);
  for (const replacedOrUsed of [0, 1]) expect(await complete(replacedOrUsed)).toContain("error=state_mismatch");

  // Without an email server, no account has confirmed its address.
  const eva = new Person(gateway.url);
  await eva.join(await owner.invite("eva@acme.example", "viewer"), "eva@acme.example");
  const { userId } = await me(eva);
  provider.employee = employee("eva");
  expect(await failure(owner)).toContain("error=account+not+linked");
  expect(await failure(undefined, { additionalData: { serverContext: { signedInAs: userId } } })).toContain("error=account+not+linked");
  provider.employee = { ...employee("eva"), email_verified: false };
  expect(await failure(eva)).toContain("error=ADDRESS_UNVERIFIED");
  await signIn(employee("eva"), eva);
  expect(await me(await signIn(employee("eva")))).toMatchObject({ userId, role: "viewer" });

  const body = { ...SIGNED_CLIENT, issuer: provider.issuer, role: "member" };
  expect((await (await api(owner))("PUT", "sign-in-providers/acme", body)).status).toBe(200);
  expect(await me(await signIn(employee("leo")))).toMatchObject({ email: "leo@acme.example" });

  provider.isUserInfoDown = true;
  expect(await failure()).toContain("error=invalid_provider");
  const { url } = (await kim.auth("sign-in/sso", { ...CHOICE, callbackURL: "/" })).body;
  await kim.auth((await provider.visit(url)).replace("code=", "code=wrong"));
  await expect
    .poll(() => gateway.process.output.filter((line) => line.includes("main.acme failed: invalid_provider")))
    .toEqual([expect.stringContaining("UserInfo endpoint cannot be reached"), expect.stringContaining("grant request is invalid")]);
});

test("a sign-in is recent only if the provider says so, and its second factor counts", async () => {
  const { gateway, provider, api } = await company();
  const kim = new Person(gateway.url);
  const cookies = new Map<string, string>();
  const signIn = async (change: (url: URL) => void = () => undefined) => {
    const url = new URL((await kim.auth("sign-in/sso", { ...CHOICE, callbackURL: "/" })).body.url);
    change(url);
    await kim.auth(await provider.visit(url.href, cookies));
    const { status, body } = await (await api(kim))("POST", "api-keys", { name: "build", permissions: ["session:read"] });
    return status === 201 ? "allowed" : body.code;
  };
  provider.login = { ts: Math.floor(Date.now() / 1000) - 3600 };
  expect(await signIn()).toBe("STEP_UP_REQUIRED");
  provider.login = {};
  // The provider then neither asks nor reports the time.
  expect(await signIn((url) => url.searchParams.delete("max_age"))).toBe("STEP_UP_REQUIRED");
  expect(provider.logins).toBe(1);
  expect(await signIn()).toBe("allowed");
  expect(provider.logins).toBe(2);

  const database = new Database(join(gateway.process.dataDir, "identity", "identity.db"));
  database.prepare("UPDATE user SET twoFactorEnabled = 1 WHERE email = 'kim@acme.example'").run();
  database.close();
  const logins = [
    [{ amr: ["pwd"], acr: "1" }, "STEP_UP_REQUIRED"],
    [{ amr: ["pwd", "otp"] }, "allowed"],
    [{ acr: "2" }, "allowed"],
  ] as const;
  for (const [login, result] of logins) {
    cookies.clear();
    provider.login = structuredClone(login) as typeof provider.login;
    expect(await signIn(), JSON.stringify(login)).toBe(result);
  }
});
