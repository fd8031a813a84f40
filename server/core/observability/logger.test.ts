import { expect, test } from "vitest";
import { createLogger, type Logger } from "./logger.ts";

/** Creates a logger that collects its lines. */
function kept(): { logger: Logger; lines: Record<string, unknown>[] } {
  const lines: Record<string, unknown>[] = [];
  const logger = createLogger("info", {
    write(line) {
      expect(line).toMatch(/^\{.*\}\n$/);
      lines.push(JSON.parse(line) as Record<string, unknown>);
    },
  });
  return { logger, lines };
}

test("a line is JSON with the name of its level, the time and the fields", () => {
  const { logger, lines } = kept();
  logger.child({ tenantId: "acme" }).warn({ path: "/srv/x", count: 3, nothing: null }, "it happened");
  logger.debug("not this one");
  expect(lines).toEqual([
    {
      level: "warn",
      time: expect.stringMatching(/^\d{4}-.*Z$/),
      tenantId: "acme",
      path: "/srv/x",
      count: 3,
      nothing: null,
      msg: "it happened",
    },
  ]);
});

test("a timeout is logged with its name, message and stack only", () => {
  const { logger, lines } = kept();
  logger.warn({ error: new DOMException("It took too long.", "TimeoutError") }, "x");
  expect(lines[0]?.["error"]).toEqual({ type: "TimeoutError", message: "It took too long.", stack: expect.any(String) });
});

test("fields with the name of a secret are redacted at any depth", () => {
  const { logger, lines } = kept();
  logger.info({ token: "abc", env: { HOME: "/x" }, agent: { env: ["x"], headers: { authorization: "abc", cookie: "a=b" } } }, "x");
  logger.info({ env: { HOME: "/x" } }, "x");
  expect(lines[0]).toMatchObject({
    token: "[redacted]",
    env: "[redacted]",
    agent: { env: "[redacted]", headers: { authorization: "[redacted]", cookie: "[redacted]" } },
  });
  expect(lines[1]).toMatchObject({ env: "[redacted]" });
});

test("secrets in fields and in the message are redacted", () => {
  const { logger, lines } = kept();
  const child = logger.child({ address: "http://me:pw@host" });
  child.error({ error: { text: 'said "Bearer abc"\nghs_abcdefghij', list: ["password=abc"] } }, "no postgres://user:pw@host");
  expect(lines[0]).toMatchObject({
    address: "http://[redacted]@host",
    error: { text: 'said "Bearer [redacted]"\n[redacted]', list: ["password=[redacted]"] },
    msg: "no postgres://[redacted]@host",
  });
});

test("an error is logged with its stack and its fields, without secrets", () => {
  const { logger, lines } = kept();
  const cause = new Error("token: abc");
  logger.error(
    { error: Object.assign(new Error("cannot reach redis://:pw@host", { cause }), { code: "ECONN", args: ["--token=abc"] }) },
    "x",
  );
  const error = lines[0]?.["error"] as Record<string, string>;
  expect(error).toMatchObject({ type: "Error", code: "ECONN", args: ["--token=[redacted]"] });
  expect(error["message"]).toBe("cannot reach redis://[redacted]@host: token: [redacted]");
  expect(error["stack"]).toContain("logger.test.ts");
  expect(error["stack"]).not.toMatch(/:pw@|: abc/);
});
