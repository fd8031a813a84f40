import { setTimeout as delay } from "node:timers/promises";
import { ConnectionLostError, GatewayError, type GatewayStatus, type RestClient, type Takeover } from "../../typescript/src/index.ts";
import { UsageError } from "../arguments.ts";
import type { CommandLine } from "../command-line.ts";
import { EXIT, type ExitCode } from "../exit-codes.ts";
import { CommandError } from "../failure.ts";
import { gatewaysNamed } from "../gateway-names.ts";
import { columns, print, printJson } from "../output.ts";
import { oneLine } from "../style.ts";
import { restClient } from "./rest-client.ts";

type Gateways = RestClient["gateways"];

const PAGE = { limit: 200 };
const TEXT_LENGTH = 300;
/** Interval at which the progress of a drain is read, in ms. */
const PROGRESS_MS = 500;
/** Number of failed requests in a row after which the progress of a drain is given up. */
const ATTEMPTS = 20;

export async function list(line: CommandLine): Promise<ExitCode> {
  const found = await all(restClient(line).gateways.list(PAGE));
  const heads = ["NAME", "ID", "STATE", "TURNS", "OWNS", "VERSION", "STARTED (UTC)", "LAST HEARTBEAT", "ADDRESS"];
  return report(line, found, "No gateways.", heads, (gateway) => [
    gateway.name,
    gateway.id.slice(0, 8),
    gateway.state,
    String(gateway.runningTurns ?? "-"),
    gateway.owns.map(({ kind, count }) => `${kind}:${count}`).join(" ") || "-",
    gateway.version,
    timeOf(gateway.startedAt),
    gateway.lastBeatAt.slice(11, 19),
    gateway.address ?? "-",
  ]);
}

export async function claims(line: CommandLine): Promise<ExitCode> {
  const { gateways } = restClient(line);
  const kind = line.text("kind");
  const owner = line.argument(0) === "" ? {} : { gatewayId: (await running(gateways, line.argument(0))).id };
  const found = await all(gateways.listClaims({ ...PAGE, ...owner, ...(kind === undefined ? {} : { kind }) }));
  const heads = ["KIND", "ID", "TENANT", "GATEWAY"];
  return report(line, found, "Nothing is owned.", heads, (claim) => [claim.kind, claim.id, claim.tenantId ?? "-", claim.owner.name]);
}

export async function takeovers(line: CommandLine): Promise<ExitCode> {
  const { gateways } = restClient(line);
  const found = await all(gateways.listTakeovers(PAGE));
  const name = line.argument(0);
  if (name === "") return report(line, found, "No takeovers.", ["ENDED (UTC)", "NAME", "ID", "CAUSE", "TAKEN OVER BY"], takeoverRow);
  const ended = found.map(({ gateway }) => gateway);
  const [newest] = gatewaysNamed(ended, name);
  if (newest === undefined) throw new CommandError(`No gateway ${name} has ended. List them with: diminuendo gateways takeovers`);
  const moves = await all(gateways.listMoves({ ...PAGE, gatewayId: newest.id }));
  const heads = ["KIND", "ID", "TENANT", "TO", "AT (UTC)"];
  return report(line, moves, "Nothing was taken over.", heads, (move) => [
    move.kind,
    move.id,
    move.tenantId ?? "-",
    move.to.name,
    timeOf(move.movedAt),
  ]);
}

export async function drain(line: CommandLine): Promise<ExitCode> {
  if (line.text("data-dir") !== undefined) throw new UsageError("Give either GATEWAY or --data-dir.");
  const { gateways } = restClient(line);
  const { body: gateway } = await gateways.drain({ gatewayId: (await running(gateways, line.argument(0))).id });
  const name = oneLine(gateway.name, TEXT_LENGTH);
  const waits = !line.has("no-wait");
  const inform = (text: string) => line.has("json") || process.stderr.write(`${text}\n`);
  inform(`${name} is being drained. It exits when its running turns have ended.`);
  if (waits) await whenEnded(gateways, gateway, (turns) => inform(`Running turns: ${turns}`));
  if (line.has("json")) printJson({ id: gateway.id, name: gateway.name, ended: waits });
  else if (waits) print(`${name} has exited.`);
  return EXIT.done;
}

/** Waits until a gateway has ended. @throws CommandError if no other gateway can report it */
async function whenEnded(gateways: Gateways, { id, address }: GatewayStatus, onTurns: (turns: number) => void): Promise<void> {
  let reported = 0;
  for (let failures = 0; failures < ATTEMPTS; await delay(PROGRESS_MS)) {
    try {
      const { runningTurns = 0 } = (await gateways.read({ gatewayId: id })).body;
      if (runningTurns > 0 && runningTurns !== reported) onTurns(runningTurns);
      reported = runningTurns;
      failures = 0;
    } catch (error) {
      if (error instanceof GatewayError && error.code === "NOT_FOUND") return;
      const isLost = error instanceof ConnectionLostError;
      if (isLost && address === null) return;
      if (!isLost && !(error instanceof GatewayError && error.retryable)) throw error;
      failures++;
    }
  }
  throw new CommandError("The drain continues, but no gateway at this URL reports its progress. Use the URL of the load balancer.");
}

/** @throws CommandError unless the text names exactly one running gateway */
async function running(gateways: Gateways, text: string): Promise<GatewayStatus> {
  const found = gatewaysNamed(await all(gateways.list(PAGE)), text);
  const [first] = found;
  if (first === undefined) throw new CommandError(`No gateway ${text} is running. List them with: diminuendo gateways list`);
  if (found.length === 1) return first;
  throw new CommandError(
    `${text} names ${found.length} gateways. Choose one: ${found.map(({ name, id }) => `${name} (${id})`).join(", ")}`,
  );
}

function takeoverRow({ gateway, cause, endedAt, receivers }: Takeover): string[] {
  const takers = receivers.map(({ name, count }) => `${name} (${count})`).join(", ");
  return [timeOf(endedAt), gateway.name, gateway.id.slice(0, 8), cause, takers || "-"];
}

function report<Item>(line: CommandLine, items: Item[], none: string, heads: string[], rowOf: (item: Item) => string[]): ExitCode {
  const rows = items.map((item) => rowOf(item).map((cell) => oneLine(cell, TEXT_LENGTH)));
  if (line.has("json")) printJson(items);
  else if (items.length === 0) process.stderr.write(`${none}\n`);
  else print(columns([heads, ...rows], process.stdout.columns));
  return EXIT.done;
}

function timeOf(instant: string): string {
  return instant.slice(0, 19).replace("T", " ");
}

async function all<Item>(pages: AsyncIterable<Item>): Promise<Item[]> {
  const items: Item[] = [];
  for await (const item of pages) items.push(item);
  return items;
}
