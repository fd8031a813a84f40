import { expect, test } from "vitest";
import type { Session } from "../../../generated/gateway/types.ts";
import { commitFiles, createRepository } from "../../test/fixtures/git-repository.ts";
import { sh, startReview } from "../deliveries/testing/test-review.ts";

test("a fork and a rewind have the commit that a submodule was checked out at, also if it is not staged", async () => {
  const [folder, lib] = await Promise.all([createRepository(), createRepository({ v: "1\n", old: "" })]);
  await sh(folder, `git -c protocol.file.allow=always submodule -q add ${lib} lib; git commit -qm Library`);
  const newer = await commitFiles(lib, { v: "2\n" });
  const { turn, call, work, client, gateway } = await startReview(folder);
  async function fork() {
    const { id } = await call<Session>("POST", "/fork", {});
    const { session } = await client.next("session_updated", ({ session }) => session.id === id && session.source?.state === "ready");
    return [await sh(gateway.workspaceOf(id), "cat lib/v; git status -s"), session.source?.message];
  }

  await turn(`git -C lib fetch -q origin ${newer}; git -C lib checkout -q ${newer}`);
  expect(await fork()).toEqual(["2\n M lib", undefined]);
  await turn("cd lib; echo 3 > v; git mv old new; git commit -qam Unpublished");
  expect(await fork()).toEqual(["1", expect.stringContaining("The submodule lib is at its recorded commit instead of")]);

  await call("POST", "/rewind", { turnId: client.heard.findLast((event) => event.type === "turn_started")?.turnId });
  expect(await work("cd lib; git rev-parse HEAD; git status -s; cat v; ls")).toBe(`${newer}\n2\nold\nv`);
});
