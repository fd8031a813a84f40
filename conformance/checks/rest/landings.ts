import { execFile } from "node:child_process";
import { promisify } from "node:util";
import type { Check } from "../../runner/check.ts";
import { verifyMatch } from "../../runner/connection.ts";
import { createFolder } from "../../target/repository-folder.ts";
import type { JsonObject } from "../../trace/format.ts";
import { join, runTurn, TURN_MS, waitForTurnEnd } from "../gateway/session-steps.ts";
import { create } from "./repositories.ts";

const HOLD = "REST-LANDING-2";
const STOP = "REST-LANDING-3";
const MERGE = "REST-LANDING-4";
const WRONG_STATE = "REST-LANDING-5";
const TESTS = "REST-TESTS-1";

/** Checks of landings and test runs, which need a git repository on the gateway's machine. */
export const LANDING_CHECKS: readonly Check[] = [
  {
    id: "rest/repositories/landing",
    covers: [HOLD, STOP, MERGE, WRONG_STATE, TESTS],
    about: "Work that fails its tests is held, and lands once it passes.",
    needs: {},
    async run(context) {
      const cwd = await createFolder(context);
      const repository = { kind: "folder", location: cwd, testCommand: "sh tests/value.sh" };
      const source = { repositoryId: await create(context, "repositories", repository, HOLD) };
      const sessionId = await create(context, "sessions", { agentType: "scripted", source }, HOLD);
      const connection = await context.connect();
      const git = async (...args: string[]) =>
        (await promisify(execFile)("git", args, { cwd, env: { PATH: process.env["PATH"] } })).stdout.trim();
      const call = async (method: "GET" | "POST", path: string, body?: JsonObject) =>
        (await context.request({ method, path: `/api/v1/sessions/${sessionId}/${path}`, ...(body && { body }) })).body;
      const land = (rule: string) => create(context, `sessions/${sessionId}/landings`, { maxRounds: 0 }, rule);
      const resultOf = async (id: string, rule: string) => {
        const landing = { id, state: { $oneOf: ["held", "landed", "stopped"] } };
        await connection.until({ type: "landing.updated", landing }, rule, new Map(), TURN_MS);
        return call("GET", `landings/${id}`);
      };
      await join(connection, sessionId);

      await waitForTurnEnd(connection, await runTurn(connection, sessionId, "write value two"));
      const held = await land(HOLD);
      verifyMatch({ state: "held", reason: "limit" }, await resultOf(held, HOLD), HOLD);
      verifyMatch({ id: held }, await call("POST", `landings/${held}/approve`, {}), HOLD);
      verifyMatch({ state: "held", reason: "limit" }, await resultOf(held, HOLD), HOLD);
      verifyMatch("one", await git("show", "HEAD:value"), HOLD);
      verifyMatch({ code: "INVALID_STATE" }, await call("POST", `landings/${held}/reject`, { comment: "No." }), WRONG_STATE);
      verifyMatch({ code: "INVALID_STATE" }, await call("POST", `landings/${held}/review`, {}), WRONG_STATE);
      verifyMatch({ code: "INVALID_STATE" }, await call("POST", `landings/${held}/retry`), WRONG_STATE);
      verifyMatch({ state: "stopped" }, await call("POST", `landings/${held}/stop`), STOP);
      verifyMatch({ code: "INVALID_STATE" }, await call("POST", `landings/${held}/approve`, {}), STOP);

      await call("POST", "tests");
      await connection.until({ type: "tests.updated", status: "failed" }, TESTS, new Map(), TURN_MS);
      verifyMatch({ status: "failed", isOutdated: false }, await call("GET", "tests"), TESTS);
      await waitForTurnEnd(connection, await runTurn(connection, sessionId, "write value one more"));
      verifyMatch({ status: "failed", isOutdated: true }, await call("GET", "tests"), TESTS);

      const landed = await resultOf(await land(MERGE), MERGE);
      verifyMatch({ state: "landed", commit: await git("rev-parse", "HEAD") }, landed, MERGE);
      verifyMatch("one more", await git("show", "HEAD:value"), MERGE);
    },
  },
];
