import { TOTP } from "otpauth";
import { expect, test } from "vitest";
import { GATEWAY } from "../../../spec/test/gateway-model.ts";
import { refName } from "../../../spec/test/protocol-model.ts";
import { modelValidator } from "../../../spec/test/reference-validators.ts";
import { apiOf } from "../../features/tenants/testing/test-tenants.ts";
import { PRINTED } from "../endpoints/printed-request.ts";
import { CLIENT, CompanyProvider } from "../fixtures/company-provider.ts";
import { deviceOf, IdentityGateway, PASSWORD, Person } from "../fixtures/identity-gateway.ts";
import { startMailServer } from "../fixtures/mail-server.ts";
import { operator } from "../fixtures/operator-command.ts";
import { SocialServices } from "../fixtures/social-services.ts";

const DIRECTORY = "72f988bf-0000-41af-91ab-2d7cd011db47";
const primary = (email: string, verified = true) => ({ email, primary: true, verified, visibility: "private" });
const secondary = (email: string, verified = true) => ({ email, primary: false, verified, visibility: null });
const me = async (person: Person) => (await apiOf(person.url, await person.token())("GET", "me")).body;

test("invited people join with GitHub, Google and Microsoft, and nobody else gets an account", async () => {
  const services = await SocialServices.start();
  const gateway = await IdentityGateway.start(services.env);
  const browser = () => new Person(gateway.url);
  const owner = await gateway.owner();
  expect((await browser().auth("services")).body).toEqual({ services: ["github", "google", "microsoft"] });
  const people = [
    ["github", "kim@acme.example", { id: 1, emails: [primary("kim@home.example"), secondary("Kim@acme.example")] }],
    ["google", "leo@acme.example", { sub: "2", email: "leo@acme.example", email_verified: true }],
    ["microsoft", "mia@acme.example", { tid: DIRECTORY, oid: "3", preferred_username: "mia@acme.example" }],
  ] as const;
  for (const [service, email, user] of people) {
    const person = browser();
    await person.auth("invitation", { token: await owner.invite(`not-${email}`) });
    expect(await services.signIn(person, service, user)).toBe(service === "microsoft" ? "UNVERIFIED" : "UNINVITED");
    expect((await person.auth("tenants", {})).status).toBe(401);
    await person.auth("invitation", { token: await owner.invite(email, "viewer") });
    expect(await services.signIn(person, service, user)).toBe("/");
    expect((await person.auth("accept", {})).status).toBe(200);
    const again = browser();
    expect(await services.signIn(again, service, { ...user, email: "ada@example.com", emails: [] })).toBe("/");
    expect(await me(again)).toMatchObject({ email, role: "viewer" });
    expect((await again.auth("services/linked")).body).toEqual({ services: [service], hasPassword: false });
    await expect.poll(async () => (await owner.audit()).at(-1)?.data.method).toBe(service);
    await deviceOf(gateway, again);
  }

  // An invitation for a claimed address takes it only by the person's choice.
  const [noa, atGitHub] = [browser(), { id: 4, emails: [primary("noa@acme.example")] }];
  const forAnybody = await apiOf(gateway.url, await owner.token())("POST", "invitations", { role: "viewer" });
  await browser().join(forAnybody.body.token, "noa@acme.example");
  const token = await owner.invite("noa@acme.example");
  for (const isNotMine of [false, true]) {
    await noa.auth("invitation", { token, isNotMine });
    expect(await services.signIn(noa, "github", atGitHub)).toBe(isNotMine ? "/" : "LINK_REQUIRED");
  }

  const [[, , kim], [, , leo]] = people;
  expect(await services.signIn(browser(), "github", { id: 9, emails: [primary("9+x@users.noreply.github.com")] })).toBe("NO_ADDRESS");
  expect(await services.signIn(browser(), "google", { ...leo, aud: "another-client" })).toBe("FAILED");
  // The owner has never confirmed her address.
  const ada = { sub: "9", email: "ada@example.com", email_verified: true, hd: "example.com" };
  expect(await services.signIn(browser(), "google", ada)).toBe("LINK_REQUIRED");
  expect(await services.signIn(owner, "google", leo, "services/link")).toBe("LINKED_ELSEWHERE");
  expect(await services.signIn(owner, "google", ada, "services/link")).toBe("/");
  const [linked, onlyLinked] = [browser(), browser()];
  await services.signIn(linked, "google", ada);
  expect(await me(linked)).toMatchObject({ role: "owner" });
  const begun = await linked.auth("services/link", { provider: "github", callbackURL: "/" });
  expect((await owner.auth("services/unlink", { provider: "google" })).status).toBe(200);
  // That has ended the session which was about to add a link.
  await linked.auth(services.authorize("github", begun.body.url, { id: 9, emails: [] }).replace(/^.*?\/auth\//, ""));
  expect((await owner.auth("services/linked")).body.services).toEqual([]);
  await services.signIn(onlyLinked, "google", leo);
  expect((await onlyLinked.auth("services/unlink", { provider: "google" })).body.code).toBe("LAST_LINK");
  gateway.ageSessions();
  for (const path of ["services/link", "services/unlink"]) {
    const answers = await Promise.all([owner, browser()].map((one) => one.auth(path, { provider: "google", callbackURL: "/" })));
    expect(answers.map(({ body }) => body.code)).toEqual(["STEP_UP_REQUIRED", "NOT_SIGNED_IN"]);
  }

  const person = browser();
  const begin = (body: object) => person.auth("sign-in/social", { provider: "github", callbackURL: "/", ...body });
  expect((await begin({ provider: "apple" })).status).toBe(404);
  expect((await begin({ callbackURL: "https://elsewhere.example/" })).status).toBe(403);
  expect((await begin({ errorCallbackURL: "https://elsewhere.example/" })).status).toBe(403);
  const returns: ((path: string) => Promise<{ headers: Headers }>)[] = [
    (path) => browser().auth(path),
    (path) => person.auth(path.replace("github", "google")),
    (path) => person.auth(path.replace("code=", "code=x")),
    (path) => person.auth(path.replace(/code=[^&]*/, "error=access_denied")),
  ];
  for (const back of returns) {
    const { headers } = await back(services.authorize("github", (await begin({})).body.url, kim).replace(/^.*?\/auth\//, ""));
    expect(headers.get("location")).toContain("/sign-in?error=");
    expect(headers.getSetCookie().join()).not.toContain("session_token");
  }
});

test("with open sign-up, only a current address confirms or opens an account, and codes and companies still apply", async () => {
  const [services, mail] = [await SocialServices.start(), await startMailServer()];
  mail.accept();
  const gateway = await IdentityGateway.start({
    ...services.env,
    SMTP_URL: mail.url,
    SIGN_UP: "open",
    SIGN_IN_PROVIDER_NETWORKS: "127.0.0.1",
  });
  const browser = () => new Person(gateway.url);
  const owner = await gateway.owner();
  const token = () =>
    /verify-email#([\w.-]+)/.exec(
      mail.messages
        .slice(-1)
        .join()
        .replace(/=\r?\n/g, ""),
    )?.[1];
  await expect.poll(token).toBeDefined();
  await owner.auth(`verify-email?token=${token()}`);

  const link = await apiOf(gateway.url, await owner.token())("POST", "invitations", { role: "viewer" });
  for (const email of ["ada@example.com", "new@example.com"]) {
    const claims = [
      ["github", { id: 1, emails: [primary(email, false)] }],
      ["google", { email, email_verified: false }],
      ["microsoft", { tid: DIRECTORY, oid: "1", email }],
    ] as const;
    for (const [service, user] of claims) {
      const person = browser();
      if (email.startsWith("ada")) await person.auth("invitation", { token: link.body.token });
      expect(await services.signIn(person, service, user), `${service} ${email}`).toBe("UNVERIFIED");
    }
  }

  // These were verified once, and may have changed hands.
  const atGitHub = { id: 5, emails: [primary("ada@home.example"), secondary("ada@example.com")] };
  expect(await services.signIn(browser(), "github", atGitHub)).toBe("LINK_REQUIRED");
  expect(await services.signIn(browser(), "google", { email: "ada@example.com", email_verified: true })).toBe("LINK_REQUIRED");
  const [newcomer, earlier] = [browser(), token()];
  expect(await services.signIn(newcomer, "github", { id: 6, emails: [primary("new@example.com")] })).toBe("/");
  expect((await newcomer.auth("tenants", {})).body.tenants).toEqual([]);
  await expect.poll(token).not.toBe(earlier);
  await newcomer.auth(`verify-email?token=${token()}`);
  expect(await me(newcomer)).toMatchObject({ role: "member" });

  // A link that somebody adds to an account in another's name ends when the owner of the address resets the password.
  const [squatter, eve] = [browser(), { id: 7, emails: [primary("bo@example.com")] }];
  await squatter.auth("sign-up/email", { name: "Bo", email: "bo@example.com", password: PASSWORD });
  await squatter.signIn("bo@example.com");
  expect(await services.signIn(squatter, "github", eve, "services/link")).toBe("/");
  await browser().auth("request-password-reset", { email: "bo@example.com" });
  const reset = () => /reset-password#([\w.-]+)/.exec(mail.messages.join().replace(/=\r?\n/g, ""))?.[1];
  await expect.poll(reset).toBeDefined();
  await browser().auth("reset-password", { token: reset(), newPassword: "seven quiet owls at noon" });
  expect(await services.signIn(browser(), "github", eve)).toBe("LINK_REQUIRED");

  const kim = { tid: DIRECTORY, oid: "2", email: "kim@example.com", xms_edov: true };
  const tabs = [browser(), browser(), browser()];
  expect(await Promise.all(tabs.map((tab) => services.signIn(tab, "microsoft", kim)))).toEqual(["/", "/", "/"]);
  const second = browser();
  expect(await services.signIn(second, "google", { sub: "2", email: kim.email, email_verified: true, hd: "example.com" })).toBe("/");
  const members = await Promise.all([...tabs, second].map(me));
  expect(members).toMatchObject(Array(4).fill({ userId: members[0].userId, email: kim.email, role: "member" }));
  expect(await services.signIn(browser(), "microsoft", { ...kim, oid: "3" })).toBe("ADDRESS_TAKEN");
  await operator(gateway, "unlink", kim.email);
  expect((await second.auth("tenants", {})).status).toBe(401);
  expect(await services.signIn(browser(), "microsoft", { ...kim, oid: "3" })).toBe("/");

  await operator(gateway, "domains", "confirm", "acme.example");
  const employee = { sub: "4", email: "leo@acme.example", name: "Leo" };
  const provider = await CompanyProvider.start(`${gateway.url}/auth/sso/callback/main.acme`, employee);
  await apiOf(gateway.url, await owner.token())("PUT", "sign-in-providers/acme", { ...CLIENT, issuer: provider.issuer, role: "member" });
  const leo = browser();
  await provider.signIn(leo, { providerId: "main.acme" });
  expect((await leo.auth("services/link", { provider: "github", callbackURL: "/" })).body.code).toBe("OWN_SIGN_IN_REQUIRED");
  expect(await services.signIn(browser(), "github", { id: 4, emails: [primary(employee.email)] })).toBe("COMPANY_ACCOUNT");

  expect(await services.signIn(owner, "github", atGitHub, "services/link")).toBe("/");
  const { totpURI, backupCodes } = (await owner.auth("two-factor/enable", { password: PASSWORD })).body;
  await owner.auth("two-factor/verify-totp", { code: new TOTP({ secret: new URL(totpURI).searchParams.get("secret") ?? "" }).generate() });
  const ada = browser();
  expect(await services.signIn(ada, "github", atGitHub)).toBe("/sign-in?step=code#%2F");
  expect((await ada.auth("tenants", {})).status).toBe(401);
  expect((await ada.auth("two-factor/verify-backup-code", { code: backupCodes[0] })).status).toBe(200);
  expect(await me(ada)).toMatchObject({ role: "owner" });
  await expect.poll(async () => (await ada.audit()).at(-1)?.data).toMatchObject({ method: "github", secondFactor: true });
  await ada.auth("sign-out", {});
  await ada.signIn("ada@example.com");
  await ada.auth("two-factor/verify-backup-code", { code: backupCodes[1] });
  await expect.poll(async () => (await ada.audit()).at(-1)?.data).toMatchObject({ method: "password", secondFactor: true });
});

test("each endpoint for signing in accepts its example, and answers as the spec says", async () => {
  const services = await SocialServices.start();
  const gateway = await IdentityGateway.start(services.env);
  const [owner, kim] = [await gateway.owner(), new Person(gateway.url)];
  // `reference.e2e.test.ts` sends the examples of hooks and answer links.
  // The tests of the pages call the endpoints of the library.
  const own = GATEWAY.customOperations?.filter(({ path, resource }) => !/^\/(?:hooks|answer)\//.test(path) && resource !== "AccountPages");
  const unsent = new Map(own?.map((one) => [one.name, one]));
  /** @param secrets replace those of the example */
  const send = async (name: string, secrets = {}) => {
    const { path, body, takesForm, responses } = unsent.get(name) ?? expect.fail(name);
    const fields = body === null ? undefined : { ...(PRINTED.get(refName(body.$ref ?? "")) as object), ...secrets };
    const answer = await (takesForm
      ? kim.auth(`..${path}`, String(new URLSearchParams(fields)), { "content-type": "application/x-www-form-urlencoded" })
      : kim.auth(`..${path}`, fields));
    expect(answer, name).toMatchObject({ status: responses[0]?.status });
    const $ref = responses[0]?.content["application/json"]?.$ref;
    if ($ref !== undefined) expect(answer.body, name).toSatisfy(modelValidator(refName($ref)));
    unsent.delete(name);
    return answer.body;
  };
  await send("openInvitation", { token: await owner.invite("kim@acme.example") });
  await services.signIn(kim, "github", { id: 1, emails: [primary("kim@acme.example")] });
  for (const name of ["accept", "sessions", "providers", "linkedProviders", "services", "linkedServices", "signInAtService", "linkService"])
    await send(name);
  for (const name of ["resource", "server"]) await send(name);
  const { client_id } = await send("register");
  const query = (PRINTED.get("Consent") as { query: string }).query.replace(/(?<=client_id=)[^&]+/, client_id);
  await send("describe", { query });
  const code = new URL((await send("allow", { query })).url).searchParams.get("code");
  const { refresh_token: token } = await send("token", { client_id, code });
  await send("revoke", { id: (await send("list")).applications[0].id });
  await send("revokeToken", { token });
  const { device_code, user_code } = await send("deviceCode");
  await kim.auth(`device?user_code=${user_code}`);
  await kim.auth("device/approve", { userCode: user_code });
  const { refresh_token: first } = await send("deviceToken", { device_code });
  await send("tenants", { refreshToken: first });
  const { refreshToken } = await send("accessToken", { refreshToken: first });
  await send("endSessions", { refreshToken });
  await services.signIn(kim, "github", { id: 1, emails: [] });
  await services.signIn(kim, "google", { sub: "2", email: "kim@acme.example", email_verified: true }, "services/link");
  await send("unlinkService");
  expect([...unsent.keys()]).toEqual([]);
});
