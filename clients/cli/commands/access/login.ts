import { setTimeout as delay } from "node:timers/promises";
import { GATEWAY_OPTIONS, HELP_OPTION } from "../../arguments.ts";
import { plainCommand } from "../../command.ts";
import { UsageError } from "../../errors.ts";
import { LoginFile, post, renew } from "../../gateway/logins.ts";
import { print, type Result } from "../../output.ts";

const CLIENT_ID = "diminuendo-cli";
const GRANT_TYPE = "urn:ietf:params:oauth:grant-type:device_code";
/** Statuses after which a session is over: it was ended now or before, or the gateway no longer has accounts. */
const LOGGED_OUT: readonly number[] = [200, 401, 403, 404];

interface DeviceCode {
  readonly device_code: string;
  readonly user_code: string;
  readonly verification_uri: string;
  readonly verification_uri_complete: string;
  readonly expires_in: number;
  readonly interval: number;
}

export const COMMANDS = [
  plainCommand({
    name: "login",
    about: "sign in at a gateway with built-in accounts",
    example: "diminuendo login --url https://agents.example.com",
    details:
      "You confirm in a browser, on any device. Commands then use this login, unless they get a token. Only acp needs one, because editors " +
      "start it without you.",
    options: {
      tenant: { value: "TENANT", about: "tenant to work in (default: the first one)" },
      url: GATEWAY_OPTIONS.url,
      ...HELP_OPTION,
    },
    /** Logs in by the device flow (RFC 8628): the person confirms in a browser. */
    async run({ options, gateway }) {
      const { url } = gateway;
      const { status, body } = await post(url, "device/code", { client_id: CLIENT_ID });
      if (status === 404) throw new UsageError("This gateway has no built-in accounts. Set DIMINUENDO_TOKEN to a token of its issuer.");
      if (status !== 200) throw new Error(`The gateway answered with status ${status}.`);
      const code = body as unknown as DeviceCode;
      print(`Open ${code.verification_uri_complete}\nand allow the code ${code.user_code}.`);
      const refreshToken = await approved(url, code);
      const tenantId = await tenantOf(url, refreshToken, options.tenant);
      new LoginFile(process.env).set(url, await renew(url, { tenantId, refreshToken }));
      return { text: `You are logged in, in the tenant ${tenantId}.` };
    },
  }),
  plainCommand({
    name: "logout",
    about: "sign out of the gateway",
    example: "diminuendo logout",
    options: { url: GATEWAY_OPTIONS.url, ...HELP_OPTION },
    run: ({ gateway }) => logout(gateway.url),
  }),
];

/** Ends the session, and forgets it. */
export async function logout(url: string): Promise<Result> {
  const file = new LoginFile(process.env);
  const login = file.get(url);
  if (login !== undefined) {
    const { status } = await post(url, "sessions/end", { refreshToken: login.refreshToken });
    if (!LOGGED_OUT.includes(status)) throw new Error(`The gateway answered with status ${status}. You are still logged in. Try again.`);
  }
  file.set(url, null);
  return { text: "You are logged out." };
}

/** Waits until the person has confirmed. Returns the refresh token. */
async function approved(url: string, { device_code, expires_in, interval }: DeviceCode): Promise<string> {
  const end = Date.now() + expires_in * 1000;
  let pause = interval * 1000;
  while (Date.now() < end) {
    await delay(pause);
    const { status, body } = await post(url, "device/token", { grant_type: GRANT_TYPE, client_id: CLIENT_ID, device_code });
    if (typeof body["refresh_token"] === "string") return body["refresh_token"];
    if (body["error"] === "slow_down" || status === 429) pause += 5000;
    else if (body["error"] !== "authorization_pending" && status < 500)
      throw new Error(String(body["error_description"] ?? "The login was denied."));
  }
  throw new Error("Nobody confirmed the code in time. Try again.");
}

async function tenantOf(url: string, refreshToken: string, wanted: string | undefined): Promise<string> {
  const { status, body } = await post(url, "tenants", { refreshToken });
  if (status !== 200) throw new Error(`The gateway answered with status ${status}.`);
  const names = (body["tenants"] as { tenantId: string }[]).map(({ tenantId }) => tenantId);
  const [first] = names;
  if (first === undefined) throw new Error("You are not a member of any tenant. Ask a colleague for an invitation.");
  if (wanted !== undefined && !names.includes(wanted)) throw new UsageError(`--tenant must be one of ${names.join(", ")}.`);
  return wanted ?? first;
}
