import { expect, test, vi } from "vitest";
import { GatewayError } from "../../../core/request/gateway-error.ts";
import { stub } from "../../../core/request/testing/access-checks.ts";
import { storedProject } from "./stored-project.ts";

test("a project with a `repository` is stored again with a `source`, unless somebody has changed it meanwhile", async () => {
  const [fields, repository] = [
    { id: "id", createdBy: "ada" },
    { owner: "acme", name: "site", ref: "next" },
  ];
  const project = { ...fields, source: { repositoryId: "site", ref: "next" } };
  const [set, convert] = [vi.fn(async () => ({ version: 2 })), vi.fn(async () => project.source)];
  const tenant = { set, readNow: async () => [{ value: fields, version: 3 }] };
  const read = () => storedProject(stub(tenant), "acme", { value: { ...fields, repository }, version: 1 }, stub({ convert }));
  expect(await read()).toEqual({ project, version: 2 });
  expect(convert).toHaveBeenCalledWith("acme", repository, "ada");
  expect(set).toHaveBeenCalledWith(expect.any(String), "project", project, { cas: 1, actor: "gateway" });
  set.mockRejectedValueOnce(new GatewayError("VERSION_CONFLICT", ""));
  expect(await read()).toEqual({ project: fields, version: 3 });
});
