import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test, vi } from "vitest";
import { testWith } from "../../../../scripts/test/needs.ts";
import { groupOf } from "../../process/process-table.ts";
import { testHost } from "../../testing/test-host.ts";
import { testTools } from "../testing/test-tools.ts";

const node = (script: string) => `${JSON.stringify(process.execPath)} -e ${JSON.stringify(script)}`;

test("a command runs in the workspace, and people see its output", async () => {
  const { root, output, call } = await testTools({ mode: "auto", environment: { TOKEN_OF_TENANT: "from the tenant" } });
  await writeFile(join(root, "f"), "");
  vi.stubEnv("GATEWAY_ONLY", "secret");
  const command = "ls; echo $TOKEN_OF_TENANT; echo [$GATEWAY_ONLY]; exit 3";
  expect(await call("run_command", { command })).toEqual({ text: "f\nfrom the tenant\n[]\n\n[Exit code 3.]", images: [], isError: false });
  delete process.env["GATEWAY_ONLY"];
  const [start] = output.of("tool_call_start");
  expect(start).toMatchObject({ toolName: "run_command", kind: "execute" });
  const streamed = output.of("terminal.stream");
  expect(streamed.map(({ data }) => data).join("")).toBe("f\nfrom the tenant\n[]\n");
  expect(streamed[0]?.toolCallId).toBe("call-1");
  expect(output.of("terminal.complete")).toMatchObject([{ exitCode: 3, toolCallId: "call-1" }]);
  expect(output.of("tool_result")[0]?.content).toEqual([{ type: "terminal", terminalId: streamed[0]?.terminalId }]);
  expect((await call("run_command", { command: "true" })).text).toBe("[The command succeeded without output.]");
  expect((await call("run_command", { command: "true", folder: ".." })).isError).toBe(true);
});

test("a model receives both ends of a long output, without colours and overwritten lines", async () => {
  const { call } = await testTools({ mode: "auto", contextTokens: 200 });
  const { text } = await call("run_command", {
    command: `${node("console.log('x'.repeat(1000))")}; printf '1%%\\r2%%\\r\\033[31mdone\\033[0m\\n'`,
  });
  expect(text).toMatch(/^x{50}\n\[… 906 characters omitted …]\nx{44}\ndone\n$/);
});

test("a command ends after its time limit, and with the turn", async () => {
  const { output, call } = await testTools({ mode: "auto" });
  const late = await call("run_command", { command: "echo started; sleep 60", timeout: 1 });
  expect(late.text).toBe("started\n\n[The command was killed because it ran longer than 1 s.]");
  const stop = new AbortController();
  const running = call("run_command", { command: "echo $$; sleep 60" }, stop.signal);
  await output.until(() => output.of("terminal.stream").length === 2);
  const shell = Number(output.of("terminal.stream")[1]?.data);
  stop.abort();
  expect(await running).toEqual({ text: "The turn was stopped.", images: [], isError: true });
  expect(await groupOf(shell)).toBeNull();
});

testWith("setsid")("processes that a command leaves behind end with the agent at the latest", async () => {
  const { tools, call } = await testTools({ mode: "auto" });
  const { text } = await call("run_command", { command: "setsid sleep 60 > /dev/null 2>&1 & echo $!" });
  await tools.close();
  expect(await groupOf(Number.parseInt(text, 10))).toBeNull();
});

test("in an editor's turn, commands run in the editor's terminal", async () => {
  const host = await testHost();
  const { output, call } = await testTools({ mode: "auto", host });
  await writeFile(join(host.folder, "of-the-editor"), "");
  expect((await call("run_command", { command: "ls" })).text).toBe("of-the-editor\n");
  expect(output.of("terminal.stream")).toMatchObject([{ data: "of-the-editor\n", toolCallId: "call-1" }]);
  expect(host.asked.at(-1)).toBe("release term-1");
  const stop = new AbortController();
  const running = call("run_command", { command: "sleep 60" }, stop.signal);
  await output.until(() => output.of("tool_call_update").length === 4);
  stop.abort();
  expect((await running).isError).toBe(true);
});
