import { expect, test } from "vitest";
import { git } from "../../../../test/fixtures/git-repository.ts";
import { MockHost } from "../testing/mock-hosts.ts";
import { GitlabHost } from "./gitlab-host.ts";
import { HostApi } from "./host-api.ts";

test("a description runs no quick action, a rejection has its reason, and a failed pipeline counts without a failed job", async () => {
  const mock = await MockHost.start("gitlab");
  await git(mock.pushUrl, "branch", "work");
  const api = new HostApi({ service: "GitLab", authorization: `Bearer ${mock.token}`, networks: ["127.0.0.1"] });
  const host = await GitlabHost.find(api, new URL(mock.location).origin, "acme/website");
  const fields = { title: "Review", body: "/approve\r\n/usr/bin/env\n/clo\rse now", base: "main", draft: true };
  await expect(host.create("work", { ...fields, title: "x".repeat(250) })).rejects.toThrow("title is too long (maximum is 255 characters)");
  const { number, commit, body } = await host.create("work", fields);
  expect(body).toBe(" /approve\n/usr/bin/env\n /close now");

  mock.jobStatus = "success";
  await mock.reportFailure(commit ?? "");
  expect(await host.checks({ number, commit: commit ?? "" })).toMatchObject([
    { name: "test", state: "passed" },
    { name: "pipeline", state: "failed" },
  ]);
});
