import { expect, test } from "vitest";
import { temporaryFolder } from "../../test/fixtures/temporary-folder.ts";
import { NoSandbox } from "../process/no-sandbox.ts";
import { runDeleteCommand } from "./delete-command.ts";

const SCRIPT = 'case "$*" in "delete known") ;; "delete gone") echo "No such session" >&2; exit 1 ;; *) exit 3 ;; esac';

test("the command replaces the entry's subcommand, and fails unless the session is gone", async () => {
  const context = { sandbox: new NoSandbox(), workspace: await temporaryFolder(), signal: new AbortController().signal, environment: {} };
  const remove = (id: string) =>
    runDeleteCommand(
      { runtime: "acp", command: "/bin/sh", args: ["-c", SCRIPT, "agent", "acp", "--port=0"] },
      { replaces: "acp", args: ["delete"], notFoundMessage: "No such session" },
      id,
      context,
    );
  await remove("known");
  await remove("gone");
  await expect(remove("locked")).rejects.toThrow("exited with code 3");
});
