import { execFile } from "node:child_process";
import { basename, join } from "node:path";
import { promisify } from "node:util";
import { expect, test, vi } from "vitest";
import { ROOT } from "../build/bundles.ts";

/* Makes tests of programs that check something by themselves, so that all checks share one queue. */

/** Runs a program in the root of the repository, and returns its output. Fails with the output unless it exits with 0. */
export async function expectSuccess(program: string, ...args: string[]): Promise<string> {
  const { stdout } = await promisify(execFile)(program, args, { cwd: ROOT }).catch((error: Error & { stdout?: string }) =>
    expect.fail(`${error.stdout ?? ""}\n${error.message}`),
  );
  return stdout;
}

/** Declares a test that runs a file of the Python SDK's tests, in the environment that `PYTHON_ENVIRONMENT` names or in `.venv`. */
export function testWithPytest(file: string): void {
  const environment = process.env["PYTHON_ENVIRONMENT"] ?? join(ROOT, "clients/python/.venv");
  test(`pytest ${basename(file)}`, async () => {
    // Without its cache of compiled modules, each start of Python takes seconds.
    vi.stubEnv("PYTHONDONTWRITEBYTECODE", undefined);
    expect(await expectSuccess(join(environment, "bin/pytest"), "-q", "-rs", file)).not.toContain("SKIPPED");
  });
}
