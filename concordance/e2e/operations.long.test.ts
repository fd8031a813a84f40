import { rm } from "node:fs/promises";
import { expect, test } from "vitest";
import { blocksOf, rowsOf, Walk } from "../testing/page-walk.ts";

const PAGE = "concordance/operations.md";
const STATUS = "npm run concordance -- status";

test("every remedy on the page works as written", async () => {
  const walk = await Walk.begin();
  const [three = "", ask = ""] = blocksOf("concordance/README.md", "Three nodes");
  await walk.nodes(three);
  await walk.shell(ask.split("\n")[0] ?? "");
  await walk.voters("n1", "n2", "n3");
  await walk.shell(`npm run concordance -- set a k '"kept"'`);

  await walk.stop("n3", "SIGKILL");
  await rm(walk.folder("n3"), { recursive: true });
  const [remove = "", add = ""] = blocksOf(PAGE, "Dead node or lost folder");
  await expect(walk.nodes(add)).rejects.toThrow("Remove it first");
  expect(rowsOf(await walk.shell(remove))).toHaveLength(2);
  await walk.nodes(add);
  await walk.voters("n4");

  const [correct = "", mistyped = ""] = blocksOf(PAGE, "Wrong address");
  await walk.nodes(correct.replace("--listen", "--advertise 127.0.0.1:4111 --listen"));
  expect(await walk.shell(STATUS)).toMatch(/^! {2}n5 .*unreachable .*joining/m);
  await walk.nodes(correct);
  await walk.voters("n5");
  expect(await walk.shell(mistyped)).toMatch(/Members: n1, n2, n4$/m);
  await walk.stop("n5", "SIGTERM");

  for (const node of ["n1", "n2", "n4"]) await walk.stop(node, "SIGTERM");
  const [moved = "", addresses = ""] = blocksOf(PAGE, "Moved cluster");
  await walk.nodes(moved);
  await walk.shell(addresses.split("\n")[0] ?? "");
  await walk.voters("n1", "n2", "n4");
  expect(rowsOf(await walk.shell(addresses)).map((row) => /:\d+/.exec(row)?.[0])).toEqual(
    [4201, 4202, 4203].map((port) => /:\d+/.exec(walk.here(`127.0.0.1:${port}`))?.[0]),
  );

  await walk.shell("npm run concordance -- remove n4");
  const [again = ""] = blocksOf(PAGE, "Removed node");
  await walk.shell(again);
  await walk.voters("n4");
  expect(await walk.shell("npm run concordance -- get a k")).toContain('"kept"');
});
