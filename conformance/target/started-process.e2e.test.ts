import { expect, test } from "vitest";
import { StartedProcess } from "./started-process.ts";

test("an address that the server was given, and logs before it listens, is not taken for its own", async () => {
  const script = `
    console.error("failed to fetch the keys of", process.env.AUTH_URL);
    console.log(JSON.stringify({ store: process.env.CONCORDANCE_URL.split(",")[1] }));
    const server = http.createServer((_, response) => response.end("own"));
    server.listen(0, "127.0.0.1", () => console.log("listens on http://127.0.0.1:" + server.address().port + " now"));`;
  const env = { AUTH_URL: "http://127.0.0.1:7000", CONCORDANCE_URL: "http://127.0.0.1:7001,http://127.0.0.1:7002" };
  const server = await StartedProcess.start({ command: [process.execPath, "-e", script], env });
  expect(server.url).toBe(`http://127.0.0.1:${server.port}`);
  expect(await (await fetch(server.url)).text()).toBe("own");
  expect(await server.end("SIGKILL")).toBe("SIGKILL");
});

test("a server that prints its address, and exits before it listens, has not started", async () => {
  const script = `console.log("starting on http://127.0.0.1:0"); setTimeout(() => { console.log("no database"); process.exitCode = 4; }, 100)`;
  const starting = StartedProcess.start({ command: [process.execPath, "-e", script], env: {} });
  await expect(starting).rejects.toThrow(/ended with 4:\nstarting on .*\nno database/);
});
