import { expect, test } from "vitest";
import { CHECKS, EMAILS_OF_ADDRESS, EMAILS_TO_RECIPIENT, NEW_ACCOUNTS, OTHERS, RateLimits, STARTS } from "./rate-limits.ts";

interface Asked {
  /** Holder of the cookie. */
  readonly as?: string;
  readonly body?: object;
  readonly address?: string;
  readonly handle?: () => Promise<Response>;
}

function limited() {
  const clock = { now: 1000 };
  const limits = new RateLimits({
    now: () => clock.now,
    callers: {
      signInOf: async (headers) => headers.get("cookie"),
      applicationOf: async () => null,
      accountsOf: async (headers) => headers.get("cookie")?.split("+") ?? [],
    },
  });
  const ask = (path: string, { as, body = {}, address = "office", handle = async () => Response.json({}) }: Asked = {}) => {
    const init = { method: "POST", body: JSON.stringify(body), headers: as === undefined ? {} : { cookie: as } };
    return limits.limited({ request: new Request("http://localhost/", init), path, address }, handle);
  };
  const statuses = async (count: number, send: (index: number) => Promise<Response>) =>
    (await Promise.all(Array.from({ length: count }, (_, index) => send(index)))).map(({ status }) => status).toSorted();
  return { clock, ask, statuses };
}

const handle = async () => Response.json({ code: "WRONG" }, { status: 401 });
const times = (count: number, status: number) => Array<number>(count).fill(status);

test("a sign-in has its own number of requests in each window, and every response says what is left", async () => {
  const { clock, ask, statuses } = limited();
  expect((await ask("/access-token", { as: "ada" })).headers.get("ratelimit")).toBe('"read";r=99;t=60');
  clock.now += 59_999;
  expect(await statuses(OTHERS.max, () => ask("/access-token", { as: "ada" }))).toEqual([...times(OTHERS.max - 1, 200), 429]);
  expect((await ask("/access-token", { as: "ada", address: "home" })).headers.get("x-retry-after")).toBe("1");
  expect((await ask("/access-token", { as: "bob" })).status).toBe(200);
  clock.now += 1;
  expect((await ask("/access-token", { as: "ada" })).headers.get("ratelimit")).toBe('"read";r=99;t=60');
});

test.each([
  ["/sign-in/email", CHECKS],
  ["/sign-up/email", CHECKS],
  ["/reset-password", CHECKS],
  ["/passkey/verify-authentication", CHECKS],
  ["/access-token", OTHERS],
  ["/device/token", OTHERS],
  ["/sso/callback/main.acme", OTHERS],
])("failures at %s count per address and keep their reason, and what is valid passes", async (path, { max }) => {
  const { ask, statuses } = limited();
  expect(await statuses(200, () => ask(path))).toEqual(times(200, 200));
  expect(await statuses(max + 1, () => ask(path, { handle }))).toEqual([...times(max, 401), 429]);
  expect(await (await ask(path, { handle })).json()).toMatchObject({ code: "WRONG" });
  expect(await statuses(200, () => ask(path))).toEqual(times(200, 200));
  expect((await ask(path, { handle, address: "home" })).status).toBe(401);
});

test("devices that wait for their approval do not count", async () => {
  const { ask, statuses } = limited();
  const pending = async () => Response.json({ error: "authorization_pending" }, { status: 400 });
  expect(await statuses(200, () => ask("/device/token", { handle: pending }))).toEqual(times(200, 400));
});

test.each(["/two-factor/verify-totp", "/change-password", "/device"])("guesses at %s block their account, and no other", async (path) => {
  const { ask, statuses } = limited();
  for (let count = 0; count < 2 * CHECKS.max; count++) expect((await ask(path, { as: "ada" })).status).toBe(200);
  const guess = (index: number) => ask(path, { as: `helper${index}+ada`, address: String(index), handle });
  expect(await statuses(CHECKS.max + 1, guess)).toEqual([...times(CHECKS.max, 401), 429]);
  expect([(await ask(path, { as: "ada" })).status, (await ask(path, { as: "bob" })).status]).toEqual([429, 200]);
});

test("after too many wrong passwords, those of the address are checked one at a time", async () => {
  const { ask, statuses } = limited();
  await statuses(CHECKS.max, () => ask("/sign-in/email", { handle }));
  const running = { now: 0, peak: 0 };
  const slow = async () => {
    running.peak = Math.max(running.peak, ++running.now);
    await new Promise(setImmediate);
    running.now--;
    return Response.json({});
  };
  expect(await statuses(251, () => ask("/sign-in/email", { handle: slow }))).toEqual([...times(250, 200), 429]);
  expect(running.peak).toBe(1);
});

test("the passwords of an address that arrive at once are bounded before the first has failed", async () => {
  const { ask, statuses } = limited();
  const slow = () => new Promise(setImmediate).then(() => Response.json({}));
  expect(await statuses(300, () => ask("/sign-in/email", { handle: slow }))).toEqual([...times(250, 200), ...times(50, 429)]);
});

test("emails count for their recipient, and an address has enough of them and of new sign-ins for an office", async () => {
  const { ask, statuses } = limited();
  const reset = (email: string) => ask("/request-password-reset", { body: { email } });
  const [toOne, ofAll] = [EMAILS_TO_RECIPIENT.max, EMAILS_OF_ADDRESS.max - EMAILS_TO_RECIPIENT.max];
  expect(await statuses(400, (index) => reset(index % 2 ? "ada@a.example" : "Ada@a.example"))).toEqual([
    ...times(toOne, 200),
    ...times(400 - toOne, 429),
  ]);
  expect(await statuses(ofAll + 1, (index) => reset(`${index}@a.example`))).toEqual([...times(ofAll, 200), 429]);
  // Requests that the limit of the address rejects leave the recipient's quota.
  await statuses(toOne, () => reset("bob@a.example"));
  expect((await ask("/request-password-reset", { body: { email: "bob@a.example" }, address: "home" })).status).toBe(200);
  expect(await statuses(STARTS.max + 1, () => ask("/sign-in/sso"))).toEqual([...times(STARTS.max, 200), 429]);
});

test("an address creates a bounded number of accounts, of which failures take none", async () => {
  const { ask, statuses } = limited();
  await statuses(20, () => ask("/sign-up/email", { handle }));
  for (let count = 0; count < NEW_ACCOUNTS.max; count++) expect((await ask("/sign-up/email")).status).toBe(200);
  expect([(await ask("/sign-up/email")).status, (await ask("/sign-up/email", { address: "home" })).status]).toEqual([429, 200]);
});
