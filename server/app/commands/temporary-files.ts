import { spawn } from "node:child_process";
import { mkdtempSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

/** Gives this command a private `TMPDIR`, which is removed when its process ends, also by SIGKILL. */
export function confineTemporaryFiles(): void {
  const folder = mkdtempSync(join(tmpdir(), "diminuendo-command-"));
  process.env["TMPDIR"] = folder;
  // Its input ends with this process. It is detached, so that Ctrl-C does not reach it.
  spawn("/bin/sh", ["-c", 'read -r _; /bin/rm -rf "$0"', folder], { detached: true, env: {}, stdio: ["pipe", "ignore", "ignore"] })
    .on("error", () => undefined)
    .unref();
}
