import { join } from "node:path";
import { expect, test } from "vitest";
import { stub } from "../../core/request/testing/access-checks.ts";
import { createRepository, git } from "../../test/fixtures/git-repository.ts";
import { Git } from "../git/git.ts";
import { markGenerated } from "./generated-files.ts";

test("generated files are marked by their names, and by attributes in any folder, also with a BOM and CRLF", async () => {
  const folder = await createRepository({
    ".gitattributes": "\ufeff*.out linguist-generated\r\n*.svg -diff\r\n*.png binary\r\n",
    "own/.gitattributes": "*.out -linguist-generated\n*.lock linguist-generated=false\n",
  });
  await git(folder, "config", "core.bare", "true");
  const generated = ["x.out", "x.svg", "yarn.lock", "own/x.svg"];
  const paths = [...generated, "x.png", "own/x.out", "own/yarn.lock"];
  const files = await markGenerated(
    Git.outside(join(folder, ".git")),
    "HEAD",
    stub(paths.map((path) => ({ path, binary: path === "x.png" }))),
  );
  expect(files.flatMap(({ path, generated }) => (generated ? path : []))).toEqual(generated);
});
