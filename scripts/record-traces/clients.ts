import { execFile } from "node:child_process";
import { homedir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";
import { DiminuendoClient } from "../../clients/typescript/src/index.ts";
import { startBrowser } from "../bench/browser.ts";
import { ROOT } from "../build/bundles.ts";
import { packageName } from "./conversation.ts";

/* Conversations of real clients. Each function returns the names and versions of its programs. */

const CLI = join(ROOT, "clients/cli/diminuendo.js");
const TIMEOUT_MS = 60_000;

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

async function run(program: string, args: readonly string[], input = ""): Promise<string> {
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

export async function withPython(url: string): Promise<string> {
  const version = await run(join(process.env["PYTHON_ENVIRONMENT"] ?? "", "bin/python"), ["-c", PYTHON_PROGRAM, url]);
  return `the Python SDK of ${packageName(".")} on Python ${version}`;
}

export async function withCli(url: string): Promise<string> {
  await run(process.execPath, [CLI, "chat", "--url", url, "--agent", "echo"], "Hello from the terminal\n");
  await run(process.execPath, [CLI, "chat", "--url", url, "--continue"], "And once more\n");
  return `the command chat of ${packageName(".")}`;
}

export async function withAcpx(url: string): Promise<string> {
  const bridge = `"${process.execPath}" "${CLI}" acp --url ${url} --agent coding-agent`;
  await run(process.execPath, [join(ROOT, "node_modules/acpx/dist/cli.js"), "--agent", bridge, "--approve-all", "exec", "Write something"]);
  return `${packageName("node_modules/acpx")}, through the command acp of ${packageName(".")}`;
}

/** Runs two turns, with a reload between them. The SDK creates the session. */
export async function withConsole(url: string): Promise<string> {
  const client = new DiminuendoClient({ url });
  await client.connect();
  const { id } = (await client.createSession({ agentType: "echo", name: "Console" })).session;
  client.close();
  const browser = await startBrowser();
  const page = await browser.newPage();
  page.setDefaultTimeout(TIMEOUT_MS);
  for (const text of ["Hello from the browser", "After a reload"]) {
    const [socket] = await Promise.all([page.waitForEvent("websocket"), page.goto(`${url}/s/${id}`)]);
    const field = page.getByRole("main").getByRole("textbox");
    await field.fill(text);
    const end = socket.waitForEvent("framereceived", ({ payload }) => payload.includes(`"finalText":"${text}"`));
    await Promise.all([end, field.press("Enter")]);
  }
  await browser.close();
  return `the console of ${packageName(".")} in Chromium ${browser.version()}`;
}
