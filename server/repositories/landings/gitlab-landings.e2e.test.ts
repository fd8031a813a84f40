import { expect, test } from "vitest";
import { git } from "../../test/fixtures/git-repository.ts";
import { MockHost } from "../pull-requests/testing/mock-hosts.ts";
import { startHosted } from "./testing/test-hosted-landings.ts";

const PASSED = { project: 7, status: "success", jobs: [{ id: 6, name: "test", status: "success" }] };

test("a folder lands at its remote at GitLab, after a flaky job and without the comment of a reporter", async () => {
  const host = await MockHost.start();
  const { api, clone, first, land, push } = await startHosted(host);
  const base = await push({ "theirs.txt": "" });
  await git(clone, "reset", "--hard", first);
  await git(clone, "update-ref", "refs/remotes/origin/main", first);
  await git(clone, "remote", "set-url", "origin", host.location);
  await git(clone, "config", "credential.helper", `!printf 'username=ada\\npassword=${host.token}\\n' #`);
  const { id: repositoryId } = await api.post("/repositories", { kind: "folder", location: clone });
  const landing = await land({}, { repositoryId });
  host.gitlab.members = { grace: 20 };
  await host.comment(1, "notes.txt", "Delete it.");
  await host.reportFailure(await landing.head());
  await landing.until(/not ended: test/);
  host.gitlab.pipelines[1] = PASSED;
  const { steps } = await landing.lands(base);
  expect(steps.map(({ kind }) => kind)).toEqual(["approved", "pushed", "rerun", "flaky", "passed", "ended"]);
  expect(await git(clone, "rev-parse", "main")).toBe(first);
});

test("work on a merge train has landed only once the train has merged it", async () => {
  const host = await MockHost.start();
  Object.assign(host.gitlab, { hasTrains: true, pipelines: { 1: PASSED } });
  const landing = await (await startHosted(host)).land();
  // This gives the commit the first pipeline.
  await host.reportFailure(await landing.head());
  await landing.staysAt(/^merging: .*merge queue/);
  await host.completeTrain(1);
  await landing.until(/^landed$/);
  expect(await git(host.pushUrl, "ls-tree", "-r", "main")).toContain("invoice");
  expect(host.answered.filter((line) => /^POST .*merge_trains|^PUT .*merge /.test(line))).toHaveLength(1);
});
