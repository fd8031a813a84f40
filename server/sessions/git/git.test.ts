import { tmpdir } from "node:os";
import { text } from "node:stream/consumers";
import { expect, test } from "vitest";
import { type Command, ProcessGroup } from "../../agents/process/process-group.ts";
import { Git } from "./git.ts";

test("a reader that begins after git has exited gets all output", async () => {
  let ended: Promise<unknown> | undefined;
  const start = async (command: Command) => {
    const git = await ProcessGroup.start(command);
    ended = git.ended;
    return git;
  };
  let read = "";
  await new Git({ start }, tmpdir()).read(["version"], {}, async (output) => {
    await ended;
    read = await text(output);
  });
  expect(read).toMatch(/^git version/);
});
