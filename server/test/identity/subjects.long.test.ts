import { join } from "node:path";
import Database from "better-sqlite3";
import { expect, onTestFinished, test } from "vitest";
import { apiOf } from "../../features/tenants/testing/test-tenants.ts";
import { CLIENT, CompanyProvider, type Employee } from "../fixtures/company-provider.ts";
import { until } from "../fixtures/concordance-process.ts";
import { IdentityGateway, PASSWORD, Person } from "../fixtures/identity-gateway.ts";
import { startMailServer } from "../fixtures/mail-server.ts";
import { operator } from "../fixtures/operator-command.ts";

const ADA = "ada@acme.example";
const NEW_PASSWORD = "another horse and a staple";

/** A gateway with a mail server, an owner whose address is confirmed, and a provider for the tenant `main`. */
async function startCompany() {
  const mail = await startMailServer();
  mail.accept();
  const gateway = await IdentityGateway.start({ SIGN_IN_PROVIDER_NETWORKS: "127.0.0.1", SMTP_URL: mail.url });
  const { url } = gateway;
  /** Waits for the next email, and returns its text and the token of its link. */
  const nextEmail = async () => {
    await until("an email has arrived", () => mail.messages.length > 0);
    const text = mail.messages.shift()?.replace(/=\r?\n/g, "") ?? "";
    return { text, token: /#([\w.-]+)/.exec(text)?.[1] };
  };
  const requestReset = async (email: string) => {
    expect((await new Person(url).auth("request-password-reset", { email })).status).toBe(200);
    return nextEmail();
  };
  const ada = new Person(url);
  await ada.join(gateway.ownerToken, ADA);
  await ada.auth(`verify-email?token=${(await nextEmail()).token}`);
  const api = apiOf(url, await ada.token());
  await operator(gateway, "domains", "confirm", "acme.example");
  const redirectUrls = ["main", "globex"].map((tenantId) => `${url}/auth/sso/callback/${tenantId}.acme`);
  const provider = await CompanyProvider.start(redirectUrls, { sub: "", email: "", name: "" });
  const setUp = async ({ issuer }: CompanyProvider) => {
    expect((await api("PUT", "sign-in-providers/acme", { ...CLIENT, issuer, role: "member" })).status).toBeLessThan(300);
  };
  await setUp(provider);
  /** Signs in with a new browser. Returns the identity at the gateway, or the error. */
  const signIn = async (employee: Omit<Employee, "name">, at = provider) => {
    const person = new Person(url);
    at.employee = { ...employee, name: "Employee" };
    const { headers } = await at.signIn(person, { providerId: "main.acme" });
    const error = new URL(headers.get("location") ?? "", url).searchParams.get("error");
    if (error === null) return (await apiOf(url, await person.token())("GET", "me")).body;
    expect((await person.auth("get-session")).body).toBe("null");
    return error;
  };
  return { gateway, ada, api, provider, setUp, signIn, requestReset };
}

test("an account stays with its issuer and sub, whoever has its address and whatever happens to the provider", async () => {
  const { gateway, api, provider, setUp, signIn } = await startCompany();
  for (const verified of [false, "false", undefined]) {
    expect(await signIn({ sub: "eve", email: ADA, email_verified: verified })).toBe("ADDRESS_UNVERIFIED");
  }
  expect(await signIn({ sub: "ada", email: ADA })).toMatchObject({ role: "owner" });
  expect(await signIn({ sub: "eve", email: ADA })).toBe("ADDRESS_TAKEN");

  const JANE = { sub: "jane", email: "j.smith@acme.example" };
  const JOHN = { sub: "john", email: "J.Smith@acme.example" };
  const KIM = { sub: "kim", email: "kim@acme.example", email_verified: false };
  const [jane, kim] = [await signIn(JANE), await signIn(KIM)];
  expect(kim).toMatchObject({ email: KIM.email, role: "member" });
  expect(await signIn(JOHN)).toBe("ADDRESS_TAKEN");

  // The start removes accounts that look incomplete.
  await api("DELETE", "sign-in-providers/acme");
  await expect(signIn(JANE)).rejects.toThrow("does not offer");
  await gateway.process.kill();
  await gateway.process.restart();
  await gateway.ready();
  await setUp(provider);
  expect([await signIn(JOHN), await signIn(JANE), await signIn(KIM)]).toEqual(["ADDRESS_TAKEN", jane, kim]);

  const other = await CompanyProvider.start(`${gateway.url}/auth/sso/callback/main.acme`, provider.employee);
  await setUp(other);
  expect((await signIn({ ...JANE, email: "mia@acme.example" }, other)).userId).not.toBe(jane.userId);
  const newKim = { sub: "kim-2", email: KIM.email };
  expect([await signIn(JOHN, other), await signIn(newKim, other)]).toEqual(["ADDRESS_TAKEN", "ADDRESS_TAKEN"]);

  // An operator decides whether it is the same person.
  expect(await operator(gateway, "unlink", KIM.email)).toMatchObject({ code: 0 });
  expect(await signIn(newKim, other)).toEqual(kim);
  expect(await operator(gateway, "release", JANE.email)).toMatchObject({ code: 0 });
  const john = await signIn(JOHN, other);
  expect([john.email, john.userId === jane.userId]).toEqual([JANE.email, false]);
  expect(await operator(gateway, "release", "nobody@acme.example")).toMatchObject({ code: 1, errors: /no account/ });
});

test("an account follows its address at the provider, which gives nobody a password", async () => {
  const { gateway, ada, api, provider, signIn, requestReset } = await startCompany();
  const { url } = gateway;
  const mia = await signIn({ sub: "mia", email: "mia.berg@acme.example" });
  const renamed = { ...mia, email: "mia.lind@acme.example" };
  expect(await signIn({ sub: "mia", email: renamed.email })).toEqual(renamed);
  expect(await signIn({ sub: "mia", email: ADA })).toEqual(renamed);
  expect(await signIn({ sub: "mia", email: "boss@acme.example", email_verified: false })).toEqual(renamed);
  expect((await signIn({ sub: "new", email: mia.email })).userId).not.toBe(mia.userId);

  // The library has stored a token all the same, like those that earlier versions have sent.
  expect(await requestReset(renamed.email)).toEqual({ text: expect.stringContaining("single sign-on"), token: undefined });
  const database = new Database(join(gateway.process.dataDir, "identity/identity.db"));
  onTestFinished(() => void database.close());
  const stored = database.prepare("SELECT identifier FROM verification WHERE value = ?").pluck().get(mia.userId) as string;
  const token = stored.replace("reset-password:", "");
  const reset = async (path: string, body: object) => (await new Person(url).auth(path, { newPassword: NEW_PASSWORD, ...body })).status;
  expect([await reset("reset-password", { token }), await reset(`reset-password?token=${token}`, {})]).toEqual([400, 400]);
  const link = (await operator(gateway, "recover", renamed.email)).output.trim();
  expect(await reset("reset-password", { token: link.replace(/.*#/, "") })).toBe(200);
  expect((await new Person(url).signIn(renamed.email, NEW_PASSWORD)).status).toBe(200);

  // Ada has a password, a second tenant, and a token from before the change.
  await api("POST", "tenants", { id: "globex" });
  await ada.auth("invitation", { token: /#(globex\.[\w-]+)/.exec((await api("POST", "tenants/globex/invitation")).body.link)?.[1] });
  await ada.auth("accept", {});
  const atGlobex = async () => (await apiOf(url, await ada.token("globex"))("GET", "me")).body.email;
  const earlier = await requestReset(ADA);
  await signIn({ sub: "ada", email: ADA });
  const moved = "ada.king@acme.example";
  expect(await signIn({ sub: "ada", email: moved })).toMatchObject({ email: moved, role: "owner" });
  expect([(await api("GET", "me")).body.email, (await api("GET", "me/notifications/channels")).body.email]).toEqual([moved, moved]);
  expect((await operator(gateway, "list")).output).toContain(moved);
  // Until she uses the new address with her password, it is only the provider's word.
  expect([await reset("reset-password", earlier), (await requestReset(moved)).token, await atGlobex()]).toEqual([400, undefined, ADA]);
  expect((await new Person(url).signIn(moved, PASSWORD)).status).toBe(200);
  expect(await atGlobex()).toBe(moved);

  // At a second tenant with the same issuer, the sub is the same person, whatever the address.
  await operator(gateway, "domains", "confirm", "globex.example", "--tenant", "globex");
  await apiOf(url, await ada.token("globex"))("PUT", "sign-in-providers/acme", { ...CLIENT, issuer: provider.issuer, role: "member" });
  const atWork = new Person(url);
  provider.employee = { sub: "mia", email: "mia@globex.example", name: "Mia" };
  await provider.signIn(atWork, { providerId: "globex.acme" });
  expect((await apiOf(url, await atWork.token("globex"))("GET", "me")).body).toMatchObject({ userId: mia.userId });
  expect((await atWork.auth("access-token", { tenantId: "main" })).status).toBe(403);
  expect(await reset("reset-password", await requestReset(moved))).toBe(200);
});
