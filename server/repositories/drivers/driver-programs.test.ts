import { realpath } from "node:fs/promises";
import { homedir } from "node:os";
import { join } from "node:path";
import { expect, test } from "vitest";
import { temporaryFolder } from "../../test/fixtures/temporary-folder.ts";
import { sh } from "../deliveries/testing/test-review.ts";
import { programPaths, withUserHome } from "./driver-programs.ts";

const clean = (value: string) => ({ key: "filter.a.clean", value, file: "" });

test("a sandbox gets the environment of a filter's program, but neither other files that it names nor the whole folder", async () => {
  const folder = await realpath(await temporaryFolder());
  await sh(folder, "mkdir -p 'my env/bin'; touch package.json key strip.sh 'my env/pyvenv.cfg' 'my env/bin/tool'; chmod +x */bin/tool");
  const paths = await programPaths([clean(`"${folder}/my env/bin/tool" --key ${folder}/key | sh ${folder}/strip.sh`)], folder);
  expect(paths).toEqual(expect.arrayContaining([join(folder, "my env"), join(folder, "strip.sh")]));
  expect(paths.filter((path) => [folder, join(folder, "key")].includes(path))).toEqual([]);
});

test("a command keeps the user's home in a sandbox", () => {
  expect(withUserHome(clean("~/bin/a $HOME/b c~/d")).value).toBe(`${homedir()}/bin/a ${homedir()}/b c~/d`);
});
