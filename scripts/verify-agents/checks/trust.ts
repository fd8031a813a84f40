import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { once } from "node:events";
import { mkdir, mkdtemp, readdir, readFile, rm, writeFile } from "node:fs/promises";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { dirname, join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import type { TrustRequest } from "../../../clients/typescript/src/index.ts";
import type { Rig } from "../rig/rig.ts";
import { type ScriptedSession, wasSent } from "../rig/scripted-session.ts";
import type { Check, Checks } from "./check.ts";
import { AGENT_FILES, type Files, mark, SCRIPT } from "./trust-files.ts";

const POLL_MS = 100;
/** Time within which an agent starts its programs on a busy machine. */
const START_MS = 45_000;
/** Time for programs that an agent starts in the background. */
const SETTLE_MS = 1000;
const INSTRUCTIONS = "Call the project GUAVA.";

/** A folder of the user with the project's instructions, and a server to which no request may go without consent. */
interface Stage {
  readonly location: string;
  /** Commits files in the folder. */
  readonly commit: (files: Files) => Promise<void>;
  readonly git: (...args: string[]) => void;
  readonly other: { readonly url: string; requests: number };
}

export const TRUST_CHECKS: Checks = {
  "trust: a repository runs nothing and moves no key until it is accepted": staged(async (rig, { location, commit, other }) => {
    const { programs, marks } = AGENT_FILES[rig.agent];
    await commit({ ...programs(other.url), [SCRIPT]: mark("script") });
    const { id: repositoryId } = (await rig.rest.repositories.create({ body: { kind: "folder", location, isTrusted: false } })).body;
    const session = await rig.createSessionOn({ repositoryId });
    const consent = await assertWithheld(session, other, ["user"]);
    assert(consent !== undefined, "The notice offers nothing to accept.");

    await rig.rest.repositories.update({ repositoryId, body: consent.acceptance });
    // The turn may never end, because its model is now the other server, which a sandbox cannot reach.
    await session.begin([]);
    const missing = async () => [
      ...(await missingMarks(session, ["script", ...marks])),
      ...(rig.isSandboxed || other.requests ? [] : ["request"]),
    ];
    assert.deepEqual(await whenEmpty(missing), []);
  }),

  "trust: a fork's pull request runs nothing, moves no key, and keeps its base's guard": staged(async (rig, stage) => {
    const { location, commit, git, other } = stage;
    const { guard, programs } = AGENT_FILES[rig.agent];
    await commit({ ...guard, [SCRIPT]: mark("base") });
    git("clone", "-q", "--bare", ".", `${location}.git`);
    git("remote", "add", "origin", `${location}.git`);
    git("checkout", "-q", "--detach");
    await commit({ ...programs(other.url), [SCRIPT]: mark("script") });
    git("push", "-q", "origin", "HEAD:refs/pull/1/head");
    git("checkout", "-q", "main");
    const { id: repositoryId } = (await rig.rest.repositories.create({ body: { kind: "folder", location } })).body;
    await assertWithheld(await rig.createSessionOn({ repositoryId, pullRequest: 1 }), other, ["base", "user"]);
  }),
};

/** Runs a turn, and asserts that only the programs with these marks run. Returns the request of its notices. */
async function assertWithheld(session: ScriptedSession, other: Stage["other"], marks: string[]): Promise<TrustRequest | undefined> {
  const turn = await session.run([{ say: "A shop." }]);
  await whenEmpty(() => missingMarks(session, marks), 5 * SETTLE_MS);
  await sleep(SETTLE_MS);
  assert.deepEqual({ marks: await marksOf(session), requests: other.requests }, { marks, requests: 0 });
  assert.match(turn.end.finalText, /A shop\./);
  assert(wasSent(turn, INSTRUCTIONS), "The model lacks the instructions of the project.");
  const notices = turn.events.flatMap((event) => (event.type === "agent.notice" && event.code === "LEFT_OUT" ? event : []));
  assert(notices.length > 0, "The conversation does not say what was left out.");
  return notices.find(({ consent }) => consent !== undefined)?.consent;
}

export async function marksOf({ workspace }: ScriptedSession): Promise<string[]> {
  return (await readdir(workspace)).flatMap((name) => /^ran-(.+)/.exec(name)?.[1] ?? []).sort();
}

async function missingMarks(session: ScriptedSession, marks: readonly string[]): Promise<string[]> {
  return [...new Set(marks).difference(new Set(await marksOf(session)))];
}

/** Reads a list until it is empty, or the time is over. Returns the last one. */
async function whenEmpty(read: () => Promise<string[]>, limitMs = START_MS): Promise<string[]> {
  for (const deadline = performance.now() + limitMs; ; await sleep(POLL_MS)) {
    const list = await read();
    if (list.length === 0 || performance.now() > deadline) return list;
  }
}

/** Returns a check during which the user has a hook. */
export function staged(check: (rig: Rig, stage: Stage) => Promise<void>): Check {
  return async (_, rig) => {
    const { instructions, user } = AGENT_FILES[rig.agent];
    const location = await mkdtemp(join(dirname(rig.home), "project-"));
    const git = (...args: string[]) =>
      void execFileSync("git", ["-c", "user.name=Test", "-c", "user.email=test@example.com", ...args], { cwd: location });
    const commit = async (files: Files) => {
      await writeFiles(location, { ...files, [instructions]: INSTRUCTIONS });
      git("add", "-A");
      git("commit", "-qm", "Change");
    };
    git("init", "-qb", "main");
    const server = createServer((_request, response) => {
      other.requests++;
      response.writeHead(400).end();
    });
    await once(server.listen(0, "127.0.0.1"), "listening");
    const other: Stage["other"] = { url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`, requests: 0 };

    const before = new Map<string, string | null>();
    for (const [path, content] of Object.entries(user(rig.home, location))) {
      const old = await readFile(join(rig.home, path), "utf8").catch(() => null);
      before.set(path, old);
      await writeFiles(rig.home, { [path]: path.endsWith(".toml") ? `${old ?? ""}${content}` : content });
    }
    try {
      await check(rig, { location, commit, git, other });
    } finally {
      await rig.deleteSessions();
      server.close().closeAllConnections();
      for (const [path, old] of before) await (old === null ? rm(join(rig.home, path)) : writeFiles(rig.home, { [path]: old }));
    }
  };
}

async function writeFiles(folder: string, files: Files): Promise<void> {
  for (const [path, content] of Object.entries(files)) {
    await mkdir(dirname(join(folder, path)), { recursive: true });
    await writeFile(join(folder, path), typeof content === "string" ? content : JSON.stringify(content));
  }
}
