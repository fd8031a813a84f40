import { cp, mkdir, readFile, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import Database from "better-sqlite3";
import { TOTP } from "otpauth";
import { expect, onTestFinished, test } from "vitest";
import { testWith } from "../../../scripts/test/needs.ts";
import { useSample } from "../../../scripts/test/sample.ts";
import { limitFiles } from "../../test/fixtures/file-limit.ts";
import { PASSWORD, type Person } from "../../test/fixtures/identity-gateway.ts";
import { IdentityProcess } from "../../test/fixtures/identity-process.ts";

const KILLS = useSample().size(1, 10, "KILLS");

const account = (email: string) => ({ name: "Somebody", email, password: PASSWORD });

/** Creates an account. */
async function signUp(person: Person, email: string): Promise<Person> {
  expect((await person.auth("invitation", { token: "any" })).status).toBe(200);
  expect((await person.auth("sign-up/email", account(email))).status).toBe(200);
  return person;
}

async function signIn(person: Person, email: string, password = PASSWORD): Promise<Person> {
  expect((await person.signIn(email, password)).status).toBe(200);
  return person;
}

async function tokenStatus(person: Person): Promise<number> {
  return (await person.auth("access-token", { tenantId: "main" })).status;
}

test("a sign-up that waits for the gateway and fails holds nobody up, and undoes nothing of others", async () => {
  const [asked, answer] = [Promise.withResolvers<void>(), Promise.withResolvers<boolean>()];
  let questions = 0;
  const identity = await IdentityProcess.start({
    "may-join": async ({ email }) => {
      if (email !== "late@example.com" || ++questions === 1) return true;
      // The second question comes while the account is created.
      asked.resolve();
      return answer.promise;
    },
  });
  const [ada, laptop, late] = [await signUp(identity.person(), "ada@example.com"), identity.person(), identity.person()];
  await signIn(laptop, "ada@example.com");
  await late.auth("invitation", { token: "any" });
  const refused = late.auth("sign-up/email", account("late@example.com"));
  await asked.promise;
  expect((await ada.auth("sessions/end", { others: true })).body).toEqual({ ended: 1 });
  answer.resolve(false);
  expect((await refused).status).toBe(403);
  expect([await tokenStatus(laptop), await tokenStatus(ada)]).toEqual([401, 200]);
});

test("a busy gateway only delays a token, and the process closes no idle connection, on which a request may be on its way", async () => {
  const identity = await IdentityProcess.start({ membership: () => delay(3000, "member") });
  const ada = await signUp(identity.person(), "ada@example.com");
  const { status, headers } = await ada.auth("access-token", { tenantId: "main" });
  expect([status, headers.get("connection"), headers.get("keep-alive")]).toEqual([200, "keep-alive", null]);
});

testWith("prlimit")("without room on the disk people stay signed in, and nothing is reported as done that is not", async () => {
  const identity = await IdentityProcess.start();
  const ada = await signUp(identity.person(), "ada@example.com");
  const laptop = await signIn(identity.person(), "ada@example.com");
  limitFiles(identity.pid, 1);
  const changes: [Person, string, object][] = [
    [identity.person(), "sign-in/email", { email: "ada@example.com", password: PASSWORD }],
    [ada, "change-password", { currentPassword: PASSWORD, newPassword: "another good password", revokeOtherSessions: true }],
    [ada, "sessions/end", { others: true }],
    [laptop, "sign-out", {}],
  ];
  for (const [person, path, body] of changes) {
    expect(await person.auth(path, body), path).toMatchObject({ status: 500, body: { code: "INTERNAL" } });
  }
  expect([await tokenStatus(ada), await tokenStatus(laptop)]).toEqual([200, 200]);
  limitFiles(identity.pid, "unlimited");
  expect((await laptop.auth("sign-out", {})).status).toBe(200);
  expect([await tokenStatus(ada), await tokenStatus(laptop)]).toEqual([200, 401]);
  await signIn(identity.person(), "ada@example.com");
  expect(identity.ended).toHaveLength(1);
});

test("whenever the process is killed, people can join, and passwords and sessions are changed wholly or not at all", async () => {
  const identity = await IdentityProcess.start();
  let password = PASSWORD;
  await signUp(identity.person(), "ada@example.com");
  const began = performance.now();
  await signUp(identity.person(), "jonas@example.com");
  const duration = performance.now() - began;
  for (let kill = 0; kill < KILLS; kill++) {
    const [desk, laptop, phone, stranger] = Array.from({ length: 4 }, () => identity.person()) as [Person, Person, Person, Person];
    for (const person of [desk, laptop]) await signIn(person, "ada@example.com", password);
    await signIn(phone, "jonas@example.com");
    const email = `person${kill}@example.com`;
    const newPassword = `a new and good password ${kill}`;
    await stranger.auth("invitation", { token: "any" });
    const requests = [
      stranger.auth("sign-up/email", account(email)),
      phone.auth("sign-out", {}),
      desk.auth("change-password", { currentPassword: password, newPassword, revokeOtherSessions: true }),
    ].map((request) => request.catch(() => null));
    await delay(duration * Math.random());
    process.kill(identity.pid, "SIGKILL");
    const [, signedOut, changed] = await Promise.all(requests);
    await identity.restart();

    const again = identity.person();
    await again.auth("invitation", { token: "any" });
    if ((await again.auth("sign-up/email", account(email))).status !== 200) await signIn(again, email);

    const isChanged = (await identity.person().signIn("ada@example.com", newPassword)).status === 200;
    expect((await identity.person().signIn("ada@example.com", password)).status).toBe(isChanged ? 401 : 200);
    if (changed?.status === 200) expect(isChanged).toBe(true);
    if (isChanged) expect(await tokenStatus(laptop)).toBe(401);
    if (isChanged) password = newPassword;
    if (signedOut?.status === 200) expect(await tokenStatus(phone)).toBe(401);
  }
});

test("a backup is restored by the commands of the manual: accounts work again, and no session does", async () => {
  const manual = await readFile(new URL("../../../docs/operate/backup.md", import.meta.url), "utf8");
  const [end = ""] = [...manual.matchAll(/^sqlite3 \S+ "(.+)"$/gm)].map(([, sql = ""]) => sql);
  const identity = await IdentityProcess.start();
  const { folder } = identity;
  const backup = `${folder}-backup`;
  onTestFinished(() => rm(backup, { recursive: true, force: true }));
  const execute = (sql: string) => {
    const database = new Database(join(folder, "identity.db"));
    database.exec(sql);
    database.close();
  };
  const ada = await signUp(identity.person(), "ada@example.com");
  const lost = await signIn(identity.person(), "ada@example.com");
  await mkdir(backup);
  execute(`VACUUM INTO '${backup}/identity.db'`);
  await cp(join(folder, "secrets.json"), join(backup, "secrets.json"));
  expect((await ada.auth("sessions/end", { others: true })).body).toEqual({ ended: 1 });
  await identity.restart(async () => {
    await rm(folder, { recursive: true });
    await cp(backup, folder, { recursive: true });
    execute(end);
  });
  expect([await tokenStatus(lost), await tokenStatus(ada)]).toEqual([401, 401]);
  // The gateway rejects their tokens, too.
  expect(identity.ended).toHaveLength(2);
  expect(await tokenStatus(await signIn(identity.person(), "ada@example.com"))).toBe(200);
});

test("a new secret in front of the old ones replaces them: two-factor codes still work, and everybody signs in again", async () => {
  const identity = await IdentityProcess.start();
  const ada = await signUp(identity.person(), "ada@example.com");
  const { body: enrolment } = await ada.auth("two-factor/enable", { password: PASSWORD });
  const secret = new URL(enrolment.totpURI).searchParams.get("secret") ?? "";
  const code = (steps: number) => new TOTP({ secret }).generate({ timestamp: Date.now() + steps * 30_000 });
  expect((await ada.auth("two-factor/verify-totp", { code: code(0) })).status).toBe(200);
  await identity.restart(async () => {
    const path = join(identity.folder, "secrets.json");
    const secrets = JSON.parse(await readFile(path, "utf8")) as object[];
    await writeFile(path, JSON.stringify([{ version: 2, value: "y".repeat(43) }, ...secrets]));
  });
  expect(await tokenStatus(ada)).toBe(401);
  expect((await ada.signIn("ada@example.com")).body).toMatchObject({ twoFactorRedirect: true });
  expect((await ada.auth("two-factor/verify-totp", { code: code(1) })).status).toBe(200);
  expect(await tokenStatus(ada)).toBe(200);
});
