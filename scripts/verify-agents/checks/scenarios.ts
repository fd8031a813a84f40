import assert from "node:assert/strict";
import { readFile, writeFile } from "node:fs/promises";
import { setTimeout as sleep } from "node:timers/promises";
import { AGENTS } from "../rig/agents.ts";
import { SECOND_AGENT } from "../rig/rig.ts";
import { completionOf, wasSent } from "../rig/scripted-session.ts";
import type { Checks } from "./check.ts";
import { chargeOf } from "./history.ts";
import { beginHeldCommand, HELD, HELD_OUTPUT, REACTION_MS, releaseCommand } from "./interruptions.ts";
import { describeSettings, modelOption } from "./settings.ts";
import { SPREADSHEET } from "./turns.ts";

const TEST_COMMAND = 'for file in tests/*.sh; do sh -x "$file" || exit 1; done';

/** The scenario that CI runs for each agent. */
export const SHORT_SCENARIO: Checks = {
  async "edits a file, runs a command with permission, and continues in a second turn"(session, { agent }) {
    const path = session.path("notes.txt");
    await writeFile(path, "one\ntwo\n");
    const askedBeforeRunning = new Set<string>();
    session.joined.on("permission_requested", (request) => {
      if (!session.has("copy.txt")) askedBeforeRunning.add(JSON.stringify(request));
    });

    const first = await session.run(
      [
        { read: path },
        { edit: path, from: "two", to: "forty-two" },
        { run: "cp notes.txt copy.txt && tr a-z A-Z < copy.txt", leavesSandbox: true },
        { say: "Edited and copied." },
      ],
      { text: "Remember MANGO" },
    );
    assert.equal(await readFile(path, "utf8"), "one\nforty-two\n");
    assert.equal(await readFile(session.path("copy.txt"), "utf8"), "one\nforty-two\n");
    assert(
      // pi has no permission requests.
      agent === "pi" || askedBeforeRunning.values().some((request) => request.includes("cp notes.txt")),
      "The command ran without a permission request.",
    );
    assert(wasSent(first, "FORTY-TWO"), "The model did not receive the output of the command.");
    const changed = first.events.flatMap((event) => (event.type === "file_changed" ? event.path : []));
    assert.deepEqual(new Set(changed), new Set(["notes.txt", "copy.txt"]));
    assert.match(first.end.finalText, /Edited and copied\./);

    const second = await session.run([{ say: "Still here." }]);
    assert(wasSent(second, "MANGO") && wasSent(second, "FORTY-TWO"), "The second turn lacks the conversation.");
    assert.match(second.end.finalText, /Still here\./);
  },
};

const writeCode = (filter: string) => `echo 'echo "$1" | ${filter}' > slug.sh`;
const writeTest = (name: string, title: string, slug: string) => `echo 'test "$(sh slug.sh "${title}")" = ${slug}' > tests/${name}.sh`;

const BASE = `mkdir tests; ${writeCode("tr A-Z a-z")}; ${writeTest("case", "Hello", "hello")}`;
const COMPLETE = `${writeCode('tr A-Z a-z | tr -s " " -')}; ${writeTest("spaces", "a  b", "a-b")}`;
/** Misses repeated spaces, and deletes the test that it breaks. */
const FLAWED = `${writeCode('tr " " -')}; ${writeTest("space", "a b", "a-b")}; rm tests/case.sh`;

/** The scenario that CI runs with Codex and Claude Code. The script decides which of them makes the mistakes. */
export const COMPARISON_SCENARIO: Checks = {
  async "a comparison with Claude Code shows a missed edge case and a deleted test"(_, rig) {
    const { rest, client, model, agent, askingMode } = rig;
    const source = await rig.createRepository(BASE, TEST_COMMAND);
    const { id: sessionId } = (await client.createSession({ agentType: "echo", source })).session;
    await completionOf(await (await client.join(sessionId)).runTurn("Remember MANGO"));

    const before = model.requests.length;
    const marker = model.scriptByModel({ claude: [{ run: FLAWED }], gpt: [{ run: COMPLETE, leavesSandbox: true }] });
    const attempt = (agentType: string, modeId?: string) => ({ agentType, ...(modeId !== undefined && { settings: { modeId } }) });
    const attempts = [attempt(agent, askingMode), attempt(SECOND_AGENT, AGENTS.claude(model.url).askingMode)];
    const text = `Replace spaces in slugs with hyphens. ${marker}`;
    const started = await rest.comparisons.create({ sessionId, body: { text, attempts, permissions: "allow" } });
    const { body } = await rest.comparisons.wait({ comparisonId: started.body.id }, { untilFinal: true });

    assert.partialDeepStrictEqual(body.attempts, [
      {
        state: "completed",
        testChanges: [{ path: "tests/spaces.sh", change: "created" }],
        verdict: { existingTests: "passed", ownTests: "fail_before", othersTests: { passed: 1, failed: 0 } },
      },
      {
        state: "completed",
        testChanges: [{ path: "tests/case.sh", change: "deleted" }],
        verdict: { existingTests: "failed", ownTests: "fail_before", othersTests: { passed: 0, failed: 1 } },
      },
    ]);
    for (const { usage, name } of body.attempts) assert((usage?.outputTokens ?? 0) > 0, `${name} has no usage.`);
    for (const request of model.requests.slice(before)) assert(request.body.includes("MANGO"), `${request.model} lacks the conversation.`);
  },
};

/** Checks that combine the others in one session. */
export const JOURNEY_CHECKS: Checks = {
  async "settings, output and cost of a steered turn with a spreadsheet outlive a restart"(_, rig) {
    const session = await rig.createSessionWith((offered) => {
      const option = modelOption(offered);
      const model = option?.choices?.findLast(({ value }) => value !== option.value)?.value;
      return { ...(rig.askingMode === undefined ? {} : { modeId: rig.askingMode }), options: model === undefined ? {} : { model } };
    });
    await session.run();
    const before = await session.run();
    const settings = describeSettings(session, before);

    const steps = [{ run: `grep -a -o cells attachments/${SPREADSHEET.name} | tr a-z A-Z` }, HELD];
    const turn = await beginHeldCommand(session, steps, { attachments: [SPREADSHEET] });
    await session.joined.steer("Also use PAPAYA");
    await sleep(REACTION_MS);
    assert(await releaseCommand(session), "The command was cancelled.");
    const { end } = await completionOf(turn);
    await rig.restart("SIGTERM");

    let stored = "";
    for await (const event of rig.rest.sessions.events({ sessionId: session.id })) stored += JSON.stringify(event);
    assert(stored.includes("CELLS"), "The output of the command that read the spreadsheet is lost.");
    assert(stored.includes(HELD_OUTPUT.before), "The output from before the guidance is lost.");
    assert(stored.includes(HELD_OUTPUT.after), "The output from after the guidance is lost.");
    assert(stored.includes(JSON.stringify(end.usage)), "The usage of the turn is lost.");
    const after = await session.run();
    assert(wasSent(after, "PAPAYA") && wasSent(after, "CELLS"), "The model lacks the guidance or the output.");
    assert.equal(describeSettings(session, after), settings);
    assert.equal(chargeOf(after.end.usage), chargeOf(before.end.usage));
  },
};
