import assert from "node:assert/strict";
import { setTimeout as delay } from "node:timers/promises";
import { DEVICE_CODE } from "../model/scripted-model.ts";
import type { Checks } from "./check.ts";

const POLL_MS = 100;

/** Checks of keys and sign-ins. */
export const SIGN_IN_CHECKS: Checks = {
  async "agents check tells a working key from a rejected one"(_, { agent: agentType, rest, model }) {
    const check = async () => (await rest.agents.check({ agentType })).body;
    const rejected = await model.rejectingKeys(check);
    assert.match(rejected.message ?? "The agent is ready.", /rejects its key|missing or rejected/);
    const accepted = await check();
    assert(accepted.ready, accepted.message);
  },

  async "a rejected key fails the turn with a remedy"(session, { model }) {
    const end = await model.rejectingKeys(async () => (await session.begin([])).ended);
    assert.match(end.type === "turn_error" ? end.message : end.type, /rejects its key|missing or rejected/);
    await session.run();
  },

  async "reports its sign-in state"(session) {
    await session.run();
    assert(session.settings.account?.signedIn, "No sign-in state is reported.");
  },

  async "shows a link for signing in"(_, { agent: agentType, rest, model }) {
    const { personalSignIns: signIns } = rest;
    let { body } = await signIns.start({ body: { agentType } });
    const signInId = body.id;
    const waitWhile = async (condition: () => boolean) => {
      while (condition()) {
        await delay(POLL_MS);
        ({ body } = await signIns.read({ signInId }));
      }
    };
    await waitWhile(
      () => body.status === "starting" || (body.status === "waiting" && !body.needsCode && !body.message?.includes(DEVICE_CODE)),
    );
    assert(body.url !== undefined, body.message);
    // The scripted model can complete only a sign-in by a device code.
    if (body.needsCode) return assert.equal((await signIns.cancel({ signInId })).body.status, "cancelled");
    model.isCodeEntered = true;
    await waitWhile(() => body.status === "waiting");
    model.isCodeEntered = false;
    assert.equal(body.status, "complete", body.message);
    await rest.personalSignedInAgents.delete({ agentType });
  },
};
