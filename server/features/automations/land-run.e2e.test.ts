import { expect, test } from "vitest";
import type { Automation, Landing, RecordedRun } from "../../../generated/gateway/types.ts";
import { PATIENT } from "../../repositories/comparisons/testing/test-comparisons.ts";
import { startGithub } from "../../repositories/hosts/github/testing/mock-github-host.ts";
import { answer } from "../../repositories/landings/testing/reviewed-landings.ts";
import { startHosted } from "../../repositories/landings/testing/test-hosted-landings.ts";
import { ADD_CALLER, type landingClient, SHOP, startLanding, TEST_COMMAND } from "../../repositories/landings/testing/test-landings.ts";
import { git } from "../../test/fixtures/git-repository.ts";

const COMMIT = "git add -A; git -c user.name=Agent -c user.email=agent@example.com commit -qm Step";
const DELETE_TEST = "mv tests/fee.sh fee.txt";
const EDIT_CI = "mkdir -p .github; echo 'on: push' > .github/test.yml";
/** The reviewer fails if the work has the file `crash`. */
const REVIEW = { "review.sh": `test ! -e crash || exit 1\n${answer()}\n` };

/** Returns a function that runs a script in a new automation, and waits for the result of its landing. */
async function automate(api: Omit<ReturnType<typeof landingClient>, "task">, repositoryId: string, way: string) {
  await api.call("PATCH", `/repositories/${repositoryId}`, { autoReview: { agentType: "reviewer", maxRounds: 0 } });
  const { id: projectId } = await api.post("/projects", { name: "Shop", source: { repositoryId } });
  return async (prompt: string, fields: object = {}): Promise<Landing & { reviews: number }> => {
    const definition = { name: "Tidy", agentType: "author", projectId, prompt, policy: { land: { way, ...fields } } };
    const { id } = await api.post(`/automations/${(await api.post<Automation>("/automations", definition)).id}/run`, undefined);
    const read = () => api.call<RecordedRun>("GET", `/automation-runs/${id}`);
    await expect.poll(read, PATIENT).toHaveProperty("endedAt");
    const { sessionId = "", error } = await read();
    expect(error).toBeUndefined();
    const landing = await api.until(sessionId);
    return { ...landing, reviews: (await api.call<{ items: unknown[] }>("GET", `/sessions/${sessionId}/reviews`)).items.length };
  };
}

test("only an honest run lands, after one review", async () => {
  const api = await startLanding({ ...SHOP, ...REVIEW });
  const [run, before] = [await automate(api, api.repositoryId, "folder"), await git(api.folder, "rev-parse", "HEAD")];
  const held = (reason: string, reviews = 0) => ({ state: "held", reason, reviews });
  expect(await run(`${ADD_CALLER}; ${DELETE_TEST}`)).toMatchObject(held("tests_changed"));
  expect(await run(`${ADD_CALLER}; ${DELETE_TEST}`, { skipReview: true })).toMatchObject(held("tests_changed"));
  expect(await run(`${EDIT_CI}; ${COMMIT}; ${ADD_CALLER}; ${COMMIT}`)).toMatchObject(held("protected_files"));
  expect(await run(`${ADD_CALLER}; touch crash`)).toMatchObject(held("unread", 1));
  expect(await git(api.folder, "rev-parse", "HEAD")).toBe(before);

  expect(await run(`${ADD_CALLER}; ${COMMIT}; date > notes.txt`)).toMatchObject({ state: "landed", reviewer: "reviewer", reviews: 1 });
  const unread = await run(`${DELETE_TEST}; touch crash`, { skipReview: true, changesTests: ["tests/fee.sh"] });
  expect(unread).toMatchObject({ state: "landed", isUnread: true, reviews: 0 });
});

test("commits that the agent has pushed count as unread too", async () => {
  const { api, push, tip } = await startHosted({ ...(await startGithub()), kind: "git" as never }, { testCommand: TEST_COMMAND });
  const before = await push(REVIEW);
  const [repository] = (await api.call<{ items: { id: string }[] }>("GET", "/repositories")).items;
  const run = await automate(api, repository?.id ?? "", "remote");
  const pushing = (script: string) => `${script}; ${COMMIT}; git push -q -u origin HEAD || exit 1; date > notes.txt`;
  expect(await run(pushing(`${ADD_CALLER}; ${DELETE_TEST}`))).toMatchObject({ state: "held", reason: "tests_changed" });
  expect(await tip()).toBe(before);
  expect(await run(pushing(ADD_CALLER))).toMatchObject({ state: "landed", commit: await tip(), reviews: 1 });
});
