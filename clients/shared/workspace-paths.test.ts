import { expect, test } from "vitest";
import { relativeCommand, relativePaths } from "./workspace-paths.ts";

const sessionId = "11111111-1111-4111-8111-111111111111";
const ROOT = `/home/zoë/.local/share/diminuendo/sessions/${sessionId}/workspace`;

test.each([
  ["cd ROOT && node ROOT/src/a.js 'ROOT/b c.js'", "node src/a.js 'b c.js'"],
  ["ls ROOT; ls ROOT/", "ls .; ls ."],
  ["cd ROOT/app && cat ROOT/a", "cd app && cat ROOT/a"],
  ["cd /tmp && rm -r ROOT/src", "cd /tmp && rm -r ROOT/src"],
  ["cd; rm -r ROOT/src", "cd; rm -r ROOT/src"],
  ["ln -s ROOT/a /bin/a", "ln -s ROOT/a /bin/a"],
  ["cat > a <<E\nROOT/b\nE", "cat > a <<E\nROOT/b\nE"],
  ["rm -r ROOT/../other ROOT/a/../../b ROOT2/a ROOT/-rf", "rm -r ROOT/../other ROOT/a/../../b ROOT2/a ROOT/-rf"],
])("the command %s reads %s", (command, shown) => {
  expect(relativeCommand(command.replaceAll("ROOT", ROOT), { sessionId })).toBe(shown.replaceAll("ROOT", ROOT));
});

test("the folder of another session is the workspace only if the session is not named", () => {
  expect(relativePaths(`at file://${ROOT}/a.js:3`, {})).toBe("at a.js:3");
  expect(relativePaths(`${ROOT}/a.js`, { sessionId: sessionId.replaceAll("1", "2") })).toBe(`${ROOT}/a.js`);
});

test("the user's own folder is recognized as a whole", () => {
  expect(relativePaths("/my shop (1)/a /b/my shop (1)/a", { cwd: "/my shop (1)/" })).toBe("a /b/my shop (1)/a");
  expect(relativePaths("C:\\shop\\src\\a.js", { cwd: "C:\\shop" })).toBe("src\\a.js");
});
