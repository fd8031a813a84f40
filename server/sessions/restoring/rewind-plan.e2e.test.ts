import { execFileSync } from "node:child_process";
import { mkdir, readdir, readFile, stat, truncate } from "node:fs/promises";
import { expect, test } from "vitest";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import { Layout } from "../../core/storage/data-folder/layout.ts";
import { Work } from "../../files/workspace/testing/work.ts";
import { GatewayProcess } from "../../test/fixtures/gateway-process.ts";
import { useGateway } from "../../test/fixtures/shared-gateway.ts";
import { temporaryFolder } from "../../test/fixtures/temporary-folder.ts";
import { TestClient } from "../../test/fixtures/test-client.ts";
import { rewind, run } from "./testing/rewinds.ts";

/** Returns the type, mode and content of everything in a workspace. */
function stateOf(workspace: string): string[] {
  const script = `find . -type l -exec sh -c 'echo "$1 -> $(readlink "$1")"' - {} \\; -o -type f -exec cksum {} \\; -perm -100 -print`;
  return execFileSync("sh", ["-c", script], { cwd: workspace, encoding: "utf8" }).split("\n").sort();
}

test.each([false, true])("modes and links are rewound and forked (after a restart: %s)", async (restarts) => {
  let work = await Work.begin();
  const create = (at: string) =>
    `mkdir -p ${at}/dir; cd ${at}; echo x | tee plain script gone file dir/x; chmod +x script gone; printf plain > same; ` +
    "ln -s plain changed; ln -s nowhere deleted; ln -s dir folder";
  await mkdir(work.at(""), { recursive: true });
  execFileSync("sh", ["-ec", create("placed")], { cwd: work.at("") });
  await run(work, create("made"));
  const before = stateOf(work.at(""));
  if (restarts) work = await work.restart();
  const change =
    "chmod +x plain; chmod -x script; rm -r gone changed deleted file dir folder same; ln -s .. changed; ln -s plain created; " +
    "ln -s script file; ln -s .. dir; ln -s plain same; mkdir folder; echo y > folder/y";
  const turn = await run(work, `(cd placed; ${change}); cd made; ${change}`);
  expect(turn.changes).toContain("made/plain modified");
  if (restarts) work = await work.restart();
  const response = await work.gateway.request("POST", `/api/v1/sessions/${work.sessionId}/fork`, { body: {} });
  const { id } = (await response.json()) as { id: string };
  expect(stateOf(new Layout(work.gateway.dataDir).workspace(id))).toEqual(stateOf(work.at("")));
  expect(await rewind(work, turn)).toEqual([]);
  expect(stateOf(work.at(""))).toEqual(before);
  expect((await run(work, "true")).changes).toEqual([]);
});

test("a single version is restored with its mode, in the place of a link, and not in that of other files", async () => {
  const work = await Work.begin(useGateway);
  const restore = (path: string, iteration: number, reply: "ack" | "error" = "ack") =>
    work.client.request({ type: "restore_file", sessionId: work.sessionId, path, iteration }, reply);
  await run(work, "mkdir dir other; echo x | tee script dir/x; echo kept > other/x; chmod +x script; ln -s nowhere link");
  const before = stateOf(work.at(""));
  await run(work, "rm -r script dir link; ln -s other/x script; ln -s other dir; echo file > link");
  for (const path of ["script", "dir/x", "link"]) await restore(path, 1);
  expect(stateOf(work.at(""))).toEqual(before);
  expect(await restore("dir", 1, "error")).toMatchObject({ code: "CONFLICT" });
  expect((await run(work, "true")).changes).toEqual([]);
});

test("what a turn has changed before a crash, without a version, is reported as left", async () => {
  const dataDir = await temporaryFolder();
  const gateway = await GatewayProcess.start({ dataDir, env: { LOG_LEVEL: "error" } });
  const before = await TestClient.connect(gateway.url);
  const sessionId = await before.createSession("coding-agent");
  await before.join(sessionId);
  const cwd = new Layout(dataDir).workspace(sessionId);
  await mkdir(cwd, { recursive: true });
  execFileSync("sh", ["-ec", "echo one | tee changed deleted same"], { cwd });
  const { turnId = "" } = await before.request({ type: "run_turn", sessionId, text: "go" }, "ack");
  await before.next("permission_requested");
  execFileSync("sh", ["-ec", "echo two | tee changed created; rm deleted"], { cwd });
  await gateway.kill();
  await gateway.restart();
  const client = await TestClient.connect(gateway.url);
  await client.join(sessionId);
  expect(await rewind({ client, sessionId }, { turnId })).toEqual(["changed", "created", "deleted"]);
  expect((await readdir(cwd)).sort()).toEqual(["changed", "created", "same"]);
});

test("a file that is too large for a version is moved back, and what remains of it is not deleted", async () => {
  const work = await Work.begin(useGateway);
  const size = LIMITS.iterationBytes + 1;
  await work.write("small", "small");
  await work.write("large", "start");
  await truncate(work.at("large"), size);
  expect(await rewind(work, await run(work, "mkdir deep; mv large deep/moved; echo new > large"))).toEqual([]);
  expect((await readdir(work.at(""))).sort()).toEqual(["large", "small"]);
  expect(await rewind(work, await run(work, "mv large small"))).toEqual([]);
  expect([(await stat(work.at("large"))).size, await readFile(work.at("small"), "utf8")]).toEqual([size, "small"]);

  const turn = await run(work, `mv large shrunk; echo rest > shrunk; dd of=packed bs=1 count=0 seek=${size} 2>/dev/null; echo new > new`);
  expect(await rewind(work, turn)).toEqual(["large", "packed", "shrunk"]);
  expect((await readdir(work.at(""))).sort()).toEqual(["packed", "shrunk", "small"]);
});
