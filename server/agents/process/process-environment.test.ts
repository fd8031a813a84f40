import { expect, test } from "vitest";
import { minimalEnvironment, userEnvironment, withUserEnvironment } from "./process-environment.ts";

const GATEWAY = { PATH: "/bin", HOME: "/home/me", TERM: "xterm", API_KEY: "secret", DATA_DIR: "data", TOKEN: "other" };

test("nothing of the gateway's environment is handed on but what every program needs", () => {
  expect(minimalEnvironment(GATEWAY)).toEqual({ PATH: "/bin", HOME: "/home/me", TERM: "xterm" });
});

test("what is named is handed on, where it is there", () => {
  expect(minimalEnvironment(GATEWAY, ["API_KEY", "MISSING"])).toEqual({ PATH: "/bin", HOME: "/home/me", TERM: "xterm", API_KEY: "secret" });
});

test("a gateway that a user has started keeps their variables apart from its own, and hands on their toolchains", () => {
  const [own, user] = [
    { PORT: "8080", DATA_DIR: "data", JAVA_HOME: "/jdk" },
    { PORT: "3000", JAVA_HOME: "/jdk", EMPTY: "" },
  ];
  const gateway = withUserEnvironment(own, user);
  expect(gateway).toMatchObject(own);
  expect([userEnvironment(gateway), userEnvironment(own)]).toEqual([user, null]);
  expect([minimalEnvironment(gateway), minimalEnvironment(own)]).toEqual([{ JAVA_HOME: "/jdk" }, {}]);
});
