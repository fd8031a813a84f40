import type { ClaimCount, GatewayState, TakeoverCause } from "#sdk";
import { duration, number } from "../page/format.ts";

/** Names of one and of several claims, by their kinds. Other kinds are shown as they are. */
const KINDS: Readonly<Record<string, readonly [one: string, several: string]>> = {
  session: ["session", "sessions"],
  rooms: ["tenant’s rooms", "tenants’ rooms"],
};

const counted = (count: number, [one, several]: readonly [string, string]) => `${number(count)} ${count === 1 ? one : several}`;

/** Texts of the page of gateways. */
export const gatewaysText = {
  why: "The gateways that serve this data. Each session runs on one of them. When a gateway is lost, the others take over its sessions.",
  alone: "This gateway is alone: it keeps its data in its own folder.",
  more: "To run several, give them a PostgreSQL database in DATABASE_URL, as docs/operate/cluster.md describes. To try it in a checkout:",
  moreCommand: "npm run cluster",
  none: "No gateway is running.",
  find: "Find a gateway",
  stale: (reason: string) => `This page is not up to date, and keeps trying. ${reason}`,
  states: { serving: "Serving", draining: "Draining", silent: "Silent" } satisfies Record<GatewayState, string>,
  noAnswer: "Does not answer",
  turns: (count: number) => counted(count, ["running turn", "running turns"]),
  owns: ({ kind, count }: ClaimCount) => counted(count, KINDS[kind] ?? [kind, `× ${kind}`]),
  version: (version: string) => `Version ${version}`,
  started: (time: string) => `Started ${time}`,
  lastHeartbeat: (ms: number) => `Last heartbeat ${ms < 1500 ? "just now" : `${Math.round(ms / 1000)} s ago`}`,
  drain: "Drain",
  drainNamed: (name: string) => `Drain ${name}`,
  drainTitle: (name: string) => `Drain ${name}?`,
  drainEffect: "It starts no further turn, and exits when its running turns have ended. This cannot be cancelled.",
  drainOthers: "Its clients and sessions continue on the other gateways.",
  drainLast: "No other gateway is serving. Nobody can work until a gateway is started again.",
  cancel: "Cancel",
  takeovers: "Takeovers",
  noTakeovers: "No gateway has ended yet.",
  causes: { lost: "Lost", left: "Shut down" } satisfies Record<TakeoverCause, string>,
  noticed: (ms: number) => `Noticed ${duration(ms)} after its last heartbeat`,
  took: (name: string, count: number) => `${name} took over ${number(count)}`,
  nothingMoved: "Nothing had to be taken over",
  moves: "What went where",
  movedTo: (name: string) => `→ ${name}`,
  claims: "Who owns what",
  claimsWhy: "A session that nobody has used for a minute has no owner, until it is opened again.",
  noClaims: "Nothing is owned at the moment.",
  owner: "Owner",
  allGateways: "All gateways",
  showMore: "Show more",
  kind: (kind: string) => (KINDS[kind]?.[0] ?? kind).replace(/^./, (first) => first.toUpperCase()),
  inTenant: (tenantId: string) => `Tenant ${tenantId}`,
};
