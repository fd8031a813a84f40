import { once } from "node:events";
import { mkdir, readdir, rm, utimes } from "node:fs/promises";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { json } from "node:stream/consumers";
import { expect, onTestFinished, test, vi } from "vitest";
import { readHomeFile, writeHomeFile } from "./home-files.ts";
import { refreshSignIn } from "./refresh-sign-in.ts";
import { SignInCopies } from "./sign-in-copies.ts";
import { folderWith } from "./testing/folder-with.ts";
import { dueRequest, TOKEN_GRANTS, withGrantedTokens } from "./token-grants.ts";

const [CLAUDE, CODEX, OPENCODE] = [".claude/.credentials.json", ".codex/auth.json", ".local/share/opencode/auth.json"];
const GRANTED = { access_token: "new", refresh_token: "second", id_token: "id", expires_in: 7200 };
const claude = (expiresAt: number, accessToken = "old") => ({ claudeAiOauth: { accessToken, refreshToken: "first", expiresAt } });
const codex = (exp: number) => ({ tokens: { access_token: `a.${btoa(JSON.stringify({ exp }))}.c`, refresh_token: "first" } });

/** Creates a shared sign-in, and its provider. */
async function signedIn(path: string, content: object, answer: (folder: string) => unknown = () => GRANTED) {
  const folder = await folderWith({ original: JSON.stringify(content) });
  const requests: unknown[] = [];
  const server = createServer(async (request, response) => {
    requests.push(await json(request));
    response.end(JSON.stringify(await answer(folder)));
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => server.close().closeAllConnections());
  const file = { path, source: { folder, path: "original" }, tokenUrl: `http://127.0.0.1:${(server.address() as AddressInfo).port}` };
  return { file, folder, requests, read: async () => JSON.parse((await readHomeFile(folder, "original")) ?? "null") };
}

test.each([
  [CLAUDE, claude(1), { claudeAiOauth: { accessToken: "new", refreshToken: "second" } }],
  [CODEX, codex(1), { tokens: { access_token: "new", refresh_token: "second", id_token: "id" } }],
  [CODEX, { tokens: { refresh_token: "first" }, last_refresh: "2020-01-01T00:00:00Z" }, { tokens: { refresh_token: "second" } }],
  [OPENCODE, { openai: { refresh: "first", expires: 0 }, other: 1 }, { openai: { access: "new", refresh: "second" }, other: 1 }],
])("sessions spend the refresh token in %s once", async (path, before, after) => {
  const { file, folder, requests, read } = await signedIn(path, before);
  expect(await Promise.all([file, file].map((same) => refreshSignIn(same).then(read)))).toMatchObject([after, after]);
  await refreshSignIn(file);
  expect(requests).toEqual([{ grant_type: "refresh_token", refresh_token: "first", client_id: expect.any(String) }]);
  expect(await readdir(folder)).toEqual(["original"]);
});

test.each([codex(2 ** 40), { OPENAI_API_KEY: "key", tokens: null }])("%j is not refreshed", async (content) => {
  const { file, requests } = await signedIn(CODEX, content);
  await refreshSignIn(file);
  expect(requests).toEqual([]);
});

test("a rejected refresh changes nothing, and the lock of a killed process does not prevent the next", async () => {
  const answers = [{ error: "invalid_grant" }, { access_token: "new" }];
  const { file, folder, read } = await signedIn(CLAUDE, claude(1), () => answers.shift());
  await expect(refreshSignIn(file)).rejects.toThrow("sign the agent in again");
  expect(await read()).toEqual(claude(1));
  await mkdir(join(folder, "original.refreshing"));
  await utimes(join(folder, "original.refreshing"), 1, 1);
  await refreshSignIn(file);
  expect(await read()).toEqual(claude(expect.any(Number), "new"));
});

test("a refresh does not undo a sign-out", async () => {
  const { file, read } = await signedIn(CLAUDE, claude(1), (folder) => rm(join(folder, "original")).then(() => GRANTED));
  await refreshSignIn(file);
  expect(await read()).toBeNull();
});

test("a running session receives new access tokens, but neither has the refresh token nor changes the original", async () => {
  vi.useFakeTimers({ toFake: ["setTimeout", "Date"] });
  const [{ file, read }, home] = await Promise.all([signedIn(CLAUDE, claude(Date.now() + 16.5 * 60_000)), folderWith()]);
  const copies = new SignInCopies(home, [file], () => undefined);
  onTestFinished(() => copies.close());
  const copyAfterMinute = async () => {
    vi.advanceTimersByTime(60_000);
    await copies.settled;
    return JSON.parse((await readHomeFile(home, CLAUDE)) ?? "").claudeAiOauth;
  };
  await copies.open();
  await writeHomeFile(home, CLAUDE, JSON.stringify(claude(0, "")));
  expect(await copyAfterMinute()).toMatchObject({ accessToken: "old", refreshToken: "kept-by-the-gateway" });
  expect(await copyAfterMinute()).toMatchObject({ accessToken: "new", refreshToken: "kept-by-the-gateway" });
  await writeHomeFile(home, CLAUDE, JSON.stringify(claude(1, "of another account")));
  await copies.close();
  expect((await read()).claudeAiOauth).toMatchObject({ accessToken: "new", refreshToken: "second" });
});

test.each([
  [CLAUDE, { expires_in: 7200 }, 7_200_000],
  [OPENCODE, {}, 3_600_000],
  [CODEX, { access_token: codex(7200).tokens.access_token }, 7_200_000],
  [CODEX, {}, 8 * 86_400_000],
])("in %s, the tokens of the response %j last %i ms, and are due 15 minutes before", (path, response, lifetime) => {
  const grant = TOKEN_GRANTS.get(path) ?? expect.unreachable();
  const text = withGrantedTokens(grant, "{}", { access_token: "new", refresh_token: "second", ...response }, 0);
  expect([-1, 0].map((offset) => dueRequest(grant, text, lifetime - 900_000 + offset) !== null)).toEqual([false, true]);
});
