import assert from "node:assert/strict";
import { setTimeout as sleep } from "node:timers/promises";
import type { Step } from "../model/scripted-model.ts";
import type { Subscription } from "../model/subscription.ts";
import { ObservedSession } from "../rig/observed-session.ts";
import { type Rig, SUBSCRIBED_CLAUDE } from "../rig/rig.ts";
import { TOLERANCE_MS } from "../rig/status-samples.ts";
import { StatusWatch } from "../rig/status-watch.ts";
import type { Checks } from "./check.ts";

/** Long enough for a restart, and for all sessions to reach the limit, on a busy machine. */
const LIMIT_SECONDS = 40;

/** Three sessions of one agent, which share a subscription. */
interface Team {
  readonly isClaude: boolean;
  readonly account: Subscription;
  /** Runs commands in the background. */
  readonly tester: ObservedSession;
  /** Asks questions. */
  readonly asker: ObservedSession;
  /** Works through a queue, and starts a sub-agent. */
  readonly builder: ObservedSession;
}

/** The scenario of a day on which nobody looks after the agents. It runs on the rig of Codex, together with Claude Code. */
export const SIX_SESSIONS_SCENARIO: Checks = {
  async "six sessions show their true status through background work, questions, a limit and restarts"(_, rig) {
    const teams = await Promise.all([createTeam(rig, true), createTeam(rig, false)]);
    const sessions = teams.flatMap(sessionsOf);
    const watch = new StatusWatch(rig.client, sessions);
    try {
      await crashDuringTurns(rig, watch, teams);
      await restartDuringLimit(rig, watch, teams);
      await watch.until("all sessions finish", () => watch.are("idle", sessions));
      // Nothing may follow the end.
      await sleep(TOLERANCE_MS);
      watch.assertTrue();
      for (const session of sessions) await session.assertDoneOnce();
    } catch (error) {
      throw new Error(`${(error as Error).message}\n\n${watch.timelines}`);
    } finally {
      watch.close();
      for (const { account } of teams) account.clear();
    }
  },
};

/** Kills the gateway while commands run in turns and in the background, questions are open, and prompts are queued. */
async function crashDuringTurns(rig: Rig, watch: StatusWatch, teams: readonly Team[]): Promise<void> {
  await forEach(teams, async (team) => {
    const { tester, asker, builder } = team;
    await tester.prompt(tester.held("tests", true), say());
    await tester.prompt(tester.note(), say(), ...resumed(team, () => [tester.note(), say()]));
    await asker.prompt(...asking(team));
    await asker.prompt(...asking(team));
    await asker.prompt(asker.note(), say());
    await builder.prompt(builder.note(), say());
    await watch.until("tests run, and a question is open", () => watch.are("background", [tester]) && asker.needsAnswer);
  });
  await forEach(teams, async ({ builder }) => {
    await builder.prompt(builder.held("build", false), say());
    await builder.prompt(builder.note(), say());
    await watch.until("the build runs", () => builder.isRunning("build"));
  });
  await rig.restart("SIGKILL");
  await forEach(teams, async ({ tester, asker, builder }) => {
    await Promise.all([tester.release("tests"), builder.release("build"), asker.answer()]);
    await watch.until("the work ends after the crash", () => watch.are("idle", [tester, builder]));
  });
}

/** Lets the limit meet a turn, an answer, the end of background work and a new prompt. The gateway is killed, and then shut down. */
async function restartDuringLimit(rig: Rig, watch: StatusWatch, teams: readonly Team[]): Promise<void> {
  await forEach(teams, async (team) => {
    const { tester, asker } = team;
    await tester.prompt(tester.held("more-tests", true), say(), ...resumed(team, () => [tester.note(), say()]));
    await watch.until("tests run again, and a second question is open", () => watch.are("background", [tester]) && asker.needsAnswer);
  });
  await forEach(teams, async (team) => {
    const { account, builder } = team;
    account.reachLimit(LIMIT_SECONDS, 1);
    await builder.prompt(builder.note(), builder.note(), say());
    await builder.prompt({ subagent: [builder.note(), builder.note(), say()] }, say(), ...resumed(team, () => [say()]));
    await watch.until("the limit pauses a turn", () => watch.are("paused", [builder]));
  });
  await rig.restart("SIGKILL");
  await forEach(teams, async (team) => {
    const { isClaude, tester, asker } = team;
    await Promise.all([tester.release("more-tests"), asker.answer()]);
    await watch.until("the tests end during the limit", () => watch.are(isClaude ? "paused" : "idle", [tester]));
    await tester.prompt(tester.note(), say());
    await watch.until("the limit pauses all sessions", () => watch.are("paused", sessionsOf(team)));
  });
  assert(Date.now() < Math.min(...teams.map(({ account }) => account.resetsAt)), "A limit has reset before the shutdown.");
  await rig.restart("SIGTERM");
}

async function createTeam(rig: Rig, isClaude: boolean): Promise<Team> {
  const account = rig.model.subscriptions[isClaude ? "anthropic" : "openai"];
  const create = async (role: string) => {
    const session = await rig.createSession(isClaude ? SUBSCRIBED_CLAUDE : "codex");
    return new ObservedSession(`${isClaude ? "Claude" : "Codex"}'s ${role}`, session, rig.model, account);
  };
  const [tester, asker, builder] = await Promise.all([create("tester"), create("asker"), create("builder")]);
  return { isClaude, account, tester, asker, builder };
}

function sessionsOf({ tester, asker, builder }: Team): ObservedSession[] {
  return [tester, asker, builder];
}

function forEach(teams: readonly Team[], run: (team: Team) => Promise<void>): Promise<unknown> {
  return Promise.all(teams.map(run));
}

/** Steps are distinguished by identity, so each needs its own object. */
function say(): Step {
  return { say: "That is all for now." };
}

/** Only Claude Code gives the result of background work to its model by itself. */
function resumed({ isClaude }: Team, steps: () => Step[]): Step[] {
  return isClaude ? steps() : [];
}

/** Codex does not wait in its tool: the model ends its answer, and the user's answer follows as a message. */
function asking({ isClaude, asker }: Team): Step[] {
  return [asker.question(), ...(isClaude ? [] : [say()]), asker.note(), say()];
}
