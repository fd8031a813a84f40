import { setTimeout as delay } from "node:timers/promises";
import type { GatewayStatus, RestClient, Takeover } from "#sdk";
import { ConnectionLostError, GatewayError } from "#sdk/shared/errors";
import { unsentOf } from "#sdk/shared/unsent";
import { drainLossText, unstoredText } from "../../../../packages/conversation/unstored-warnings.ts";
import { strandedTexts } from "../../../shared/unstored-text.ts";
import { waitingTexts } from "../../../shared/worker-labels.ts";
import { command } from "../../command.ts";
import { CommandError, UsageError } from "../../errors.ts";
import { ACCEPT_LOSS_OPTION, DATA_DIR_OPTION } from "../../options/shared-options.ts";
import { listing, type Result } from "../../output.ts";
import { harmless, oneLine, utcSecond } from "../../style.ts";
import { gatewaysNamed } from "./gateway-names.ts";

type Gateways = RestClient["gateways"];

const PAGE = { limit: 200 };
const TEXT_LENGTH = 300;
/** Interval at which the progress of a drain is read, in ms. */
const PROGRESS_MS = 500;
/** Number of failed requests in a row after which the progress of a drain is given up. */
const ATTEMPTS = 20;
const UNCONFIRMED = "The gateway has ended without confirming its drain. It may have been killed or stopped. Check its log.";

export const COMMANDS = [
  command({
    name: "gateways list",
    about: "for operators: list the running gateways",
    example: "diminuendo gateways list",
    async run({ rest }) {
      const found = await Array.fromAsync(rest.gateways.list(PAGE));
      const heads = [
        "NAME",
        "ID",
        "STATE",
        "TURNS",
        "OWNS",
        "ROLE",
        "SLOTS",
        "LABELS",
        "VERSION",
        "STARTED (UTC)",
        "LAST HEARTBEAT",
        "ADDRESS",
      ];
      const result = table(found, "No gateways.", heads, (gateway) => [
        gateway.name,
        gateway.id.slice(0, 8),
        gateway.state,
        String(gateway.runningTurns ?? "-"),
        gateway.owns.map(({ kind, count }) => `${kind}:${count}`).join(" ") || "-",
        gateway.role ?? "-",
        gateway.load?.slots ? `${gateway.load.usedSlots}/${gateway.load.slots}` : "-",
        gateway.labels?.join() || "-",
        gateway.version,
        utcSecond(gateway.startedAt),
        gateway.lastBeatAt.slice(11, 19),
        gateway.address ?? "-",
      ]);
      const unstored = found.flatMap(({ name, unstoredSessions: ids }) =>
        ids ? `${oneLine(name, TEXT_LENGTH)}: ${unstoredText(ids)}` : [],
      );
      const stranded = strandedTexts(found, await Array.fromAsync(rest.gateways.listTakeovers(PAGE))).map(harmless);
      const note = [...unstored, ...stranded, ...waitingTexts(found).map((text) => oneLine(text, TEXT_LENGTH))].join("\n");
      return note === "" ? result : { ...result, note };
    },
  }),
  command({
    name: "gateways claims",
    about: "list the sessions and other things that gateways own",
    example: "diminuendo gateways claims gateway-2 --kind session",
    arguments: [{ name: "GATEWAY", isOptional: true }],
    options: { kind: { value: "KIND", about: "only those of this kind, for example session" } },
    async run({ args: [name], options, rest }) {
      const { gateways } = rest;
      const { kind } = options;
      const owner = name === "" ? {} : { gatewayId: (await running(gateways, name)).id };
      const found = await Array.fromAsync(gateways.listClaims({ ...PAGE, ...owner, ...(kind === undefined ? {} : { kind }) }));
      const heads = ["KIND", "ID", "TENANT", "GATEWAY"];
      return table(found, "Nothing is owned.", heads, (claim) => [claim.kind, claim.id, claim.tenantId ?? "-", claim.owner.name]);
    },
  }),
  command({
    name: "gateways takeovers",
    about: "list the gateways that have ended, or where the sessions of one went",
    example: "diminuendo gateways takeovers gateway-2",
    arguments: [{ name: "GATEWAY", isOptional: true }],
    async run({ args: [name], rest }) {
      const { gateways } = rest;
      const found = await Array.fromAsync(gateways.listTakeovers(PAGE));
      if (name === "") return table(found, "No takeovers.", ["ENDED (UTC)", "NAME", "ID", "CAUSE", "TAKEN OVER BY"], takeoverRow);
      const ended = found.map(({ gateway }) => gateway);
      const [newest] = gatewaysNamed(ended, name);
      if (newest === undefined) throw new CommandError(`No gateway ${name} has ended. List them with: diminuendo gateways takeovers`);
      const moves = await Array.fromAsync(gateways.listMoves({ ...PAGE, gatewayId: newest.id }));
      const heads = ["KIND", "ID", "TENANT", "TO", "AT (UTC)"];
      return table(moves, "Nothing was taken over.", heads, (move) => [
        move.kind,
        move.id,
        move.tenantId ?? "-",
        move.to.name,
        utcSecond(move.movedAt),
      ]);
    },
  }),
  command({
    name: "drain",
    about: "shut a gateway down after its running turns have ended",
    example: "diminuendo drain gateway-2",
    details:
      "GATEWAY is a name, a host name, or the prefix of an ID, and requires the token of an operator. Without it, the command drains the gateway of the data folder: run it on that host, as the gateway's user. The drain continues if the command is interrupted, and SIGTERM ends it early. A turn that waits for a person counts as running. New turns fail with SHUTTING_DOWN, and queued ones wait for the next gateway. A single gateway keeps its clients until it exits; in a cluster they move to the others. It fails if files of sessions are still only on the disk of the gateway after DRAIN_TIME; the gateway then keeps running.",
    arguments: [{ name: "GATEWAY", isOptional: true }],
    options: {
      "no-wait": { about: "do not wait until the gateway has exited" },
      ...ACCEPT_LOSS_OPTION,
      ...DATA_DIR_OPTION,
    },
    program({ args: [wanted], options }) {
      if (wanted !== "") return null;
      if (options.url !== undefined) throw new UsageError("Name the gateway to drain. List them with: diminuendo gateways list");
      return "server/app/commands/drain/main";
    },
    async run({ args: [wanted], options, rest }) {
      if (options["data-dir"] !== undefined) throw new UsageError("Give either GATEWAY or --data-dir.");
      const { gateways } = rest;
      const acceptLoss = options["accept-loss"] === true;
      const { body: gateway } = await gateways.drain({
        gatewayId: (await running(gateways, wanted)).id,
        ...(acceptLoss && { acceptLoss }),
      });
      const name = oneLine(gateway.name, TEXT_LENGTH);
      const waits = !options["no-wait"];
      const inform = (text: string) => options.json || process.stderr.write(`${text}\n`);
      inform(`${name} is being drained. It exits when its running turns have ended.`);
      const unstored = waits ? await whenEnded(gateways, gateway, acceptLoss, (turns) => inform(`Running turns: ${turns}`)) : [];
      if (unstored.length > 0 && !acceptLoss) throw new CommandError(drainLossText(unstored, true));
      if (unstored.length > 0) process.stderr.write(`${drainLossText(unstored, true)}\n`);
      return { json: { id: gateway.id, name: gateway.name, ended: waits }, ...(waits ? { text: `${name} has exited.` } : {}) };
    },
  }),
];

/**
 * Waits until a gateway has ended. Returns the sessions with changes that are only on its disk.
 *
 * @throws CommandError if it keeps running because of them, it has ended before it was drained, or no other gateway can report its end
 */
async function whenEnded(
  gateways: Gateways,
  status: GatewayStatus,
  acceptsLoss: boolean,
  onTurns: (turns: number) => void,
): Promise<string[]> {
  const { id, address } = status;
  let { isDrained } = status;
  let reported = 0;
  for (let failures = 0; failures < ATTEMPTS; await delay(PROGRESS_MS)) {
    try {
      const { body } = await gateways.read({ gatewayId: id });
      const { runningTurns = 0, isDrainBlocked, unstoredSessions = [] } = body;
      isDrained = body.isDrained;
      if (isDrainBlocked && !acceptsLoss) throw new CommandError(drainLossText(unstoredSessions, false));
      if (runningTurns > 0 && runningTurns !== reported) onTurns(runningTurns);
      reported = runningTurns;
      failures = 0;
    } catch (error) {
      const isUnlisted = error instanceof GatewayError && error.code === "NOT_FOUND";
      // Only a closed port counts, because a gateway that still runs can lose a connection.
      if (address === null && (isUnlisted || unsentOf(error)?.kind === "connection")) {
        if (isDrained === false) throw new CommandError(UNCONFIRMED);
        if (isDrained === undefined) process.stderr.write("This version of the gateway does not report whether it was drained.\n");
        return [];
      }
      if (isUnlisted) return leftUnstored(gateways, id);
      const isLost = error instanceof ConnectionLostError;
      if (!isLost && !(error instanceof GatewayError && error.retryable)) throw error;
      failures++;
    }
  }
  throw new CommandError("The drain continues, but no gateway at this URL reports its progress. Use the URL of the load balancer.");
}

/** @throws CommandError if the gateway did not leave by itself */
async function leftUnstored(gateways: Gateways, gatewayId: string): Promise<string[]> {
  for await (const { gateway, cause, unstoredSessions = [] } of gateways.listTakeovers(PAGE)) {
    if (gateway.id !== gatewayId) continue;
    if (cause === "left") return unstoredSessions;
    const loss = unstoredSessions.length > 0 ? ` ${drainLossText(unstoredSessions, true)}` : "";
    throw new CommandError(`The gateway was killed, or lost the database, before it was drained.${loss}`);
  }
  throw new CommandError(UNCONFIRMED);
}

/** @throws CommandError unless the text names exactly one running gateway */
async function running(gateways: Gateways, text: string): Promise<GatewayStatus> {
  const found = gatewaysNamed(await Array.fromAsync(gateways.list(PAGE)), text);
  const [first] = found;
  if (first === undefined) throw new CommandError(`No gateway ${text} is running. List them with: diminuendo gateways list`);
  if (found.length === 1) return first;
  throw new CommandError(
    `${text} names ${found.length} gateways. Choose one: ${found.map(({ name, id }) => `${name} (${id})`).join(", ")}`,
  );
}

function takeoverRow({ gateway, cause, endedAt, receivers }: Takeover): string[] {
  const takers = receivers.map(({ name, count }) => `${name} (${count})`).join(", ");
  return [utcSecond(endedAt), gateway.name, gateway.id.slice(0, 8), cause, takers || "-"];
}

/** Reports items as a table whose cells are safe to print. */
function table<Item>(items: Item[], none: string, heads: string[], rowOf: (item: Item) => string[]): Result {
  return listing(items, heads, (item) => rowOf(item).map((cell) => oneLine(cell, TEXT_LENGTH)), none);
}
