import { execFileSync } from "node:child_process";
import { lstatSync, mkdirSync, readdirSync, readFileSync, readlinkSync } from "node:fs";
import { join } from "node:path";
import { expect } from "vitest";
import type { RewindPreview, SessionRewound, TurnComplete } from "../../../../generated/gateway/types.ts";
import { Layout } from "../../../core/storage/data-folder/layout.ts";
import { modeOf } from "../../../files/workspace/file-mode.ts";
import { Work } from "../../../files/workspace/testing/work.ts";
import { fileSystemTime } from "../../../files/workspace/versions/earlier-state.ts";
import { useGateway } from "../../../test/fixtures/shared-gateway.ts";

const ENVIRONMENT = {
  PATH: process.env["PATH"],
  GIT_AUTHOR_NAME: "Ada",
  GIT_AUTHOR_EMAIL: "ada@example.com",
  GIT_COMMITTER_NAME: "Ada",
  GIT_COMMITTER_EMAIL: "ada@example.com",
  GIT_CONFIG_GLOBAL: "/dev/null",
  GIT_CONFIG_NOSYSTEM: "1",
  GIT_EDITOR: "true",
  GIT_OPTIONAL_LOCKS: "0",
};

/** Creates a repository with a file, a script, a link, a folder and ignored files. */
export const FIRST_COMMIT = `git init -qb main; mkdir d data; echo a > a; echo b > d/b; echo run > run; chmod +x run; ln -s a link
  printf '.env\\ndata/\\n' > .gitignore; echo secret > .env; echo results > data/results; git add -A; git commit -qm First`;

/** Runs a script in a folder, which it creates. Git does not look for a repository above it. */
export function sh(cwd: string, script: string): string {
  mkdirSync(cwd, { recursive: true });
  const env = { ...ENVIRONMENT, GIT_CEILING_DIRECTORIES: `${cwd}/..` };
  return execFileSync("sh", ["-ec", script], { cwd, env, encoding: "utf8", stdio: "pipe" });
}

/** Returns the mode and content of each file and link outside of `.git`, by path. */
export function filesOf(workspace: string): Map<string, string> {
  const below = (folder: string): string[] =>
    readdirSync(join(workspace, folder), { withFileTypes: true })
      .filter(({ name }) => name !== ".git")
      .flatMap((entry) => (entry.isDirectory() ? below(join(folder, entry.name)) : [join(folder, entry.name)]));
  const describe = (path: string) => {
    const facts = lstatSync(path);
    return `${modeOf(facts)} ${facts.isSymbolicLink() ? readlinkSync(path) : readFileSync(path, "utf8")}`;
  };
  return new Map(below("").map((path) => [path, describe(join(workspace, path))]));
}

/** Returns HEAD, branch, status and index of a repository, as a user sees them. */
export function gitStateOf(workspace: string): string {
  return sh(workspace, "export GIT_NO_REPLACE_OBJECTS=1; git status --porcelain=v2 --branch -uall; git ls-files -s");
}

/** A session whose turns run scripts in its workspace. */
export class GitWork {
  readonly work: Work;
  readonly workspace: string;

  constructor(work: Work, workspace = new Layout(work.gateway.dataDir).workspace(work.sessionId)) {
    this.work = work;
    this.workspace = workspace;
  }

  /** @param script prepares the workspace before the first turn */
  static async begin(script = FIRST_COMMIT): Promise<GitWork> {
    const session = new GitWork(await Work.begin(useGateway));
    sh(session.workspace, script);
    return session;
  }

  state() {
    return { git: gitStateOf(this.workspace), files: filesOf(this.workspace) };
  }

  /** Runs a turn, and returns its ID and the paths that it reports as changed. */
  async turn(script: string): Promise<{ turnId: string; changed: string[] }> {
    const { work } = this;
    // A file from the tick of the clock in which a turn starts counts as one of that turn.
    const now = Date.now();
    await expect.poll(() => fileSystemTime(work.gateway.dataDir), { interval: 2 }).toBeGreaterThan(now);
    const changes = await work.turn(async () => sh(this.workspace, script));
    const { turnId } = work.client.eventsOf(work.sessionId).findLast(({ type }) => type === "turn_complete") as TurnComplete;
    return { turnId, changed: changes.map(({ path }) => path) };
  }

  async preview({ turnId }: { turnId: string }): Promise<RewindPreview> {
    const response = await this.work.gateway.request("GET", `/api/v1/sessions/${this.work.sessionId}/rewind?turnId=${turnId}`);
    const preview = await response.json();
    expect(response.status, JSON.stringify(preview)).toBe(200);
    return preview as RewindPreview;
  }

  async rewind({ turnId }: { turnId: string }): Promise<SessionRewound> {
    const { client, sessionId } = this.work;
    await client.request({ type: "rewind_session", sessionId, turnId }, "ack");
    return client.next("session_rewound");
  }

  /** Returns the workspace of a new fork. */
  async fork(): Promise<string> {
    const { gateway, sessionId } = this.work;
    const response = await gateway.request("POST", `/api/v1/sessions/${sessionId}/fork`, { body: {} });
    const fork = (await response.json()) as { id: string };
    expect(response.status, JSON.stringify(fork)).toBe(201);
    return new Layout(gateway.dataDir).workspace(fork.id);
  }
}
