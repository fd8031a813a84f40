/* The checkout of jshttp/type-is that `TYPE_IS` names, for the manual tests. */
import { join, resolve } from "node:path";
import { type RealGitea, startGitea } from "../../../server/repositories/hosts/gitea/testing/real-gitea.ts";
import { git } from "../../../server/test/fixtures/git-repository.ts";
import { temporaryFolder } from "../../../server/test/fixtures/temporary-folder.ts";

const CHECKOUT = resolve(process.env["TYPE_IS"] ?? "");
export const MODULES = join(CHECKOUT, "node_modules");
/** Release 2.1.0. */
export const FIRST_COMMIT = "62a423ff2144dcc0c047111be1c860a3027bf148";
/** The run has no network, so it uses the packages of the checkout. */
export const LINK_MODULES = `mkdir -p node_modules && ln -sf '${MODULES}'/* '${MODULES}/.bin' node_modules`;

export const print = (line: string) => process.stdout.write(`${new Date().toISOString().slice(11, 19)} ${line}\n`);

export async function copyCheckout(): Promise<string> {
  const folder = await temporaryFolder();
  await git(folder, "init", "-q", "-b", "main");
  await git(folder, "pull", "-q", CHECKOUT, FIRST_COMMIT);
  return folder;
}

/** Starts a Gitea that has the project. */
export async function hostAtGitea(): Promise<RealGitea> {
  const gitea = await startGitea(process.env["GITEA"] ?? "");
  // The project's workflows would wait for a runner forever.
  await gitea.call("PATCH", "/repos/acme/website", { has_actions: false });
  await git(await copyCheckout(), "push", "-q", "--force", gitea.pushUrl, "main");
  // The branch rejects pushes. It requires no check, so that only the gateway waits for CI.
  await gitea.call("POST", "/repos/acme/website/branch_protections", { rule_name: "main" });
  return gitea;
}
