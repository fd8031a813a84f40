import { mkdir, mkdtemp, readFile, rm } from "node:fs/promises";
import { join } from "node:path";
import { expect, onTestFailed, onTestFinished, test } from "vitest";
import { DiminuendoClient, RestClient } from "../../clients/typescript/src/index.ts";
import { Person } from "../../server/test/fixtures/identity-gateway.ts";
import { ROOT } from "../build/bundles.ts";
import { API_KEY } from "../verify-agents/model/model-api.ts";
import { ScriptedModel } from "../verify-agents/model/scripted-model.ts";
import { AGENTS } from "../verify-agents/rig/agents.ts";
import { isIsolated } from "../verify-agents/rig/isolation.ts";
import { listedProgram } from "../verify-agents/rig/programs.ts";
import { ScriptedSession } from "../verify-agents/rig/scripted-session.ts";
import { CACHE, ImageStore } from "./testing/image-store.ts";
import { type Container, type ContainerProcess, runInContainer } from "./testing/run-container.ts";

/*
 * Builds the image, and the manual's example of a team's image. A second Vitest then runs this file with both containers, and with loopback
 * as its only network. It cannot use `testIsolated`, whose user namespace has no room for the image's user.
 */

const DOCKERFILE = join(ROOT, "deploy/Dockerfile");
const GATEWAY_URL = "http://localhost:8080";
/** Time limit of a call, which may wait for an agent to start on a busy machine. */
const CALL_LIMIT_MS = 150_000;
const ISOLATE = ["--net", "--pid", "--fork", "--kill-child", "--mount-proc", "sh", "-c", 'ip link set lo up && "$@" 2>&1; exit $?', "sh"];

/** Commands that use each tool, with their output. No command contains its output. */
const TOOLS = {
  [`curl -fsS "file://$PWD/word"`]: "one",
  [`python -m venv env && env/bin/pip --version | cut -d ' ' -f 1 | tr a-z A-Z`]: "PIP",
  [`printf '#include <Python.h>\\nint main() { printf("%%d", PY_MAJOR_VERSION * 111); }' > a.c && make -s a CFLAGS="$(python3-config --includes)" && ./a`]:
    "333",
  [`printf '#include <iostream>\\nint main() { std::cout << 6 * 7; }' > b.cc && make -s b && ./b`]: "42",
  [`ssh -G example.invalid 2>/dev/null | grep '^port'`]: "port 22",
  [`git init -q lfs && cd lfs && git lfs track -- big >/dev/null && cp ../word big && git add big && git show :big | tail -n 1`]: "size 4",
  [`sh -c 'exec ps -o stat= -p $$' | cut -c 1`]: "R",
  [`cp word old && echo two | diff old - | patch -s old && cat old`]: "two",
  [`env rg -o 'n.' word`]: "ne",
  [`jq -n '8 * 9'`]: "72",
  [`python -m zipfile -c word.zip word && unzip -p word.zip | tr a-z A-Z`]: "ONE",
  [`echo "$(locale charmap) $(printf 'é' | wc -m)"`]: "UTF-8 1",
};

/** Returns a script that prints the output of each command in angle brackets, and the output that is expected. */
function scriptOf(commands: Readonly<Record<string, string>>): { script: string; expected: string } {
  const lines = Object.keys(commands).map((command) => `printf '<%s>' "$(${command})"`);
  const outputs = Object.values(commands).map((output) => `<${output}>`);
  return { script: ['cd "$(mktemp -d)"; echo one > word', ...lines].join("\n"), expected: outputs.join("") };
}

async function statusOf(path: string): Promise<number> {
  return (await fetch(GATEWAY_URL + path)).status;
}

async function startGateway(container: Container, ...variables: string[]): Promise<ContainerProcess> {
  expect(isIsolated()).toBe(true);
  const command = [...container.Entrypoint, ...container.Cmd];
  const gateway = runInContainer(container, command, [`PUBLIC_URL=${GATEWAY_URL}`, "SANDBOX=required", ...variables]);
  onTestFailed(() => console.log(gateway.output()));
  // Accounts start after the gateway is ready.
  const statuses = () => Promise.all(["/ready", "/auth/.well-known/jwks.json"].map(statusOf));
  const isReady = expect.poll(statuses, { interval: 500 }).toEqual([200, 200]);
  await Promise.race([isReady, gateway.exitCode.then((code) => expect.fail(`The gateway has exited with ${code}.`))]);
  return gateway;
}

function testContainers({ ours, team }: Readonly<Record<"ours" | "team", Container>>): void {
  test("the image becomes healthy, and serves the console and the manual", async () => {
    const checkHealth = () => runInContainer(ours, ours.Healthcheck.Test.slice(1)).exitCode;
    expect(await checkHealth()).toBe(1);
    await startGateway(ours);
    expect(await checkHealth()).toBe(0);
    for (const path of ["/", "/docs/manual"]) expect(await statusOf(path), path).toBe(200);
  });

  test("the tools of the image work", async () => {
    const { script, expected } = scriptOf({ ...TOOLS, "id -un": "node" });
    const shell = runInContainer(ours, ["sh", "-c", script]);
    await shell.exitCode;
    expect(shell.output()).toBe(expected);
  });

  test("in a team's image, the first owner adds Claude Code, which uses all tools in its sandbox", async () => {
    const model = await ScriptedModel.start();
    onTestFinished(() => model.close());
    const gateway = await startGateway(team, "INTEGRATION_NETWORKS=127.0.0.1");
    const owner = new Person(GATEWAY_URL);
    await expect.poll(gateway.output).toContain("/join#");
    await owner.join(/\/join#([\w.-]+)/.exec(gateway.output())?.[1] ?? "", "ada@example.com");
    const access = { url: GATEWAY_URL, token: await owner.token() };

    const { entry, askingMode: modeId = "" } = AGENTS.claude(model.url);
    const body = { programId: listedProgram("claude").id, env: entry.env ?? {}, keys: { ANTHROPIC_API_KEY: API_KEY } };
    await new RestClient(access).agents.write({ agentType: "claude", body });
    const client = new DiminuendoClient({ ...access, requestTimeoutMs: CALL_LIMIT_MS, silenceGraceMs: CALL_LIMIT_MS });
    onTestFinished(() => client.close());
    await client.connect();
    const { id } = (await client.createSession({ agentType: "claude", settings: { modeId } })).session;

    const { script, expected } = scriptOf({ ...TOOLS, "id -un": "agent", "ruby -e 'print 2 ** 10'": "1024" });
    const { requests } = await new ScriptedSession(await client.join(id), model, "").run([{ run: script }]);
    const { messages } = JSON.parse(requests.at(-1)?.body ?? "") as { messages: { content: string | { type: string }[] }[] };
    const results = messages.flatMap(({ content }) =>
      typeof content === "string" ? [] : content.filter(({ type }) => type === "tool_result"),
    );
    expect(results).toMatchObject([{ content: expect.stringContaining(expected) }]);
  });
}

function testBuild(): void {
  test("the image and a team's image are built, and work without a network", async ({ task, skip }) => {
    skip(process.getuid?.() !== 0, "needs root");
    const [, example = ""] = /```dockerfile\n(.*?)```/s.exec(await readFile(join(ROOT, "docs/operate/image.md"), "utf8")) ?? [];
    const { packageName, version } = listedProgram("claude");
    expect(example).toContain(`${packageName}@${version}`);

    await mkdir(CACHE, { recursive: true });
    const folder = await mkdtemp(join(CACHE, "run-"));
    onTestFinished(() => rm(folder, { recursive: true, force: true }));
    const store = new ImageStore(folder);
    await store.prepare(DOCKERFILE);
    await store.build("diminuendo", `--file=${DOCKERFILE}`, `--ignorefile=${DOCKERFILE}.dockerignore`, ROOT);
    await store.buildText("team", example);

    const containers = JSON.stringify({ ours: await store.createContainer("diminuendo"), team: await store.createContainer("team") });
    const variables = [`PATH=${process.env["PATH"]}`, `HOME=${folder}`, `TMPDIR=${folder}`, "NO_COLOR=1", `IMAGE_CONTAINERS=${containers}`];
    const vitest = [process.execPath, "node_modules/vitest/vitest.mjs", "run", task.file.filepath];
    expect(await store.run("unshare", ...ISOLATE, "env", "-i", "-C", ROOT, ...variables, ...vitest)).toMatch(/Tests +3 passed \(3\)/);
  });
}

const containers = process.env["IMAGE_CONTAINERS"];
if (containers === undefined) testBuild();
else testContainers(JSON.parse(containers));
