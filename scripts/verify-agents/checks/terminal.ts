import assert from "node:assert/strict";
import { writeFile } from "node:fs/promises";
import { setTimeout as sleep } from "node:timers/promises";
import { fileURLToPath } from "node:url";
import { shellQuoted } from "../../../packages/strings/shell-words.ts";
import { NoSandbox } from "../../../server/agents/process/no-sandbox.ts";
import { PtyProcess } from "../../../server/agents/sandbox/runner/pty-process.ts";
import { withoutEscapes } from "../../../server/core/util/text.ts";
import { API_KEY } from "../model/model-api.ts";
import type { Rig } from "../rig/rig.ts";
import { type ScriptedSession, wasSent } from "../rig/scripted-session.ts";
import type { Checks } from "./check.ts";
import { marksOf, staged } from "./trust.ts";
import { AGENT_FILES, mark, SCRIPT } from "./trust-files.ts";

const CLI = fileURLToPath(new URL("../../../clients/cli/diminuendo.js", import.meta.url));
/** Agents take faster keys for pasted text. */
const KEY_PAUSE_MS = 700;
const SCREEN_MS = 25_000;

export const TERMINAL_CHECKS: Checks = {
  "continues in its own terminal, and comes back": staged(async (rig, { location, commit, other }) => {
    // A private home needs no first start, but the user's own does.
    const used = { hasCompletedOnboarding: true, customApiKeyResponses: { approved: [API_KEY.slice(-20)] } };
    if (!rig.isSandboxed) await writeFile(`${rig.home}/.claude.json`, JSON.stringify(used));
    await commit({ ...AGENT_FILES[rig.agent].programs(other.url), [SCRIPT]: mark("script") });
    const { id: repositoryId } = (await rig.rest.repositories.create({ body: { kind: "folder", location, isTrusted: false } })).body;
    const session = await rig.createSessionOn({ repositoryId });
    await session.run([{ say: "PAPAYA" }]);
    await talkInTerminal(session, rig, "MANGO");
    const next = await session.run();
    assert(wasSent(next, "MANGO"), "The next turn lacks what was said in the terminal.");
    // The agent has no conversation of its own after a rewind.
    await rig.client.rewindSession({ sessionId: session.id, turnId: next.end.turnId });
    await talkInTerminal(session, rig, "LYCHEE", true);
    assert.deepEqual({ marks: await marksOf(session), requests: other.requests }, { marks: ["user"], requests: 0 });
  }),
};

/** Runs `sessions continue`, and one turn in it. Asserts that the session has the answer afterwards. */
async function talkInTerminal(session: ScriptedSession, rig: Rig, answer: string, isRewound = false): Promise<void> {
  let screen = "";
  const answers: string[] = [];
  session.joined.on("turn_complete", ({ finalText }) => void answers.push(finalText));
  const terminal = await PtyProcess.start({
    sandbox: new NoSandbox(),
    isolation: undefined,
    cwd: rig.home,
    env: { HOME: rig.home },
    columns: 80,
    rows: 40,
    warn: console.warn,
    command: [process.execPath, CLI, "sessions", "continue", session.id, "--url", rig.gateway.url].map(shellQuoted).join(" "),
    async onUpdate({ data, snapshot }) {
      // biome-ignore lint/suspicious/noControlCharactersInRegex: A snapshot has moves of the cursor in place of spaces.
      if (snapshot) screen = withoutEscapes(data.replace(/\x1b\[\d*C/g, " "));
    },
  });
  const enter = async (text: string) => {
    for (const keys of [text, "\r"]) await sleep(KEY_PAUSE_MS).then(() => terminal.write(keys));
  };
  const until = async (wanted: RegExp) => {
    for (const deadline = Date.now() + SCREEN_MS; !wanted.test(screen); await sleep(KEY_PAUSE_MS)) {
      assert(Date.now() < deadline, `The terminal does not show ${wanted}: ${screen}`);
      assert(!screen.includes(API_KEY), "The terminal shows the key.");
      if (/trust this folder/i.test(screen)) {
        assert(!isRewound || rig.agent !== "claude", "The agent asks for trust again.");
        await enter(/❯ *(\d\. )?No/.test(screen) ? "\x1b[B" : "");
      }
      terminal.requestSnapshot();
    }
  };
  try {
    await until(/← for agents/);
    assert.equal(screen.includes("has the earlier conversation as text"), isRewound, screen);
    await assert.rejects(session.begin([]), /open in a terminal/);
    await enter(`Continue ${rig.model.script([{ say: answer }])}`);
    await until(new RegExp(answer));
    assert(wasSent({ requests: rig.model.requests.slice(-1) }, "PAPAYA"), "The terminal lacks the conversation.");
    await enter("/exit");
    await until(/Back in the session/);
    assert.deepEqual(answers, [answer]);
  } finally {
    await terminal.end();
  }
}
