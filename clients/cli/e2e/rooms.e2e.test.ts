import { once } from "node:events";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import { RestClient } from "#sdk";
import { shareGateway } from "../../testing/gateway-process.ts";
import { CommandProcess } from "../testing/command-process.ts";

const gateway = shareGateway();

async function start(args: readonly string[], input = ""): Promise<CommandProcess> {
  return new CommandProcess(["rooms", ...args], { input, env: { DIMINUENDO_URL: (await gateway()).url } });
}

const run = async (...args: readonly string[]) => (await start(args)).result;

test("a room is created, shown, written to, watched and deleted", async () => {
  const file = join((await gateway()).dataDir, "room.json");
  await writeFile(
    file,
    JSON.stringify({ name: "Help \u001b[2Jdesk", agents: [{ agentType: "echo", events: ["ask"], answerEvent: "say" }] }),
  );
  const options = ["--event", "ask", "--backend-only", "say", "--droppable", "typing", "--history", "5", "--max-size", "3", "--file", file];
  expect(await run("create", "help", ...options)).toMatchObject({ code: 0, errors: "Created the room help.\n" });
  const rest = new RestClient({ url: (await gateway()).url });
  const { createdBy = "" } = (await rest.rooms.read({ roomId: "help" })).body;
  const [listed, invited, piped, broken, unknown, hidden] = await Promise.all([
    run("list"),
    run("invite", "help", createdBy),
    (await start(["send", "help", "say", "-"], '{"text": "Hi\\n\\u009b"}')).result,
    run("send", "help", "say", "Hello"),
    run("send", "help", "jump"),
    run("create", "secret", ...options, "--private", "--droppable", "ask"),
  ]);
  expect(listed.output).toMatch(/^help +0 of 3 +public +Help desk$/m);
  expect([invited.code, piped.errors]).toEqual([0, "Sent event 1.\n"]);
  expect(hidden).toMatchObject({ code: 1, errors: expect.stringContaining("must not be a droppable event") });
  expect(broken).toMatchObject({ code: 2, errors: expect.stringContaining("DATA is not valid JSON.") });
  expect(unknown).toMatchObject({ code: 1, errors: expect.stringContaining("does not accept events named 'jump'") });

  const [shown, stored] = await Promise.all([run("show", "help"), run("watch", "help", "--all", "--limit", "1")]);
  expect(shown.output).toMatch(
    /^Events +ask, the last 5 stored\n +say, .*, backend only\n +typing, droppable\nAgents +echo answers ask with say\nInvited +\S+\nPresent /m,
  );
  expect(stored).toMatchObject({ code: 0, output: expect.stringMatching(/^[\d:]{8} {2}\S+ {2}say {2}\{"text":"Hi\\n"\}\n$/) });

  const issued = await run("token", "eve", "--room", "help", "--send", "say", "--seconds", "60");
  expect([issued.output, (await run("revoke", "eve")).code]).toEqual([expect.stringMatching(/^dimrt\.\S+\n$/), 0]);

  const watching = await start(["watch", "help", "--all", "--json"]);
  await once(watching.child.stdout ?? watching.child, "readable");
  await rest.rooms.trigger({ roomId: "help", body: { event: "say", data: 2 } });
  expect(await run("delete", "help", "--yes")).toMatchObject({ code: 0 });
  const { code, output, errors } = await watching.result;
  expect([code, errors]).toEqual([1, "The room was deleted, or you may not see it any longer.\n"]);
  expect(JSON.parse(`[${output.trim().replace("\n", ",")}]`)).toMatchObject([{ data: { text: "Hi\n\u009b" } }, { seq: 2, data: 2 }]);
});
