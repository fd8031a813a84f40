import assert from "node:assert/strict";
import { setTimeout as sleep } from "node:timers/promises";
import { completionOf, wasSent } from "../rig/scripted-session.ts";
import type { Checks } from "./check.ts";
import { chargeOf } from "./history.ts";
import { beginHeldCommand, HELD, HELD_OUTPUT, REACTION_MS, releaseCommand } from "./interruptions.ts";
import { describeSettings, modelOption } from "./settings.ts";
import { SPREADSHEET } from "./turns.ts";

/** Checks that combine the others in one session. */
export const JOURNEY_CHECKS: Checks = {
  async "settings, output and cost of a steered turn with a spreadsheet outlive a restart"(_, rig) {
    const session = await rig.createSessionWith((offered) => {
      const option = modelOption(offered);
      const model = option?.choices?.findLast(({ value }) => value !== option.value)?.value ?? "";
      return { ...(rig.askingMode === undefined ? {} : { modeId: rig.askingMode }), options: { model } };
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
