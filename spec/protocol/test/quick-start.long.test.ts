import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";
import { type Block, blocksOf, Terminal } from "./quick-start.ts";

/* Follows the readme from an empty folder, with its commands and code as they stand. */

const ROOT = fileURLToPath(new URL("../../../", import.meta.url));

/** Returns the files in code blocks. The paragraph above each ends with the name. */
function filesIn(blocks: readonly Block[]): [name: string, code: string][] {
  return blocks
    .filter(({ language }) => ["typespec", "yaml", "ts"].includes(language))
    .map(({ above, code }) => [
      above
        .match(/`[\w-]+\.\w+`/g)
        ?.at(-1)
        ?.slice(1, -1) ?? "",
      code,
    ]);
}

test("the quick start leads to a server and a client that talk, and to types that agree", async () => {
  const [start, rpc] = [await blocksOf("Quick start"), await blocksOf("JSON-RPC")];
  const commands = start.filter(({ language }) => language === "sh").map(({ code }) => code);
  const [pack = "", create = "", serve = "", call = "", check = ""] = commands;
  expect(commands).toHaveLength(5);
  await using terminal = await Terminal.open();
  expect(await terminal.run(pack, ROOT)).toMatchObject({ code: 0 });
  expect(await terminal.run(create, ROOT)).toMatchObject({ code: 0 });
  for (const [name, code] of filesIn([...start, ...rpc])) await terminal.write(name, code);

  await terminal.serve(serve, "8787");
  expect(await terminal.run(call)).toEqual({ code: 0, output: start.find(({ language }) => language === "text")?.code });

  await terminal.serve("npx tsp compile sums.tsp; node sums-server.ts", "8788");
  expect(await terminal.run("node sums-client.ts")).toEqual({ code: 0, output: "7\n" });

  expect(await terminal.run(check.replace("client.ts", "client.ts sums-server.ts sums-client.ts"))).toEqual({ code: 0, output: "" });
}, 900_000);
