import type { TestHost } from "../../../pull-requests/testing/mock-hosts.ts";
import { GITHUB_TOKEN, MockGithub } from "./mock-github.ts";
import type { MockRepository } from "./mock-github-repository.ts";

/** Starts GitHub with the company's repository, which is addressed by its former name `acme/website`. */
export async function startGithub(): Promise<TestHost & { readonly github: MockGithub; readonly repository: MockRepository }> {
  const github = await MockGithub.start();
  const repository = await github.addRepository("acme", "website");
  return {
    github,
    repository,
    kind: "github",
    token: GITHUB_TOKEN,
    location: `${github.url}/acme/website.git`,
    pushUrl: repository.folder,
    reportFailure: async (commit) => repository.checks.fail(commit),
    close: async (number) => repository.pull(number).edit({ state: "closed" }),
    comment: async (number, path, body) => repository.pull(number).startThread(path, body),
  };
}
