import { expect } from "vitest";
import { testWith } from "../../../scripts/test/needs.ts";
import { type RealGitea, startGitea } from "../hosts/gitea/testing/real-gitea.ts";
import { startHosted } from "./testing/test-hosted-landings.ts";
import { TEST_COMMAND } from "./testing/test-landings.ts";

const GITEA = process.env["GITEA"] ?? "";
const REPOSITORY = "/repos/acme/website";

const pass = ({ call }: RealGitea, commit: string, repository = REPOSITORY) =>
  call("POST", `${repository}/statuses/${commit}`, { context: "test", state: "success" });

testWith("GITEA")("a real Gitea gets repaired work on a moved base, also if it permits only fast-forwards", async () => {
  const gitea = await startGitea(GITEA);
  const { land, push } = await startHosted(gitea, { testCommand: TEST_COMMAND });
  const one = await land({}, { repair: "echo fixed > fix.txt" });
  await gitea.reportFailure(await one.head());
  await one.until(/^held: unread/);
  await one.approve();
  await one.until(/No check has started/);
  await pass(gitea, await one.head());
  const landed = await one.lands(await push({ "theirs.txt": "" }));
  expect(landed).toMatchObject({ repairs: 1, files: expect.stringMatching(/fix.txt.*invoice.*theirs/s) });

  await gitea.call("PATCH", REPOSITORY, {
    ...{ has_pull_requests: true, allow_fast_forward_only_merge: true, default_merge_style: "fast-forward-only" },
    ...{ allow_merge_commits: false, allow_squash_merge: false, allow_rebase: false, allow_rebase_explicit: false },
  });
  const two = await land({}, { script: "echo two > two.txt" });
  await pass(gitea, await two.head());
  await push({ "more.txt": "" });
  await two.until(/No check has started/);
  const head = await two.head();
  await pass(gitea, head);
  expect((await two.until(/^landed$/)).commit).toBe(head);
});

testWith("GITEA")("if a real Gitea hides a commenter's access, an approval continues without the comment", async () => {
  const gitea = await startGitea(GITEA);
  const [token, grace] = [await gitea.addCollaborator("agent"), await gitea.addCollaborator("grace")];
  await gitea.call("POST", "/orgs", { username: "company" });
  await gitea.call("POST", `${REPOSITORY}/transfer`, { new_owner: "company" });
  const moved = (url: string) => url.replace("/acme/", "/company/");
  const { land } = await startHosted({ ...gitea, token, location: moved(gitea.location), pushUrl: moved(gitea.pushUrl) });
  const landing = await land();
  await gitea.call("POST", `${moved(REPOSITORY)}/issues/1/comments`, { body: "Rename it." }, grace);
  await pass(gitea, await landing.head(), moved(REPOSITORY));
  await landing.until(/^held: blocked: .*grace.*without their comments/);
  await landing.approve();
  expect((await landing.lands()).repairs).toBe(0);
});
