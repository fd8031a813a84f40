import { readFile, rm, symlink, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import type { SetupProposal } from "../../../generated/gateway/types.ts";
import { commitFiles, createRepository, git, registerRepository } from "../../test/fixtures/git-repository.ts";
import { useGateway } from "../../test/fixtures/shared-gateway.ts";

test("a file is proposed until it is reviewed, and is replaced only after that", async () => {
  const gateway = await useGateway();
  const folder = await createRepository({ ".gitignore": ".env\nnode_modules\n", "api/go.mod": "", Makefile: "dev:", "paseo.json": "{}" });
  const old = await git(folder, "rev-parse", "--short=12", "HEAD");
  await commitFiles(folder, { "diminuendo.json": '{"setupCommand": "one"}', "api/.env": "", "new/.env": "", "node_modules/a/.env": "" });
  const file = join(folder, "diminuendo.json");
  const { id } = await registerRepository(gateway, { kind: "folder", location: folder });
  const call = async (method: string, path: string, body?: object) =>
    (await (await gateway.request(method, `/api/v1/repositories/${id}${path}`, { body })).json()) as SetupProposal;

  const { settings, hash } = await call("GET", "/setup");
  await writeFile(file, '{"setupCommand": "two"}');
  expect(await call("PATCH", "", { ...settings, runCommand: "run", reviewedSetup: hash })).toMatchObject({ setupCommand: "one" });
  const changed = await call("GET", "/setup");
  expect(changed).toMatchObject({ settings: { setupCommand: "two" }, needsReview: true });
  expect(await call("POST", "/setup/file")).toMatchObject({ code: "CONFLICT" });
  await call("PATCH", "", { reviewedSetup: changed.hash });
  expect(await call("POST", "/setup/file")).toMatchObject({ isWritten: true });
  const $schema = expect.stringMatching(/^http:.*\/docs\/json-schema\/RepositoryFile\.json$/);
  expect(JSON.parse(await readFile(file, "utf8"))).toEqual({ $schema, setupCommand: "one", runCommand: "run" });

  await writeFile(file, '{"setupCommand": "one"} // Mine');
  expect(await call("POST", "/setup/file")).toMatchObject({ isWritten: false, content: expect.stringContaining("run") });
  await rm(file);
  const suggested = { settings: { copyFiles: ["/api/.env", "/new/.env"], testCommand: "cd api && go test ./..." } };
  await call("GET", "/branches");
  expect(await call("GET", "/setup?ref=missing")).toMatchObject({ code: "NOT_FOUND" });
  expect(await call("GET", `/setup?ref=${old}`)).toMatchObject({ file: "paseo.json", ...suggested });
  await symlink("api/.env", file);
  expect(await call("POST", "/setup/file")).toMatchObject({ code: "CONFLICT", detail: expect.stringContaining("regular file") });
});
