import { afterEach, expect, test, vi } from "vitest";
import { auth, signedInUser } from "./auth-client.ts";

vi.mock("../page/root.ts", () => ({ ROOT: new URL("http://gateway.example/") }));

afterEach(() => void vi.unstubAllGlobals());

test.each([
  [400, '{"message":"Invalid token"}', "Invalid token"],
  [502, "<html>", "That did not work."],
  [200, "<html>", "The gateway has not confirmed this."],
  [200, "", "The gateway has not confirmed this."],
])("a change of an account fails after the response %i %j", async (status, body, message) => {
  vi.stubGlobal("fetch", async () => new Response(body, { status }));
  await expect(auth("sign-out", {})).rejects.toThrow(message);
});

test("the response null means that nobody is signed in", async () => {
  vi.stubGlobal("fetch", async () => new Response("null"));
  expect(await signedInUser()).toBeNull();
});
