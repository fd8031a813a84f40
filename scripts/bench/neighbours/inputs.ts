import { match, rejects } from "node:assert/strict";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import { SCALARS } from "../../../generated/gateway/scalars.ts";
import { CONTENT_INPUTS } from "./content-inputs.ts";
import { ROOM_INPUTS } from "./room-inputs.ts";
import type { Tenant } from "./tenant.ts";

const FRAME = LIMITS.frameBytes - 1024;
const HEADER = "---\nname: large\ndescription: A large skill.\n";

const filled = (unit: string, bytes: number) => unit.repeat(bytes / Buffer.byteLength(unit));
const many = <T>(length: number, item: (index: number) => T) => Array.from({ length }, (_, index) => item(index));
const withJson = (json: string) => `{"agentType":"echo","extra":${json}}`;
const distinctNames = (values: number) => `{${many(values / 2, (n) => `"a${n}":{"b${n}":0}`)}}`;

function form(files: Readonly<Record<string, string>>): FormData {
  const data = new FormData();
  for (const [name, content] of Object.entries(files)) data.append("file", new Blob([content]), name);
  return data;
}

/** The most expensive inputs that the limits permit. Each is sent by a new tenant, and resolves when the gateway has handled it. */
export const INPUTS: Readonly<Record<string, (tenant: Tenant) => Promise<unknown>>> = {
  "an ordinary turn": (tenant) => tenant.turn("echo", "Hello."),
  "JSON: 16 MiB of empty objects": (tenant) => tenant.request(400, "sessions", withJson(`[${filled("{},", FRAME)}0]`)),
  "JSON: 16 MiB of empty objects in a frame": (tenant) =>
    rejects(tenant.turn("echo", "Hello.", { extra: Array(Math.floor(FRAME / 3)).fill({}) }), /INVALID_JSON/),
  "JSON: 16 MiB of escapes": (tenant) => tenant.request(201, "sessions", withJson(`"${filled('\\"[', FRAME)}"`)),
  "JSON: most values, all names different": (tenant) => tenant.request(201, "sessions", withJson(distinctNames(LIMITS.jsonValues - 4))),
  "JSON: most values for /acp": (tenant) => {
    const params = `{"protocolVersion":1,"_meta":${distinctNames(LIMITS.jsonValues - 10)}}`;
    return tenant.request(200, "/acp", `{"jsonrpc":"2.0","id":1,"method":"initialize","params":${params}}`);
  },
  "JSON: most values and most names for a webhook": async (tenant) => {
    const automation = { name: "Hook", agentType: "echo", prompt: "Hello.", triggers: [{ type: "webhook", scheme: "none" }] };
    const { pathname } = new URL(JSON.parse(await tenant.request(201, "automations", automation)).webhookUrl);
    await tenant.request(202, pathname, Array(LIMITS.bulkJsonValues / 2).fill({}));
    await tenant.request(202, pathname, distinctNames(90_000));
  },
  "prompt: largest attachment": (tenant) =>
    tenant.turn("echo", "Hello.", { attachments: [{ name: "a.png", mimeType: "image/png", data: filled("AAAA", FRAME) }] }),
  "prompt: unfinished markup for the title": (tenant) => tenant.turn("echo", filled(`${"[".repeat(6000)}\n`, SCALARS.Prompt.maxLength)),
  "skill: header of 1 MiB": (tenant) =>
    tenant.request(400, "skills", form({ "SKILL.md": `${HEADER}${many(LIMITS.skillTextBytes / 11, (n) => `k${n}: a\n`).join("")}---\n` })),
  "skill: files of 50 MiB": (tenant) =>
    tenant.request(201, "skills", form({ "SKILL.md": `${HEADER}---\n`, "a.txt": filled("text ", LIMITS.skillUnpackedBytes - 1024) })),
  "cron: 100 times of rare schedules": (tenant) =>
    tenant.request(200, "automations/preview", {
      count: 100,
      triggers: many(10, (n) => ({ type: "schedule", cron: `${n} 23 * 2 1#5`, timeZone: "Europe/Berlin" })),
    }),
  "agent: message of 16 MiB of empty objects": (tenant) => rejects(tenant.turn("expensive", "objects"), /values/),
  "agent: tool call with most values": (tenant) => tenant.turn("expensive", "values"),
  // The events can exceed the send buffer of the sender's own connection.
  "agent: text of 16 MiB": (tenant) => tenant.turn("expensive", "text").catch(({ message }: Error) => match(message, /reads too slowly/)),
  "agent: colours and overwritten lines": (tenant) => tenant.turn("expensive", "terminal"),
  "agent: .gitignore with wildcards, then a path search": async (tenant) =>
    tenant.request(200, `sessions/${await tenant.turn("expensive", "gitignore")}/files/matches?query=a`),
  ...ROOM_INPUTS,
  ...CONTENT_INPUTS,
};
