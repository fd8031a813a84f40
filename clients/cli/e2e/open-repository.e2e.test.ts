import { execFile } from "node:child_process";
import { once } from "node:events";
import { mkdir, mkdtemp, readdir, readFile, realpath, rename, rm, writeFile } from "node:fs/promises";
import { type AddressInfo, createServer } from "node:net";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { expect, onTestFinished } from "vitest";
import { testWith } from "../../../scripts/test/needs.ts";
import { localGatewayUrl, userDataFolder } from "../gateway/local-gateway.ts";

const COMMAND = fileURLToPath(new URL("../diminuendo.js", import.meta.url));
const run = promisify(execFile);

testWith("Linux", "script")(
  "two commands in terminals share one gateway and one registration, and leave the repository as it is",
  async () => {
    const home = await realpath(await mkdtemp(join(tmpdir(), "open-")));
    const [project, bin] = [join(home, "my project"), join(home, "bin")];
    for (const folder of [join(project, "src"), bin]) await mkdir(folder, { recursive: true });
    await writeFile(join(bin, "gemini"), "#!/bin/sh\n", { mode: 0o755 });
    await writeFile(join(bin, "browser"), '#!/bin/sh\necho "$1" >> ~/opened\n', { mode: 0o755 });
    await run("git", ["init", "-q", project]);
    const PATH = `${bin}:${dirname(process.execPath)}:/usr/bin:/bin`;
    const provider = { GEMINI_API_KEY: "made-up", GOOGLE_GEMINI_BASE_URL: "http://127.0.0.1:1" };
    const env = {
      ...provider,
      PATH,
      HOME: home,
      COMMAND,
      BROWSER: "browser",
      DIMINUENDO_PORT: "0",
      DIMINUENDO_ALLOWED_ORIGINS: "http://localhost:5173",
      ALLOWED_ORIGINS: "http://localhost:3000",
      DATABASE_URL: "of the project",
      NODE_ENV: "production",
    };
    const diminuendo = async (...args: string[]) => (await run(process.execPath, [COMMAND, ...args], { cwd: project, env })).stdout;
    onTestFinished(async () => {
      await diminuendo("stop");
      await rm(home, { recursive: true, force: true, maxRetries: 5 });
    });
    const inTerminal = async (cwd: string) => (await run("script", ["-qc", 'node "$COMMAND"', "/dev/null"], { cwd, env })).stdout;

    const withoutGit = run(process.execPath, [COMMAND, "--no-sandbox"], { cwd: project, env: { ...env, PATH: bin } });
    await expect(withoutGit).rejects.toMatchObject({ stderr: expect.stringContaining("Git is not on your PATH") });
    await writeFile(join(userDataFolder(env), "gateway.log"), "crashed");
    const outputs = await Promise.all([inTerminal(project), inTerminal(join(project, "src"))]);

    expect(
      outputs.filter((output) => output.includes("Started a gateway")),
      outputs.join(""),
    ).toHaveLength(1);
    expect(await readFile(join(userDataFolder(env), "gateway.log.1"), "utf8")).toBe("crashed");
    expect(outputs[0]).toContain("Agents run without a sandbox");
    await mkdir(join(home, ".claude/local"), { recursive: true });
    await writeFile(join(home, ".claude/local/claude"), "#!/bin/sh\n", { mode: 0o755 });
    expect(await diminuendo("--no-sandbox")).toMatch(/^A gateway runs.*\nAgents run without a sandbox.*\n.*started without claude\./);
    const report = await run(process.execPath, [COMMAND, "doctor"], { cwd: project, env: { PATH, HOME: home } }).catch((error) => error);
    for (const fact of [`running at ${localGatewayUrl(env)}`, userDataFolder(env), "gemini"]) expect(report.stdout).toContain(fact);
    const others = { ...env, DIMINUENDO_PORT: "1", DIMINUENDO_ALLOWED_ORIGINS: env.ALLOWED_ORIGINS };
    await expect(run(process.execPath, [COMMAND, "--no-sandbox"], { cwd: project, env: others })).rejects.toMatchObject({
      stdout: expect.stringContaining("DIMINUENDO_PORT=1 is not used"),
      stderr: expect.stringContaining("started without http://localhost:3000"),
    });
    await expect(diminuendo("--sandbox", "--no-sandbox")).rejects.toMatchObject({ code: 2 });
    expect(await diminuendo("agents")).toContain("gemini");
    const agents = JSON.parse(await readFile(join(userDataFolder(env), "found-agents.json"), "utf8"));
    expect(agents.gemini.passEnv).toEqual(Object.keys(provider));
    expect((await readdir(project)).sort()).toEqual([".git", "src"]);
    await expect(diminuendo()).rejects.toMatchObject({ code: 2 });
    expect(await diminuendo("restart")).toContain("has restarted");
    const statusFor = async (origin: string) => (await fetch(`${localGatewayUrl(env)}/api/v1/sessions`, { headers: { origin } })).status;
    expect(await Promise.all([env.DIMINUENDO_ALLOWED_ORIGINS, env.ALLOWED_ORIGINS].map(statusFor))).toEqual([200, 403]);
    const [file, stopped] = ["process", "stopped-process"].map((name) => join(userDataFolder(env), name)) as [string, string];
    expect(await diminuendo("stop")).toContain("has stopped");
    expect(localGatewayUrl(env)).toBeNull();
    // A crash leaves the record.
    await rename(stopped, file);
    const advice = `${localGatewayUrl(env)} cannot be reached. To start it again, run diminuendo in a repository.`;
    await expect(diminuendo("agents")).rejects.toMatchObject({ stderr: expect.stringContaining(advice) });
    // A listener that is not found among the user's own receives nothing.
    let received = "";
    const stranger = createServer((socket) => socket.on("data", (data) => (received += data))).listen(0, "127.0.0.2");
    onTestFinished(() => void stranger.close());
    await once(stranger, "listening");
    await writeFile(file, `1 start http://127.0.0.2:${(stranger.address() as AddressInfo).port} 0.0.0\n`);
    await expect(diminuendo("agents")).rejects.toMatchObject({ stderr: expect.stringContaining("cannot be reached") });
    expect(received).toBe("");
    const [first, second] = outputs.map((output) => /Open (\S+)/.exec(output)?.[1]);
    expect(first, outputs.join("")).toMatch(/^http:\/\/127\.0\.0\.1:\d+\/\?repository=/);
    expect(second).toBe(first);
    expect(await readFile(join(home, "opened"), "utf8")).toBe(`${first}\n`.repeat(3));
  },
  120_000,
);
