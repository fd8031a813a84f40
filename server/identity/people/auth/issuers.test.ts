import { expect, test } from "vitest";
import { startTestGateway } from "../../../test/fixtures/test-gateway.ts";
import { TestIssuer } from "../../../test/fixtures/test-issuer.ts";
import { testVerifier } from "./testing/test-verifier.ts";

const ADDRESS = "127.0.0.1";

/** A verifier for the tenant `main` of one issuer, and for `acme` and `lab` of another. */
async function two() {
  const [own, company] = await Promise.all([TestIssuer.start(), TestIssuer.start()]);
  const verifier = await testVerifier(`${own.url},acme=${company.url}`, {
    env: { AUTH_TENANTS: "main", AUTH_AUDIENCE: "*", AUTH_TENANTS_ACME: "acme,lab", AUTH_AUDIENCE_ACME: "diminuendo" },
  });
  return { own, company, verifier };
}

test("equal user ids of two issuers are two users, each in the tenants of its issuer alone", async () => {
  const { own, company, verifier } = await two();
  const claims = { sub: "ada", aud: "diminuendo" };
  const verified = async (issuer: TestIssuer, tenant: string) =>
    verifier.verify(await issuer.token({ ...claims, tenant_id: tenant }), ADDRESS).then(
      ({ userId, tenantId }) => `${userId} in ${tenantId}`,
      ({ code }: { code: string }) => code,
    );
  expect(await verified(own, "main")).toBe("ada in main");
  expect(await verified(company, "acme")).toBe("acme:ada in acme");
  expect(await verified(company, "lab")).toBe("acme:ada in lab");
  expect(await verified(company, "main")).toBe("AUTH_FAILED");
  expect(await verified(own, "acme")).toBe("AUTH_FAILED");
});

test("an issuer cannot sign for another one, nor for its users", async () => {
  const { own, company, verifier } = await two();
  const forged = await company.token({ tenant_id: "main" }, { issuer: own.url });
  await expect(verifier.verify(forged, ADDRESS)).rejects.toMatchObject({ code: "AUTH_FAILED" });
  const borrowed = await own.token({ sub: "acme:ada", tenant_id: "main" });
  await expect(verifier.verify(borrowed, ADDRESS)).rejects.toThrow("begins with the name of another issuer");
  const stranger = await TestIssuer.start();
  await expect(verifier.verify(await stranger.token({ tenant_id: "main" }), ADDRESS)).rejects.toMatchObject({ code: "AUTH_FAILED" });
  await expect(verifier.verify("no token", ADDRESS)).rejects.toMatchObject({ code: "AUTH_FAILED" });
});

test("each issuer requires its own audience", async () => {
  const { company, verifier } = await two();
  const token = await company.token({ tenant_id: "acme", aud: "payroll" });
  await expect(verifier.verify(token, ADDRESS)).rejects.toMatchObject({ code: "AUTH_FAILED" });
});

test("an issuer that is down is reported, and does not disturb the others", async () => {
  const { own, company, verifier } = await two();
  await company.stop();
  const token = await company.token({ tenant_id: "acme", aud: "diminuendo" });
  await expect(verifier.verify(token, ADDRESS)).rejects.toMatchObject({ code: "UPSTREAM_TIMEOUT" });
  await expect(verifier.check()).rejects.toThrow(new URL(company.url).host);
  expect(await verifier.verify(await own.token({ tenant_id: "main" }), ADDRESS)).toMatchObject({ userId: "ada" });
});

test("people of two issuers meet in a gateway, with their own members", async () => {
  const { own, company, verifier } = await two();
  const gateway = await startTestGateway({ withTokens: true, verifier });
  const ada = await gateway.connect(await own.token({ tenant_id: "main" }));
  const other = await gateway.connect(await company.token({ tenant_id: "acme", aud: "diminuendo" }));
  const list = { type: "manage_members", action: "list" };
  expect((await ada.request(list, "member_list")).members.map(({ userId }) => userId)).toEqual(["ada"]);
  expect((await other.request(list, "member_list")).members.map(({ userId }) => userId)).toEqual(["acme:ada"]);
});

test("an address that its issuer has not verified accepts no invitation for it", async () => {
  const { company, verifier } = await two();
  const gateway = await startTestGateway({ withTokens: true, verifier, config: { autoJoinRole: null } });
  const owner = await company.token({ sub: "ada", tenant_id: "acme", aud: "diminuendo" });
  await gateway.connect(owner);
  const invite = async (fields: object) => {
    const response = await gateway.request("POST", "/api/v1/invitations", { token: owner, body: { role: "member", ...fields } });
    return (await response.json()) as { id: string; token: string };
  };
  const forJonas = await invite({ email: "jonas@acme.example" });
  const claims = { sub: "jonas", tenant_id: "acme", aud: "diminuendo", email: "jonas@acme.example" };
  const accept = async ({ id, token: secret }: { id: string; token: string }, more: object) => {
    const token = await company.token({ ...claims, ...more });
    return (await gateway.request("POST", `/api/v1/invitations/${id}/accept`, { token, body: { token: secret } })).status;
  };
  expect(await accept(forJonas, { sub: "eve", email_verified: false })).toBe(404);
  expect(await accept(forJonas, { sub: "eve", email_verified: "false" })).toBe(404);
  expect(await accept(await invite({}), { sub: "mia", email: "mia@acme.example", email_verified: false })).toBe(200);
  expect(await accept(forJonas, { email_verified: true })).toBe(200);
  // Many issuers do not tell.
  expect(await accept(await invite({ email: "jonas@acme.example" }), { sub: "jonas2" })).toBe(200);
});

test("an address that its issuer has not verified is shown, and names nobody", async () => {
  const { own, verifier } = await two();
  const gateway = await startTestGateway({ withTokens: true, verifier });
  const token = await own.token({ tenant_id: "main" });
  await gateway.connect(token);
  const email = "jonas@acme.example";
  const get = async (name: string) => (await gateway.request("GET", `/api/v1/members/${name}`, { token })).json();
  const steps = [
    [{ sub: "eve", email_verified: false }, { code: "CONFLICT" }],
    [{ sub: "mia", xms_edov: false }, { code: "CONFLICT" }],
    [{ sub: "jonas" }, { userId: "jonas" }],
    [{ sub: "jonas", email_verified: "false" }, { code: "CONFLICT" }],
    [{ sub: "eve", email_verified: true }, { userId: "eve" }],
  ] as const;
  for (const [claims, named] of steps) {
    await gateway.connect(await own.token({ tenant_id: "main", email, ...claims }));
    await expect.poll(() => get(email)).toMatchObject(named);
  }
  expect(await get("mia")).toMatchObject({ email });
});
