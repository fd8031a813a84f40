import { execFile } from "node:child_process";
import { mkdtemp } from "node:fs/promises";
import { homedir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";
import { buildGo, buildJava } from "../../clients/testing/toolchains.ts";
import { DiminuendoClient } from "../../clients/typescript/src/index.ts";
import { ConditionWaiter } from "../../conformance/clients/condition-waiter.ts";
import { Driver } from "../../conformance/clients/driver.ts";
import { startBrowser } from "../bench/browser.ts";
import { ROOT } from "../build/bundles.ts";
import { packageName, TIMEOUT_MS } from "./conversation.ts";

/* Conversations of real clients. Each function returns the names and versions of its programs. */

const CLI = join(ROOT, "clients/cli/diminuendo.js");

const PYTHON_PROGRAM = `
import asyncio, platform, sys
from diminuendo import Cursor, GatewayClient

async def main():
    async with GatewayClient(sys.argv[1]) as client:
        id = (await client.create_session(agent_type="echo", name="Python"))["session"]["id"]
        session = await client.join(id, Cursor(0))
        await (await session.run_turn("Grüße from Python 🐍", when_busy="queue")).ended()
        await client.get_history(session_id=id)
        await client.get_events(session_id=id, limit=2)
        await client.list_files(session_id=id)
        await client.manage_members(action="list")
        await client.rename_session(session_id=id, name="Ünïque 🎈")
        for change in [client.archive_session] * 2 + [client.unarchive_session] * 2:
            await change(session_id=id)
        await client.list_sessions()
        await client.delete_session(session_id=id)
    print(platform.python_version())

asyncio.run(main())
`;

/** Takes a prompt that writes `notes.txt`, and one that asks for permission. */
export const PYTHON_WITH_AGENT = `
import asyncio, platform, sys
from diminuendo import Cursor, GatewayClient

async def main():
    async with GatewayClient(sys.argv[1]) as client:
        id = (await client.create_session(agent_type="claude", name="Python"))["session"]["id"]
        session = await client.join(id, Cursor(0))
        async for event in await session.run_turn(sys.argv[2]):
            if event["type"] == "permission_requested":
                option = next(one for one in event["options"] if one["kind"] == "allow_once")
                await client.answer_question(session_id=id, request_id=event["requestId"], option_id=option["optionId"])
        await client.read_file(session_id=id, path="notes.txt")
        await client.file_history(session_id=id, path="notes.txt")
        await client.file_at_iteration(session_id=id, path="notes.txt", iteration=1)
        async for event in await session.run_turn(sys.argv[3]):
            if event["type"] == "permission_requested":
                await client.steer(session_id=id, content="wait")
                await client.stop_turn(session_id=id)
    print(platform.python_version())

asyncio.run(main())
`;

/** Runs a program, and returns its output. */
export async function run(program: string, args: readonly string[], input = ""): Promise<string> {
  const env = { ...process.env, PYTHONPATH: join(ROOT, "clients/python/src") };
  const running = promisify(execFile)(program, args, { cwd: homedir(), env, timeout: TIMEOUT_MS });
  running.child.stdin?.end(input);
  return (await running).stdout.trim();
}

/** Misses a turn of a second client, and resumes from its cursor. @param prompt prepares a text that the agent will repeat */
export async function withTypeScript(url: string, agentType = "echo", prompt = (text: string) => text): Promise<string> {
  const [client, other] = [new DiminuendoClient({ url }), new DiminuendoClient({ url })];
  await client.connect();
  const { id } = (await client.createSession({ agentType })).session;
  const session = await client.join(id, { afterSeq: 0 });
  await (await session.runTurn(prompt("Hello there"))).ended;
  const { cursor } = session;
  await session.leave();
  await other.connect();
  await (await (await other.join(id)).runTurn(prompt("While you were away"))).ended;
  other.close();
  await (await (await client.join(id, cursor)).runTurn(prompt("Back again"))).ended;
  await client.getHistory({ sessionId: id });
  client.close();
  return packageName("clients/typescript");
}

export async function withPython(url: string, program = PYTHON_PROGRAM, ...args: string[]): Promise<string> {
  const version = await run(join(process.env["PYTHON_ENVIRONMENT"] ?? "", "bin/python"), ["-c", program, url, ...args]);
  return `the Python SDK of ${packageName(".")} on Python ${version}`;
}

export async function withCli(url: string): Promise<string> {
  await run(process.execPath, [CLI, "chat", "--url", url, "--agent", "echo"], "Hello from the terminal\n");
  await run(process.execPath, [CLI, "chat", "--url", url, "--continue"], "And once more\n");
  return `the command chat of ${packageName(".")}`;
}

export async function withAcpx(url: string, agentType = "coding-agent", prompt = "Write something"): Promise<string> {
  const bridge = `"${process.execPath}" "${CLI}" acp --url ${url} --agent ${agentType}`;
  await run(process.execPath, [join(ROOT, "node_modules/acpx/dist/cli.js"), "--agent", bridge, "--approve-all", "exec", prompt]);
  return `${packageName("node_modules/acpx")}, through the command acp of ${packageName(".")}`;
}

/** Runs two turns, with a reload between them. The SDK creates the session. */
export async function withConsole(url: string, agentType = "echo", prompt = (text: string) => text): Promise<string> {
  const client = new DiminuendoClient({ url });
  await client.connect();
  const { id } = (await client.createSession({ agentType, name: "Console" })).session;
  client.close();
  const browser = await startBrowser();
  const page = await browser.newPage();
  page.setDefaultTimeout(TIMEOUT_MS);
  for (const text of ["Hello from the browser", "After a reload"].map(prompt)) {
    const [socket] = await Promise.all([page.waitForEvent("websocket"), page.goto(`${url}/s/${id}`)]);
    const field = page.getByRole("main").getByRole("textbox");
    await field.fill(text);
    const end = socket.waitForEvent("framereceived", ({ payload }) => payload.includes(`"finalText":"${text}"`));
    await Promise.all([end, field.press("Enter")]);
  }
  await browser.close();
  return `the console of ${packageName(".")} in Chromium ${browser.version()}`;
}

/** Authenticates with a message, and checks the connection. */
export async function withToken(url: string, token: string): Promise<string> {
  const client = new DiminuendoClient({ url, token });
  await client.connect();
  await client.ping();
  client.close();
  return packageName("clients/typescript");
}

/** Runs a turn through the conformance driver of an SDK, renames its session, and reads its events. */
export async function withDriver(url: string, language: "Go" | "Java", request: { agentType: string; text: string }): Promise<string> {
  const build = await (language === "Go" ? buildGo : buildJava)(await mkdtemp(join(homedir(), "sdk-")), {});
  const driver = new Driver(build.driver, new ConditionWaiter(TIMEOUT_MS));
  const perform = async (command: string, fields: Record<string, unknown>) => {
    const outcome = await driver.outcomeOf(driver.send(command, fields), command);
    if ("error" in outcome) throw new Error(outcome.error.message);
    return outcome.result;
  };
  await perform("open", { url, options: { minDelayMs: 100, maxDelayMs: 1000 } });
  const { sessionId } = (await perform("turns_run", { request })) as { sessionId: string };
  for (const action of ["update", "read"]) await perform("use", { action, sessionId, text: language });
  await perform("follow_session", { as: "log", sessionId, afterSeq: 0 });
  for (let type: unknown; type !== "turn_complete";) {
    type = (await driver.take("log", "loop", 1))[0]?.["type"];
    if (type === undefined) throw new Error("The stream lacks the end of the turn.");
  }
  await driver.end();
  return `the ${language} SDK of ${packageName(".")}`;
}
