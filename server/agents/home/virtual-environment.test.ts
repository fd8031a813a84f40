import { realpath } from "node:fs/promises";
import { expect, test } from "vitest";
import { writeHomeFile } from "./home-files.ts";
import { folderWith } from "./testing/folder-with.ts";
import { withVirtualEnvironment } from "./virtual-environment.ts";

test("a workspace's environment is active before it exists, but not if it comes from elsewhere", async () => {
  const [root, env] = [await realpath(await folderWith()), { PATH: "/bin" }];
  const activated = () => withVirtualEnvironment(env, root, { activatesPython: true });
  expect(await withVirtualEnvironment(env, root, {})).toEqual(env);
  expect(await activated()).toEqual({ PATH: `${root}/.venv/bin:${root}/venv/bin:/bin` });
  await writeHomeFile(root, ".venv/bin/activate", "VIRTUAL_ENV=/other/.venv");
  expect(await activated()).toEqual({ PATH: `${root}/venv/bin:/bin` });
  await writeHomeFile(root, ".venv/bin/activate", `VIRTUAL_ENV=${root}/.venv`);
  expect(await activated()).toEqual({ PATH: `${root}/.venv/bin:/bin`, VIRTUAL_ENV: `${root}/.venv` });
});
