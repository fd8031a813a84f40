import { once } from "node:events";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { expect, onTestFinished } from "vitest";
import { temporaryFolder } from "../../../server/test/fixtures/temporary-folder.ts";
import { ROOT } from "../../build/bundles.ts";
import { type Need, testWith } from "../../test/needs.ts";
import { isIsolated, spawnIsolated } from "./isolation.ts";

/** PostgreSQL does not run as root. */
const AS_USER = ["unshare", "--map-user=nobody", "--map-group=1000"];
const VITEST = [process.execPath, join(ROOT, "node_modules/vitest/vitest.mjs"), "run"];

/**
 * Declares a test that runs in a second Vitest, with a scratch home and its own loopback as the only network. So it can use fixed
 * ports, and all its processes end with it. Of the variables, it gets `PATH` and those among its needs.
 */
export function testIsolated(needs: readonly Need[], name: string, run: () => Promise<void>, { showsOutput = false } = {}): void {
  testWith("user namespaces", ...needs)(name, async ({ task }) => {
    if (process.env["ISOLATED_TEST"] === name) {
      expect(isIsolated()).toBe(true);
      return run();
    }
    const folder = await temporaryFolder();
    const passed = [...needs, "NODE_COMPILE_CACHE"].flatMap((need) => (need in process.env ? [[need, process.env[need]]] : []));
    const env = { ...Object.fromEntries(passed), ISOLATED_TEST: name, HOME: folder, TMPDIR: folder, NO_COLOR: "1" };
    const pattern = `^${name.replace(/\W/g, ".")}$`;
    const child = spawnIsolated(["sh", "-c", 'exec "$@" 2>&1', "sh", ...AS_USER, ...VITEST, task.file.filepath, "-t", pattern], env);
    const closed = once(child, "close");
    onTestFinished(async () => void (child.kill("SIGKILL") && (await closed)));
    if (showsOutput) child.stdout.on("data", (chunk) => process.stdout.write(chunk));
    const output = await text(child.stdout);
    expect((await closed)[0], output).toBe(0);
    expect(output).toMatch(/Tests +1 passed/);
  });
}
