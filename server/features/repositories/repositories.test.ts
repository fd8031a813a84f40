import { expect, test } from "vitest";
import type { Repository } from "../../../generated/gateway/types.ts";
import { createRepository, GitServer, registerRepository } from "../../test/fixtures/git-repository.ts";
import { useGateway } from "../../test/fixtures/shared-gateway.ts";

test("mirrors", async () => {
  const gateway = await useGateway();
  const server = await GitServer.start();
  for (const body of [
    { kind: "folder", location: await createRepository() },
    { kind: "git", location: await server.add("a/b") },
  ] as const) {
    const { id } = await registerRepository(gateway, body);
    expect(await (await gateway.request("GET", `/api/v1/repositories/${id}/branches`)).json()).toMatchObject({ items: [{ name: "main" }] });
    expect((await (await gateway.request("GET", `/api/v1/repositories/${id}`)).json()) as Repository).toMatchObject({ state: "ready" });
  }
});
