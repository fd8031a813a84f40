import { mkdir, mkdtemp, rm } from "node:fs/promises";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test, vi } from "vitest";
import { ScriptedHttpGateway } from "../../testing/scripted-http-gateway.ts";
import { logout } from "../commands/access/login.ts";
import { type Login, LoginFile, renew } from "./logins.ts";

const OLD: Login = { tenantId: "main", refreshToken: "first", accessToken: "old", expiresAt: 0 };

test("of two processes that renew a login at once, the one that gets the next refresh token stores it", async () => {
  const folder = await mkdtemp(join(tmpdir(), "logins-"));
  onTestFinished(() => rm(folder, { recursive: true }));
  const file = new LoginFile({ XDG_CONFIG_HOME: folder });
  const expiresAt = Date.now() + 600_000;
  let requests = 0;
  const server = createServer((_request, response) => {
    requests += 1;
    // It is still starting.
    if (requests === 1) return response.writeHead(503, { "retry-after": "1" }).end();
    // The other process is faster.
    file.set(url, { ...OLD, refreshToken: "second", accessToken: "of the other", expiresAt });
    return response.end(JSON.stringify({ accessToken: "new", expiresIn: 600 }));
  });
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  onTestFinished(() => void server.close());
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  file.set(url, OLD);
  expect(await file.accessToken(url)).toBe("new");
  expect(file.get(url)).toMatchObject({ refreshToken: "second", accessToken: "of the other" });
  expect([await file.accessToken(url), requests]).toEqual(["of the other", 2]);
});

test("a refresh token is not sent on to another origin", async () => {
  const [gateway, other] = [await ScriptedHttpGateway.start(), await ScriptedHttpGateway.start()];
  const failed = expect(renew(gateway.url, OLD)).rejects.toThrow(`a redirect to ${other.url}/auth/access-token`);
  (await gateway.next()).answer(307, undefined, { location: `${other.url}/auth/access-token` });
  await failed;
  expect(other.unread).toEqual([]);
});

test("logout keeps the login unless the gateway has ended its session", async () => {
  const folder = await mkdtemp(join(tmpdir(), "logins-"));
  onTestFinished(() => rm(folder, { recursive: true }));
  vi.stubEnv("XDG_CONFIG_HOME", folder);
  onTestFinished(() => void vi.unstubAllEnvs());
  const gateway = await ScriptedHttpGateway.start();
  const file = new LoginFile(process.env);
  file.set(gateway.url, OLD);
  for (const status of [502, 302, 200]) {
    const failed = expect(logout(gateway.url)).rejects.toThrow();
    (await gateway.next()).answer(status, undefined);
    await failed;
  }
  expect(file.get(gateway.url)).toEqual(OLD);
});

test("logout fails if the file of logins cannot be written", async () => {
  const folder = await mkdtemp(join(tmpdir(), "logins-"));
  onTestFinished(() => rm(folder, { recursive: true }));
  vi.stubEnv("XDG_CONFIG_HOME", folder);
  const gateway = await ScriptedHttpGateway.start();
  new LoginFile(process.env).set(gateway.url, OLD);
  // A folder takes the name of the temporary file.
  await mkdir(join(folder, "diminuendo", `logins.json.${process.pid}`));
  const failed = expect(logout(gateway.url)).rejects.toThrow("EISDIR");
  (await gateway.next()).answer(200, { ended: 1 });
  await failed;
});
