import { expect, onTestFinished, test, vi } from "vitest";
import { readTaskSource, type SourceValues } from "./repository-options.ts";

const FOLLOWS = "The task starts from origin/main, which is 2 commits ahead of your folder.\n";
const DIVERGED = "The task starts from your main, which has its own commits and lacks 2 commits of origin/main.\n";

test.each<[string, boolean, SourceValues, object, boolean, string]>([
  ["a terminal", true, {}, {}, true, FOLLOWS],
  ["a current folder", true, {}, { behind: 0 }, true, ""],
  ["own commits", true, {}, { ahead: 1 }, true, DIVERGED],
  ["an unreachable remote", true, {}, { behind: 0, message: "No route." }, true, "origin/main may have newer commits. No route.\n"],
  ["a script", false, {}, {}, false, ""],
  ["a named branch", true, { source: "shop@main" }, {}, false, ""],
  ["uncommitted files", true, { uncommitted: true }, {}, false, ""],
])("the start of a task with %s", async (_name, isTerminal, values, state, prefers, printed) => {
  for (const stream of [process.stdin, process.stdout]) {
    const { isTTY } = stream;
    onTestFinished(() => void Object.assign(stream, { isTTY }));
    stream.isTTY = isTerminal;
  }
  const write = vi.spyOn(process.stderr, "write").mockReturnValue(true);
  const upstream = { remote: "origin", branch: "main", ahead: 0, behind: 2, ...state };
  const repositories = { list: () => [{ id: "a", name: "shop" }], upstream: async () => ({ body: { upstream } }) };
  const { source } = await readTaskSource({ repositories } as never, { source: "shop", ...values });
  expect([source?.preferUpstream ?? false, write.mock.calls.join("")]).toEqual([prefers, printed]);
});
