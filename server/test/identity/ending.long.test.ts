import { execFileSync } from "node:child_process";
import { join } from "node:path";
import Database from "better-sqlite3";
import { expect, test } from "vitest";
import { testWith } from "../../../scripts/test/needs.ts";
import { RawClient } from "../../transports/acp/testing/raw-client.ts";
import { type Answer, deviceOf, type IdentityGateway, PASSWORD, Person, shareIdentityGateway } from "../fixtures/identity-gateway.ts";
import { SseClient } from "../fixtures/sse-client.ts";
import { TestClient } from "../fixtures/test-client.ts";

// Nobody listens there. The tests read the links from the database.
const shared = shareIdentityGateway({ SMTP_URL: "smtp://127.0.0.1:1" });
const EMAIL = "ada@example.com";

async function signedIn({ url }: IdentityGateway, password = PASSWORD): Promise<Person> {
  const person = new Person(url);
  expect((await person.signIn(EMAIL, password)).status).toBe(200);
  return person;
}

/** Opens a socket, an event stream and an editor. */
async function openAll({ url }: IdentityGateway, token: string) {
  const authorization = `Bearer ${token}`;
  const [socket, stream, editor] = await Promise.all([
    TestClient.connect(url, token),
    SseClient.open(`${url}/api/v1/activity`, { authorization }),
    RawClient.initialized(url, { token }),
  ]);
  expect(stream.status).toBe(200);
  /** Expects that the gateway has closed all of them before it reads anything more. */
  const expectClosed = async (way: string) => {
    expect(await socket.isAnswering(), way).toBe(false);
    await expect(editor.call("session/list"), way).rejects.toThrow("closed");
    expect((await fetch(`${url}/api/v1/sessions`, { headers: { authorization } })).status, way).toBe(401);
    expect(stream.response.closed, way).toBe(true);
  };
  return { closed: Promise.all([socket.closed, stream.ended, editor.closed]), expectClosed };
}

function database({ process }: IdentityGateway): Database.Database {
  return new Database(join(process.dataDir, "identity/identity.db"));
}

/** Returns the token of the last link to reset a password. */
function resetToken(gateway: IdentityGateway): string {
  const opened = database(gateway);
  const sql = "SELECT identifier FROM verification WHERE identifier LIKE 'reset-password:%' ORDER BY createdAt DESC";
  const identifier = opened.prepare(sql).pluck().get() as string;
  opened.close();
  return identifier.replace("reset-password:", "");
}

test("each way to end a session closes its socket, event stream and editor before it is answered", async () => {
  const gateway = await shared();
  const phone = await gateway.owner();
  const ways: Record<string, (laptop: Person, id: string) => Promise<Answer>> = {
    "signing out": (laptop) => laptop.auth("sign-out", {}),
    "ending it from another device": (_laptop, id) => phone.auth("sessions/end", { id }),
    "ending all others": () => phone.auth("sessions/end", { others: true }),
    // Without being asked to end the others.
    "changing the password": () => phone.auth("change-password", { currentPassword: PASSWORD, newPassword: PASSWORD }),
    "resetting the password": async () => {
      await phone.auth("request-password-reset", { email: EMAIL });
      return phone.auth("reset-password", { token: resetToken(gateway), newPassword: PASSWORD });
    },
  };
  for (const [way, end] of Object.entries(ways)) {
    const laptop = await signedIn(gateway);
    const token = await laptop.token();
    const { sid } = JSON.parse(Buffer.from(token.split(".")[1] ?? "", "base64url").toString());
    const { expectClosed } = await openAll(gateway, token);
    expect(await end(laptop, sid), way).toMatchObject({ status: 200 });
    await expectClosed(way);
    expect((await laptop.auth("access-token", { tenantId: "main" })).status, way).toBe(401);
  }
});

test("so do a logout on the command line, and a refresh token that somebody else has used before", async () => {
  const gateway = await shared();
  const [ada, device] = [await signedIn(gateway), new Person(gateway.url)];
  const ways = [
    ["sessions/end", {}, 200],
    ["access-token", { tenantId: "main" }, 401],
  ] as const;
  for (const [path, body, status] of ways) {
    const first = await deviceOf(gateway, ada);
    const { accessToken, refreshToken } = (await device.auth("access-token", { tenantId: "main", refreshToken: first })).body;
    const { expectClosed } = await openAll(gateway, accessToken);
    const opened = database(gateway);
    opened.exec("UPDATE refresh_token SET replaced_at = replaced_at - 30000");
    opened.close();
    expect((await device.auth(path, { ...body, refreshToken: status === 200 ? refreshToken : first })).status, path).toBe(status);
    await expectClosed(path);
  }
});

testWith("ps")("a session that ended while one of the processes was down stays ended, and what it had open is closed", async () => {
  const gateway = await shared();
  const { process: running } = gateway;
  const end = (person: Person) => {
    const opened = database(gateway);
    const token = decodeURIComponent(person.cookies.get("diminuendo.session_token") ?? "").split(".")[0];
    expect(opened.prepare("DELETE FROM session WHERE token = ?").run(token).changes).toBe(1);
    opened.close();
  };
  const status = async (token: string) =>
    (await fetch(`${gateway.url}/api/v1/sessions`, { headers: { authorization: `Bearer ${token}` } })).status;

  const [laptop, tablet] = [await signedIn(gateway), await signedIn(gateway)];
  const tokens = [await laptop.token(), await tablet.token()] as const;
  const { closed } = await openAll(gateway, tokens[0]);
  // Nobody has told the gateway when the process dies.
  end(laptop);
  process.kill(identityPid(running.pid), "SIGKILL");
  await closed;
  expect(await status(tokens[0])).toBe(401);

  await running.kill();
  end(tablet);
  await running.restart();
  await gateway.ready();
  expect(await Promise.all(tokens.map(status))).toEqual([401, 401]);
});

/** Returns the process ID of a gateway's identity process. */
function identityPid(gatewayPid: number): number {
  const processes = execFileSync("ps", ["-axww", "-o", "pid=,ppid=,args="], { encoding: "utf8" }).split("\n");
  const found = processes.find((line) => line.trim().split(/\s+/)[1] === String(gatewayPid) && line.includes("identity/provider/main"));
  return Number(found?.trim().split(/\s+/)[0]);
}
