import { expect, test } from "vitest";
import { createRepository, git } from "../../test/fixtures/git-repository.ts";
import { startRuns } from "./testing/test-runs.ts";

test("a run finds none of the changes of the one before, and unchanged files are not copied again", async () => {
  const location = await createRepository({ "code.js": "code", kept: "kept" });
  const { base, run } = await startRuns({ location });
  const setupCommand = "for d in a b c d e; do mkdir -p deps/$d; echo $d > deps/$d/file; done; ln -s a deps/link; chmod +x deps/e/file";
  const shell = async (command: string) => {
    const result = await run(base, base, { setupCommand, command: `set -e; ${command}` });
    expect(result).toMatchObject({ status: "passed" });
    return result.output;
  };
  const state = "find . -printf '%p %M %l\\n' | sort; cat code.js deps/*/file; stat -c %Y deps/*/file";
  const [before, stamp] = [await shell(state), await shell("stat -c %z kept")];
  for (const change of [
    "cp -p deps/a/file old; echo x > deps/a/file; touch -r old deps/a/file; mkdir -p .git/hooks; touch .git/hooks/pre-commit",
    "mv deps/b x; mv deps/c deps/b; mv x deps/c; rm -r deps/e code.js; mkdir code.js; chmod 711 deps/a",
    `rm -r deps/d deps/link; ln -s ${location} deps/d; ln -s b deps/link`,
  ]) {
    await shell(change);
    expect(await shell(state)).toBe(before);
  }
  expect([await shell("stat -c %z kept"), await git(location, "status", "--short")]).toEqual([stamp, ""]);

  // Only a new copy removes a name that is not UTF-8.
  await shell("touch deps/$(printf '\\377'); echo x > code.js");
  expect(await shell(state)).toBe(before);
});
