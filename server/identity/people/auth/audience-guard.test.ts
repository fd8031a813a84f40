import { mkdir, rmdir, writeFile } from "node:fs/promises";
import { afterEach, expect, test, vi } from "vitest";
import { createLogger } from "../../../core/observability/logger.ts";
import { GatewayError } from "../../../core/request/gateway-error.ts";
import { ALONE } from "../../../core/util/gateways.ts";
import { temporaryFolder } from "../../../test/fixtures/temporary-folder.ts";
import { AudienceGuard, type AudienceGuardOptions, audienceFile, readAudiences } from "./audience-guard.ts";

const ISSUER = "https://login.example.com/";

afterEach(() => void vi.useRealTimers());

/** A guard over a data folder, and the lines of its log. */
async function openGuard(dataDir: string, options: Partial<AudienceGuardOptions> = {}) {
  const lines: Record<string, unknown>[] = [];
  const logger = createLogger("info", { write: (line) => void lines.push(JSON.parse(line) as Record<string, unknown>) });
  const clock = () => performance.now();
  const guard = await AudienceGuard.open({ configured: null, issuer: ISSUER, file: audienceFile(dataDir), logger, clock, ...options });
  return { guard, lines };
}

/** `in`, or the code that a token is rejected with. */
async function enter(guard: AudienceGuard, ...audiences: string[]): Promise<string> {
  return guard
    .admit(audiences, async () => "in")
    .catch((error: unknown) => {
      if (error instanceof GatewayError) return error.code;
      throw error;
    });
}

test("the audience of the first token is demanded from then on, after a restart too, which names it and its variable", async () => {
  const dataDir = await temporaryFolder();
  const { guard, lines } = await openGuard(dataDir);
  expect(lines).toMatchObject([{ level: "warn", variable: "AUTH_AUDIENCE" }]);
  for (const [audience, verdict] of [
    ["gateway", "in"],
    ["payroll", "AUTH_FAILED"],
    ["gateway", "in"],
  ] as const) {
    expect(await enter(guard, audience)).toBe(verdict);
  }
  expect(await enter(guard)).toBe("AUTH_FAILED");
  const next = await openGuard(dataDir);
  expect(next.lines).toMatchObject([{ level: "warn", audience: ["gateway"], variable: "AUTH_AUDIENCE" }]);
  expect(() => next.guard.check(["payroll"])).toThrow(GatewayError);
  expect(await enter(next.guard, "other", "gateway")).toBe("in");
  // What is configured counts, whatever is remembered.
  const configured = await openGuard(dataDir, { configured: ["payroll"] });
  expect([await enter(configured.guard, "payroll"), await enter(configured.guard, "gateway")]).toEqual(["in", "AUTH_FAILED"]);
  const open = await openGuard(dataDir, { configured: "*" });
  expect([await enter(open.guard, "payroll"), await enter(open.guard)]).toEqual(["in", "in"]);
});

test.each<[string, string[], string[], string[]]>([
  ["several", ["gateway", "reports"], ["reports"], ["account"]],
  ["one of Keycloak's own among them", ["gateway", "account"], ["gateway"], ["account"]],
  ["only Keycloak's own", ["realm-management", "account"], ["account"], ["payroll"]],
  [
    "Auth0's userinfo among them",
    ["https://a.example", "https://x.auth0.com/userinfo"],
    ["https://a.example"],
    ["https://x.auth0.com/userinfo"],
  ],
  ["none", [], [], ["payroll"]],
  ["Keycloak's broker and management among them", ["accounts", "broker", "realm-management"], ["accounts"], ["broker", "realm-management"]],
])("of a first token with %s, what every application has decides only where there is nothing else", async (_name, first, good, bad) => {
  const { guard } = await openGuard(await temporaryFolder());
  expect([await enter(guard, ...first), await enter(guard, ...good), await enter(guard, ...bad)]).toEqual(["in", "in", "AUTH_FAILED"]);
});

test("of two first tokens at the same moment one decides, and who was not admitted does not", async () => {
  const { guard } = await openGuard(await temporaryFolder());
  const stranger = guard.admit(["payroll"], () => Promise.reject(new Error("no member")));
  const others = [enter(guard, "gateway"), enter(guard, "payroll"), enter(guard, "gateway")];
  await expect(stranger).rejects.toThrow("no member");
  expect(await Promise.all(others)).toEqual(["in", "AUTH_FAILED", "in"]);
});

test("an audience that cannot be written is demanded all the same, and written when there is room", async () => {
  vi.useFakeTimers({ toFake: ["performance"] });
  const dataDir = await temporaryFolder();
  const file = audienceFile(dataDir);
  await mkdir(`${file}.new`);
  const { guard, lines } = await openGuard(dataDir);
  expect([await enter(guard, "gateway"), await enter(guard, "payroll")]).toEqual(["in", "AUTH_FAILED"]);
  expect(lines).toContainEqual(expect.objectContaining({ level: "error", file }));
  await rmdir(`${file}.new`);
  vi.advanceTimersByTime(30_000);
  expect(await enter(guard, "gateway")).toBe("in");
  expect(Object.values(await readAudiences(file))).toEqual([["gateway"]]);
});

test.each(["", "{", "[]", '{"https://login.example.com":"gateway"}', "null"])(
  "a file that holds %j is named, and written again",
  async (text) => {
    const dataDir = await temporaryFolder();
    await writeFile(audienceFile(dataDir), text);
    const { guard, lines } = await openGuard(dataDir);
    expect(lines[0]).toMatchObject({ level: "error", file: audienceFile(dataDir) });
    expect(await enter(guard, "gateway")).toBe("in");
    expect((await openGuard(dataDir)).lines).toMatchObject([{ audience: ["gateway"] }]);
  },
);

test("each issuer has its own audience, and keeps it while another one is configured", async () => {
  const dataDir = await temporaryFolder();
  const at = async (issuer: string) => (await openGuard(dataDir, { issuer })).guard;
  expect(await enter(await at(ISSUER), "gateway")).toBe("in");
  expect(await enter(await at("https://other.example"), "payroll")).toBe("in");
  expect(await enter(await at(ISSUER.slice(0, -1)), "payroll")).toBe("AUTH_FAILED");
});

test("a gateway of a cluster demands the audience that another one has stored, and logs rejections with pauses", async () => {
  const dataDir = await temporaryFolder();
  let now = 0;
  const { guard, lines } = await openGuard(dataDir, { gateways: { ...ALONE, isCluster: true }, clock: () => now });
  await enter((await openGuard(dataDir)).guard, "gateway");
  const warnings: number[] = [];
  for (now of [0, 29_999, 30_000]) {
    expect(await enter(guard, "payroll")).toBe("AUTH_FAILED");
    warnings.push(lines.filter(({ expected }) => expected !== undefined).length);
  }
  expect([warnings, await enter(guard, "gateway")]).toEqual([[1, 1, 2], "in"]);
});
