import { expect, test } from "vitest";
import { RestClient } from "#sdk";
import { CLIENT, CompanyProvider } from "../../../server/test/fixtures/company-provider.ts";
import { IdentityGateway } from "../../../server/test/fixtures/identity-gateway.ts";
import { operator } from "../../../server/test/fixtures/operator-command.ts";
import { expectGoodPage } from "./accessibility.ts";
import { openAs } from "./open-as.ts";

test("an owner adds a provider, sets the rules of its directory, and manages its SCIM token", async () => {
  const gateway = await IdentityGateway.start({ SIGN_IN_PROVIDER_NETWORKS: "127.0.0.1" });
  const owner = await gateway.owner();
  const rest = new RestClient({ url: gateway.url, token: await owner.token() });
  const name = "acme";
  const redirectUrl = `${gateway.url}/auth/sso/callback/main.acme`;
  const { issuer } = await CompanyProvider.start(redirectUrl, { sub: "7", email: "kim@acme.example", name: "Kim" });
  const opened = await openAs(owner, "/settings/single-sign-on");
  const { page, complaints } = opened;
  const dialog = page.getByRole("dialog");
  const field = (label: string) => dialog.getByLabel(label, { exact: true });
  const click = (label: string) => page.getByRole("button", { name: label, exact: true }).click();
  const finish = async (label: string) => {
    await dialog.getByRole("button", { name: label }).click();
    await dialog.waitFor({ state: "detached" });
  };

  await click("Add a provider");
  const values = { Name: name, Company: "Acme", "Issuer URL": issuer, "Client ID": CLIENT.clientId, "Client secret": CLIENT.clientSecret };
  for (const [label, value] of Object.entries(values)) await field(label).fill(value);
  await dialog.getByText(redirectUrl).waitFor();
  await expectGoodPage(opened);
  await finish("Save");
  await page.getByText(redirectUrl).waitFor();
  const command = await page.getByText("diminuendo operator domains").innerText();
  expect(await operator(gateway, ...command.replace("DOMAIN", "acme.example").split(" ").slice(2))).toMatchObject({ code: 0 });
  await click("Actions for Acme");
  await click("Edit");
  await dialog.getByLabel("Role at the first sign-in").selectOption("Member");
  await finish("Save");
  await page.getByText("People of acme.example join as Member.").waitFor();

  await click("Create a token");
  const first = await field("SCIM token").inputValue();
  await expectGoodPage(opened);
  await finish("Done");
  await click("Replace");
  await dialog.getByRole("button", { name: "Replace" }).click();
  const second = await field("SCIM token").inputValue();
  const scimUrl = await field("SCIM URL").locator("code").innerText();
  await finish("Done");
  const provision = async (token: string) => {
    const headers = { authorization: `Bearer ${token}`, "content-type": "application/scim+json" };
    const body = JSON.stringify({ schemas: ["urn:ietf:params:scim:schemas:core:2.0:User"], userName: "kim@acme.example" });
    return (await fetch(`${scimUrl}/Users`, { method: "POST", headers, body })).status;
  };
  expect([await provision(first), await provision(second)]).toEqual([401, 201]);

  // A change by somebody else is not overwritten.
  await click("Edit rules");
  await rest.directories.write({ name, body: { groupsClaim: "teams", maxAgeMinutes: 90 } });
  await click("Save");
  await dialog.getByText("Somebody else has changed").waitFor();
  await finish("Close");
  await page.getByText("90 min").waitFor();

  await click("Edit rules");
  await field("Require single sign-on").check();
  await field("Maximum age of a sign-in").fill("1");
  for (const [index, group] of ["Sales", "Engineering", "Platform"].entries()) {
    await click("Add a group");
    await field(`Group ${index + 1}`).fill(group);
  }
  await field("Role of group 3").selectOption("admin");
  await click("Move group 3 up");
  await click("Remove group 1");
  const [successor] = await dialog.getByLabel("Successor").selectOption("kim@acme.example");
  await click("Save");
  await dialog.getByRole("alert").getByText("Maximum age of a sign-in must").waitFor();
  await field("Maximum age of a sign-in").fill("480");
  await expectGoodPage(opened);
  await finish("Save");
  expect((await rest.directories.read({ name })).body).toMatchObject({
    required: true,
    maxAgeMinutes: 480,
    groupsClaim: "teams",
    groupRoles: [
      { group: "Platform", role: "admin" },
      { group: "Engineering", role: "member" },
    ],
    successor,
  });
  await page.getByText("ada@example.com", { exact: true }).and(page.locator(".setting *")).waitFor();
  await expectGoodPage(opened);

  await click("Delete");
  await finish("Delete");
  await page.getByText("SCIM is off").waitFor();
  expect(await provision(second)).toBe(401);
  await click("Actions for Acme");
  await click("Delete");
  await finish("Delete");
  await page.getByText("No provider is set up.").waitFor();
  expect(complaints).toEqual([expect.stringContaining("409"), expect.stringMatching(/400|422/)]);
});
