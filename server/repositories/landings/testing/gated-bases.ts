import { join } from "node:path";
import type { LandingWay, NewRepository } from "../../../../generated/gateway/types.ts";
import { createRepository, GitServer } from "../../../test/fixtures/git-repository.ts";
import { sh } from "../../deliveries/testing/test-review.ts";
import { startGithub } from "../../hosts/github/testing/mock-github-host.ts";
import { type createGates, writeHooks } from "./gates.ts";

/** A repository whose merges pass the gate `before` shortly before they write `main`, and the gate `after` before the gateway knows it. */
export interface GatedBase {
  readonly registration: NewRepository;
  readonly gitDir: string;
  /** Absent if the repository is bare. */
  readonly workTree?: string;
  readonly host?: {
    readonly token: string;
    comment(pullRequestUrl: string, text: string): void;
    /** Delays all requests to the host's API until a function has ended. */
    whilePaused<T>(run: () => Promise<T>): Promise<T>;
  };
}

type Gates = Awaited<ReturnType<typeof createGates>>;

export const GATED_BASES: Readonly<Record<LandingWay, (gates: Gates) => Promise<GatedBase>>> = {
  async folder(gates) {
    const workTree = await createRepository();
    const gitDir = join(workTree, ".git");
    writeHooks(gitDir, { "pre-merge-commit": gates.at("before"), "post-merge": gates.at("after") });
    return { registration: { kind: "folder", location: workTree }, gitDir, workTree };
  },

  async remote(gates) {
    const server = await GitServer.start();
    const [location, gitDir] = [await server.add("shop"), server.pathOf("shop")];
    writeHooks(gitDir, { "pre-receive": gates.at("before"), "post-receive": gates.at("after") });
    return { registration: { kind: "git", location }, gitDir };
  },

  /** The check of each commit passes at once. */
  async pull_request(gates) {
    const { github, repository, kind, location, token } = await startGithub();
    const { folder: gitDir, pulls, checks } = repository;
    let paused: Promise<unknown> = Promise.resolve();
    repository.rules = {};
    github.routes.push(async ({ method, path }) => {
      await paused;
      for (const { commit } of pulls) if (checks.results(commit).length === 0) checks.report(commit, { context: "test", state: "success" });
      if (method === "PUT" && path.endsWith("/merge")) await sh(gitDir, gates.at("before"));
      if (method === "DELETE") await sh(gitDir, gates.at("after"));
      return undefined;
    });
    const host: GatedBase["host"] = {
      token,
      comment: (url, text) => void repository.pull(url.split("/").at(-1)).comment(text),
      whilePaused(run) {
        const result = run();
        paused = Promise.allSettled([result]);
        return result;
      },
    };
    return { registration: { kind, location, credential: "host" }, gitDir, host };
  },
};
