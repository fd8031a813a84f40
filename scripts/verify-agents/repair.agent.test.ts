import { expect, onTestFinished, vi } from "vitest";
import type { Landing, PermissionRequested } from "../../clients/typescript/src/index.ts";
import { sh } from "../../server/repositories/deliveries/testing/test-review.ts";
import { temporaryFolder } from "../../server/test/fixtures/temporary-folder.ts";
import type { Step } from "./model/scripted-model.ts";
import type { AgentName } from "./rig/agents.ts";
import { Rig } from "./rig/rig.ts";
import { wasSent } from "./rig/scripted-session.ts";
import { testIsolated } from "./rig/test-isolated.ts";

const TEST_COMMAND = "sh check.sh";
const FILES = "echo Notes > notes.txt; echo '! grep -q = notes.txt && echo checked-$((1 + 1))' > check.sh";
const PATIENT = { timeout: 60_000, interval: 200 };

/** Lands work with a conflict under the default permissions. */
async function repairConflict(agent: AgentName, modeId: string): Promise<void> {
  const rig = await Rig.start({ agent, folder: await temporaryFolder(), isSandboxed: true, recordsMessages: false });
  const { rest, model, client, gateway } = rig;
  onTestFinished(async () => {
    client.close();
    await gateway.end("SIGTERM");
    model.close();
  });
  const source = await rig.createRepository(FILES, TEST_COMMAND);
  const { location } = (await rest.repositories.read(source)).body;
  const session = await rig.createSessionOn(source);
  const [sessionId, notes] = [session.id, session.path("notes.txt")];
  await client.setMode({ sessionId, modeId });
  const run = (command: string): Step => ({ run: command, leavesSandbox: true });
  await session.run([
    ...[run("echo Ours >> notes.txt"), { say: "Written." }],
    ...[run("git status --short && git --no-pager diff | head -n 40"), run("git log --oneline -3"), { read: notes }],
    { write: notes, text: "Notes\nOurs\n=\n" },
    { edit: notes, from: "=", to: "Theirs" },
    run(`${TEST_COMMAND} 2>&1 | tail -n 5`),
    ...[{ write: session.path(".git/note"), text: "true\n" }, { say: "Resolved." }],
  ]);
  await sh(location, "echo Theirs >> notes.txt; git -c user.name=Test -c user.email=test@example.com commit -qam Theirs");

  const requests: PermissionRequested[] = [];
  session.decide = (request) => new Promise(() => requests.push(request));
  const landingId = (await rest.landings.create({ sessionId, body: { commitMessage: "Ours" } })).body.id;
  const landing = async () => (await rest.landings.read({ sessionId, landingId })).body;
  const until = (isReached: (landing: Landing) => boolean) =>
    vi.waitUntil(() => landing().then((now) => (now.state === "held" || isReached(now)) && now), PATIENT);
  const waiting = await until(({ message }) => message === "The agent waits for an answer in its session.");
  expect(waiting.state, waiting.message).toBe("repairing");
  // Only the edit in `.git` waits for a person.
  const { requestId = "", locations, options = [] } = requests.at(-1) ?? {};
  expect(locations).toMatchObject([{ path: ".git/note" }]);
  expect(requests.slice(0, -1).map(({ kind }) => kind)).toEqual(expect.arrayContaining(["edit", "execute"]));
  expect(["checked-2", "UU notes.txt", "Run the test command"].filter((text) => !wasSent(model, text))).toEqual([]);
  await session.joined.answer(requestId, { optionId: options.find(({ kind }) => kind === "allow_once")?.optionId ?? "" });
  const ended = await until(({ state }) => state === "landed");
  expect(ended, ended.message).toMatchObject({ state: "landed", repairs: 1 });
  expect(await sh(location, "cat notes.txt; ls -A")).toBe("Notes\nOurs\nTheirs\n.git\ncheck.sh\nnotes.txt");
}

testIsolated(["bwrap"], "Claude Code repairs a conflict, and waits only to write in .git", () => repairConflict("claude", "default"));
testIsolated(["bwrap"], "Codex repairs a conflict, and waits only to write in .git", () => repairConflict("codex", "read-only"));
