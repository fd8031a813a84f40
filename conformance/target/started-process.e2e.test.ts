import { expect, test } from "vitest";
import { StartedProcess } from "./started-process.ts";

test("an address that the server was given, and logs before it listens, is not taken for its own", async () => {
  const script = `
    console.error("failed to fetch the keys of", process.env.AUTH_URL);
    console.log(JSON.stringify({ store: process.env.CONCORDANCE_URL.split(",")[1] }));
    console.log("listens on http://127.0.0.1:7003 now");
    setInterval(() => undefined, 1000);`;
  const env = { AUTH_URL: "http://127.0.0.1:7000", CONCORDANCE_URL: "http://127.0.0.1:7001,http://127.0.0.1:7002" };
  const server = await StartedProcess.start({ command: [process.execPath, "-e", script], env });
  expect([server.url, server.port]).toEqual(["http://127.0.0.1:7003", 7003]);
  expect(await server.end("SIGKILL")).toBe("SIGKILL");
});
