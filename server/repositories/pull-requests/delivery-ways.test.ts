import { expect, test } from "vitest";
import { stub } from "../../core/request/testing/access-checks.ts";
import { createRepository, git } from "../../test/fixtures/git-repository.ts";
import { DeliveryWaysOperations } from "./delivery-ways.ts";

test("the ways of a folder follow its remote, which only development mode uses", async () => {
  const location = await createRepository();
  const address = "https://git.example.com/acme/shop";
  const read = async (devMode: boolean, fields: object = {}) => {
    const remotes = stub({ ofSession: async () => ({ kind: "folder", location, ...fields }) });
    const operations = new DeliveryWaysOperations({
      store: { read: async () => null },
      remotes,
      hosts: { ofRemote: async () => null },
      devMode,
    });
    const call = { membership: {}, session: { record: { inPlaceFolder: null, source: { kind: "folder", ref: "main" } } } };
    return (await operations.read(stub({}), stub(call))).body;
  };
  const local = ["merge", "branch", "apply"];
  expect(await read(true)).toEqual({ ways: local, landingWays: ["folder"] });
  for (const [url, expected] of [
    ["../backup.git", { ways: [...local, "push"], landingWays: ["folder", "remote"] }],
    ["https://ada@bitbucket.org/acme/shop.git", { ways: ["push", ...local], landingWays: ["folder", "remote"] }],
    [`${address}.git`, { ways: ["pull_request", "push", ...local], landingWays: ["pull_request", "folder", "remote"], ownLogin: address }],
  ] as const) {
    await git(location, "config", "remote.origin.url", url);
    expect(await read(true)).toEqual(expected);
  }
  expect(await read(true, { ownLogin: { remote: address } })).not.toHaveProperty("ownLogin");
  expect(await read(false)).toEqual({ ways: local, landingWays: ["folder"] });
  expect(await read(false, { kind: "git" })).toEqual({ ways: ["push"], landingWays: ["remote"] });
});
