import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test, vi } from "vitest";
import type { SourceReference } from "../../../generated/gateway/types.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import { GitError } from "../../sessions/git/git.ts";
import { createRepository } from "../../test/fixtures/git-repository.ts";
import { sh } from "../deliveries/testing/test-review.ts";
import type { Remote } from "../remotes/remote.ts";
import { findSource, isGitReference } from "./source-finder.ts";
import { remoteOf, SOURCE } from "./testing/clone-records.ts";

function finderOf(remote: Remote) {
  const defaultBranch = vi.fn(async (): Promise<string | null> => "trunk");
  const access = { url: remote.location, environment: { GIT_ALLOW_PROTOCOL: "file" } };
  const forGateway = vi.fn((_remote: Remote, work: (given: object) => Promise<unknown>) => work(access));
  const ofRepository = vi.fn(async () => remote);
  const options = { remotes: { ofRepository }, mirrors: { defaultBranch }, gitAccess: { forGateway } } as never;
  const find = (given: Partial<SourceReference> = {}) => findSource(options, "acme", { repositoryId: "site", ...given }, "work");
  /** Returns the ref that is found, or the code and the message of the error. */
  const refOf = (given: Partial<SourceReference> = {}) =>
    find(given).then(
      ({ ref }) => ref,
      ({ code, message }: GatewayError) => `${code} ${message}`,
    );
  return { find, refOf, defaultBranch, forGateway, ofRepository };
}

test("a session on a folder begins with the branch that is checked out, else with the default one", async () => {
  const folder = await createRepository();
  const { find, refOf, defaultBranch, ofRepository } = finderOf(remoteOf(folder));
  expect(await find()).toEqual({ ...SOURCE, state: "cloning" });
  expect(await find({ ref: "main", includeUncommitted: true })).toEqual({ ...SOURCE, state: "cloning", includeUncommitted: true });
  await sh(folder, "git rev-parse HEAD > commit; mv commit .git/HEAD");
  expect([await refOf(), await refOf({ ref: "main" })]).toEqual(["trunk", "main"]);
  defaultBranch.mockResolvedValue(null);
  expect(await refOf()).toMatch(/^INVALID_MESSAGE No branch is checked out/);
  await writeFile(join(folder, ".git/HEAD"), "ref: refs/heads/-x\n");
  expect(await refOf()).toMatch(/^INVALID_MESSAGE The name of the default branch/);
  ofRepository.mockRejectedValue(new GatewayError("FORBIDDEN", "Not permitted."));
  expect(await refOf()).toBe("FORBIDDEN Not permitted.");
  expect([250, 251].map((length) => isGitReference("a".repeat(length)))).toEqual([true, false]);
});

test("a remote branch or a pull request must be at a remote of the user's own folder, or at the server", async () => {
  const folder = await createRepository();
  await sh(
    folder,
    `git clone -q --bare . ../up; git -C ../up branch topic; git -C ../up update-ref refs/merge-requests/7/head HEAD
    git remote add origin ../gone; git remote add upstream work:acme/shop; git config url.../up.insteadOf work:acme/shop`,
  );
  const { find, refOf } = finderOf(remoteOf(folder, { isOwn: true }));
  expect(await find({ ref: "upstream/topic" })).toMatchObject({ remote: "upstream", ref: "topic" });
  for (const pullRequest of [7, "https://git.example/Acme/shop/-/merge_requests/7/diffs"]) {
    expect(await find({ pullRequest })).toMatchObject({ remote: "upstream", pullRequest: 7, ref: "HEAD" });
  }
  const codes = (given: Partial<SourceReference>[], ask = refOf) => Promise.all(given.map(async (one) => (await ask(one)).split(" ")[0]));
  expect(await codes([{ ref: "topic" }, { pullRequest: 8 }, { pullRequest: 7, ref: "gone" }])).toEqual(Array(3).fill("NOT_FOUND"));
  const invalid = [{ pullRequest: "https://git.example/other/shop/pull/7" }, { pullRequest: 7, includeUncommitted: true }];
  expect(await codes(invalid)).toEqual(Array(2).fill("INVALID_MESSAGE"));
  const ofTenant = finderOf(remoteOf(folder)).refOf;
  expect(await codes([{ ref: "upstream/topic" }, { pullRequest: 7 }], ofTenant)).toEqual(["NOT_FOUND", "INVALID_MESSAGE"]);
  const ofServer = finderOf(remoteOf(join(folder, "../up"), { kind: "git" })).refOf;
  expect(await codes([{ pullRequest: 7, ref: "topic" }, { pullRequest: 8 }], ofServer)).toEqual(["topic", "NOT_FOUND"]);
});

test("a ref of a server is found in the mirror or by its full name, and is accepted if the server does not answer", async () => {
  const server = await createRepository();
  await sh(server, "git tag v1; git branch x/refs/heads/part; cp -R .git ../mirror; mv ../mirror/refs/tags/v1 ../mirror/refs/tags/old");
  const { refOf, forGateway } = finderOf(remoteOf(server, { kind: "git", mirror: join(server, "../mirror") }));
  expect(await Promise.all([refOf(), ...["old", "v1", "part"].map((ref) => refOf({ ref }))])).toEqual([
    "main",
    "old",
    "v1",
    "NOT_FOUND Site has no branch or tag part.",
  ]);
  forGateway.mockRejectedValue(new GitError("No answer."));
  expect([await refOf(), await refOf({ ref: "new" })]).toEqual(["HEAD", "new"]);
  forGateway.mockRejectedValue(new GatewayError("INVALID_STATE", "No credential."));
  expect(await refOf()).toBe("INVALID_STATE No credential.");
});
