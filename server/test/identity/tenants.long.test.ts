import { expect, test } from "vitest";
import { apiOf, filesWith, whenPurged } from "../../features/tenants/testing/test-tenants.ts";
import { CLIENT, CompanyProvider } from "../fixtures/company-provider.ts";
import { IdentityGateway, Person } from "../fixtures/identity-gateway.ts";
import { operator as runOnHost } from "../fixtures/operator-command.ts";

test("with the gateway's own accounts, a purge removes the providers of a tenant and the accounts that have no other one", async () => {
  const gateway = await IdentityGateway.start({ SIGN_IN_PROVIDER_NETWORKS: "127.0.0.1" });
  const { url } = gateway;
  const first = await gateway.owner();
  const operator = apiOf(url, await first.token());
  await operator("POST", "tenants", { id: "globex" });
  const gil = new Person(url);
  await gil.join(/#(globex\.[\w-]+)/.exec((await operator("POST", "tenants/globex/invitation")).body.link)?.[1] ?? "", "zqgil@example.com");
  const globex = apiOf(url, await gil.token("globex"));
  const both = new Person(url);
  await both.join(await first.invite("both@example.com"), "both@example.com");
  await both.auth("invitation", { token: (await globex("POST", "invitations", { role: "member" })).body.token });
  expect(await both.auth("accept", {})).toMatchObject({ status: 200 });
  await runOnHost(gateway, "domains", "confirm", "company.example", "--tenant", "globex");
  const employee = { sub: "7", email: "zqkim@company.example", name: "Kim" };
  const provider = await CompanyProvider.start(`${url}/auth/sso/callback/globex.zqlogin`, employee);
  await globex("PUT", "sign-in-providers/zqlogin", { ...CLIENT, issuer: provider.issuer, role: "member" });
  const kim = new Person(url);
  await provider.signIn(kim, { email: employee.email });
  const claims = JSON.parse(Buffer.from((await kim.token("globex")).split(".")[1] ?? "", "base64url").toString());
  expect(claims).toMatchObject({ at_company: true });

  await operator("POST", "tenants/globex/suspend");
  expect(await apiOf(url, await gil.token("globex"))("GET", "me")).toMatchObject({ status: 503 });
  expect(await apiOf(url, await both.token())("GET", "me")).toMatchObject({ status: 200 });
  await operator("POST", "tenants/globex/resume");
  expect(await apiOf(url, await kim.token("globex"))("GET", "me")).toMatchObject({ status: 200 });

  expect(await operator("POST", "tenants/main/purge", { name: "main" })).toMatchObject({ status: 409 });
  await operator("POST", "tenants/globex/purge", { name: "globex" });
  await whenPurged(operator, "globex");
  for (const marker of ["zqgil", "zqkim", "zqlogin"]) expect(filesWith(gateway.process.dataDir, marker), marker).toEqual([]);
  expect((await both.auth("tenants", {})).body).toEqual({ tenants: [{ tenantId: "main", role: "member" }] });
  expect(await gil.auth("access-token", { tenantId: "globex" })).toMatchObject({ status: 401 });
});
