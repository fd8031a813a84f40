import { expect, test } from "vitest";
import { stub } from "../../../core/request/testing/access-checks.ts";
import type { AskGithub } from "./github-client.ts";
import { mutate } from "./github-graphql.ts";

function resolveWith(graphql: () => Promise<unknown>) {
  const ask: AskGithub = async (request) => (await request(stub({ graphql }))).data;
  return mutate(ask, "resolveReviewThread", { threadId: "thread" });
}

test.each([
  ["FORBIDDEN", "INTEGRATION_REFUSED"],
  ["INSUFFICIENT_SCOPES", "INTEGRATION_REFUSED"],
  ["UNPROCESSABLE", "INVALID_MESSAGE"],
])("a mutation with the error %s fails with %s and GitHub's reason", async (type, code) => {
  const failure = Object.assign(new Error("Request failed"), { errors: [{ type, message: "Not for this thread" }] });
  await expect(resolveWith(() => Promise.reject(failure))).rejects.toMatchObject({ code, message: expect.stringContaining("this thread") });
});

test("a mutation succeeds only with a result", async () => {
  await expect(resolveWith(async () => ({ resolveReviewThread: {} }))).resolves.toBeUndefined();
  await expect(resolveWith(async () => ({ resolveReviewThread: null }))).rejects.toMatchObject({ code: "INTEGRATION_UNAVAILABLE" });
});
