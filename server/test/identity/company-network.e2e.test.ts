import { getCACertificates, setDefaultCACertificates } from "node:tls";
import { expect, onTestFinished, test, vi } from "vitest";
import { apiOf } from "../../features/tenants/testing/test-tenants.ts";
import { companyCertificate, companyProxy } from "../fixtures/company-network.ts";
import { CLIENT, CompanyProvider } from "../fixtures/company-provider.ts";
import { IdentityGateway, Person } from "../fixtures/identity-gateway.ts";
import { startMailServer } from "../fixtures/mail-server.ts";
import { operator } from "../fixtures/operator-command.ts";

test("single sign-on works with a provider that is behind the proxy, and has a private authority", async () => {
  const [proxy, browsersProxy, certificate] = [await companyProxy(), await companyProxy(), await companyCertificate()];
  const gateway = await IdentityGateway.start({ HTTPS_PROXY: proxy.url, NODE_EXTRA_CA_CERTS: certificate.file });
  const { url } = gateway;
  const ada = new Person(url);
  await ada.join(gateway.ownerToken, "ada@acme.example");
  await operator(gateway, "domains", "confirm", "acme.example");
  const employee = { sub: "kim", email: "kim@acme.example", name: "Kim" };
  const provider = await CompanyProvider.start(`${url}/auth/sso/callback/main.acme`, employee, certificate);
  const api = apiOf(url, await ada.token());
  const setUp = (issuer: string) => api("PUT", "sign-in-providers/acme", { ...CLIENT, issuer, role: "member" });
  expect((await setUp(provider.issuer.replace("company", "else"))).body.detail).toContain("(ERR_TLS_CERT_ALTNAME_INVALID)");
  expect((await setUp(provider.issuer)).status).toBeLessThan(300);

  const trusted = getCACertificates();
  setDefaultCACertificates([certificate.cert]);
  vi.stubEnv("https_proxy", browsersProxy.url);
  onTestFinished(() => {
    vi.unstubAllEnvs();
    setDefaultCACertificates(trusted);
  });
  proxy.seen.length = 0;
  const kim = new Person(url);
  await provider.signIn(kim, { providerId: "main.acme" });
  expect((await apiOf(url, await kim.token())("GET", "me")).body).toMatchObject({ email: employee.email, role: "member" });
  expect(new Set(proxy.seen)).toEqual(new Set([`CONNECT ${new URL(provider.issuer).host}`]));
});

test("invitations and password resets reach an email server that has a private authority", async () => {
  const certificate = await companyCertificate();
  const mail = await startMailServer(certificate);
  mail.accept();
  const gateway = await IdentityGateway.start({ SMTP_URL: mail.url, NODE_EXTRA_CA_CERTS: certificate.file });
  const ada = await gateway.owner();
  await ada.invite("kim@acme.example");
  await ada.auth("request-password-reset", { email: "ada@example.com" });
  await expect.poll(() => mail.messages.join()).toContain("Subject: Reset your password");
  expect(mail.recipients).toContainEqual(["kim@acme.example"]);
});
