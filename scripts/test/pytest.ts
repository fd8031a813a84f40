import { execFile } from "node:child_process";
import { basename, join } from "node:path";
import { promisify } from "node:util";
import { expect, test } from "vitest";
import { ROOT } from "../build/bundles.ts";

/** Declares a test that runs a file of the Python SDK's tests, in the environment that `PYTHON_ENVIRONMENT` names or in `.venv`. */
export function testWithPytest(file: string): void {
  const environment = process.env["PYTHON_ENVIRONMENT"] ?? join(ROOT, "clients/python/.venv");
  test(`pytest ${basename(file)}`, async () => {
    const { stdout } = await promisify(execFile)(join(environment, "bin/pytest"), ["-q", "-rs", file], { cwd: ROOT }).catch(
      (error: Error & { stdout?: string }) => expect.fail(`${error.message}\n${error.stdout ?? ""}`),
    );
    expect(stdout).not.toContain("SKIPPED");
  });
}
