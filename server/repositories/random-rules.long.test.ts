/* Makes the same edits with plain git and through the gateway, under random attributes and settings. */
import { mkdir, realpath } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import type { BranchUpdateReceipt, ChangedFilePage, CommitReceipt, ProblemDetails } from "../../generated/gateway/types.ts";
import { range, useSample } from "../../scripts/test/sample.ts";
import { registerRepository } from "../test/fixtures/git-repository.ts";
import { seededRandom } from "../test/fixtures/seeded-random.ts";
import { temporaryFolder } from "../test/fixtures/temporary-folder.ts";
import { startClones } from "./clones/testing/test-clones.ts";
import { sh } from "./deliveries/testing/test-review.ts";
import { landingClient } from "./landings/testing/test-landings.ts";
import { type RandomProject, randomProject } from "./testing/random-project.ts";

const sample = useSample();

/** The files that an action has produced, or the text of its rejection. */
type Outcome = { readonly files: string } | { readonly rejection: string };

/** A session whose work is committed. */
interface Work {
  readonly folder: string;
  readonly workspace: string;
  readonly commit: string;
  post<Body>(path: string, body: object): Promise<Body & Partial<ProblemDetails>>;
  land(): Promise<string | undefined>;
}

interface Way {
  readonly name: string;
  /** Does the same in a plain clone, where the work is the branch `work`. */
  readonly command: string;
  run(work: Work): Promise<Outcome>;
}

const FILES = "git ls-tree -r HEAD";
/** Lists the working files as git would commit them. */
const WORKING_FILES = `git add -A; git commit -q --allow-empty -m files; ${FILES}`;
const NAMES_A_FILE = /\.(txt|md|gitattributes)\b/;

const WAYS: readonly Way[] = [
  { name: "land", command: "git switch -q main; git merge work", run: async (work) => outcomeOf(await work.land(), work.folder) },
  { name: "deliver by merge", command: "git switch -q main; git merge work", run: (work) => deliver(work, "merge") },
  { name: "apply", command: "git switch -q main; git merge work", run: (work) => deliver(work, "apply") },
  { name: "update by merge", command: "git merge main", run: (work) => update(work, "merge") },
  { name: "update by rebase", command: "git rebase main", run: (work) => update(work, "rebase") },
];

async function outcomeOf(rejection: string | undefined, folder: string, listing = FILES): Promise<Outcome> {
  return rejection === undefined ? { files: await sh(folder, listing) } : { rejection };
}

async function deliver({ post, commit, folder }: Work, how: "merge" | "apply"): Promise<Outcome> {
  const answer = await post("/deliveries", { commit, how });
  return outcomeOf(answer.code && JSON.stringify(answer), folder, how === "apply" ? WORKING_FILES : FILES);
}

async function update({ post, workspace }: Work, method: "merge" | "rebase"): Promise<Outcome> {
  const answer = await post<BranchUpdateReceipt>("/branch/updates", { method });
  return outcomeOf(answer.outcome === "updated" ? undefined : JSON.stringify(answer), workspace);
}

/** Returns the outcomes of the commit and of a way, from plain git and from the gateway. Plain git has null for a conflict. */
async function compare(clones: Awaited<ReturnType<typeof startClones>>, project: RandomProject, way: Way) {
  const { gateway, open } = clones;
  const root = await realpath(await temporaryFolder());
  const [folder, plain] = [join(root, "folder"), join(root, "plain")];
  await mkdir(folder);
  await sh(folder, `git init -qb main --template=\n${project.settings}\n${project.files}\n${WORKING_FILES}; cp -a . ../plain`);
  const { id: repositoryId } = await registerRepository(gateway, { kind: "folder", location: folder, testCommand: "true" });
  // A full run has more projects than a tenant may register.
  await using cleanup = new AsyncDisposableStack();
  cleanup.defer(async () => expect((await gateway.request("DELETE", `/api/v1/repositories/${repositoryId}`)).status).toBe(204));
  const { id, workspace } = await open({ source: { repositoryId } });
  const post: Work["post"] = async (path, body) =>
    (await gateway.request("POST", `/api/v1/sessions/${id}${path}`, { body })).json() as never;
  const land = async () => {
    const api = landingClient(gateway);
    const started = await post("/landings", { commitMessage: "Work", way: "folder", maxRounds: 0 });
    const { state, message } = started.code === undefined ? await api.until(id) : { state: "held", message: JSON.stringify(started) };
    return state === "landed" ? undefined : String(message);
  };

  await Promise.all([sh(workspace, project.agent), sh(folder, `${project.user}\n${WORKING_FILES}`)]);
  const expected = await sh(plain, `git switch -qc work\n${project.agent}\n${WORKING_FILES}`);
  const { to: tree } = (await (await gateway.request("GET", `/api/v1/sessions/${id}/changes`)).json()) as ChangedFilePage;
  const receipt = await post<CommitReceipt>("/commits", { message: "Work", tree });
  const committed = { step: "commit", expected, actual: await outcomeOf(receipt.code && JSON.stringify(receipt), workspace) };
  if (receipt.code !== undefined) return [committed];

  const merging = `git fetch -q ../folder main:main; if { ${way.command}; } > /dev/null 2>&1; then ${FILES}; fi`;
  const [merged, actual] = await Promise.all([sh(plain, merging), way.run({ folder, workspace, commit: receipt.commit, post, land })]);
  return [committed, { step: way.name, expected: merged || null, actual }];
}

test("the gateway commits and merges as plain git does, or names the file that it rejects", { timeout: 3_600_000 }, async (context) => {
  const clones = await startClones();
  const [differences, rejections]: [object[], string[]] = [[], []];
  let equal = 0;
  for (const seed of range(sample.seed, sample.seed + sample.size(WAYS.length * 2, 300, "RUNS"))) {
    const way = WAYS[seed % WAYS.length] as Way;
    // Like a patch, applying follows no renames.
    const project = randomProject(seededRandom(seed), way.name !== "apply");
    for (const { step, expected, actual } of await compare(clones, project, way)) {
      const name = `SEED=${seed} RUNS=1, ${step}`;
      if ("files" in actual ? actual.files !== expected : !NAMES_A_FILE.test(actual.rejection))
        differences.push({ name, expected, ...actual });
      else if ("files" in actual) equal += step === "commit" ? 0 : 1;
      else if (expected !== null) rejections.push(`${name}: ${actual.rejection}`);
    }
  }
  const summary = [`${equal} merges are equal. Only the gateway rejects ${rejections.length}.`, ...rejections].join("\n");
  await context.annotate(summary);
  expect(differences).toEqual([]);
  // A gateway that rejects everything would pass otherwise.
  expect(rejections.length, summary).toBeLessThanOrEqual(equal);
});
