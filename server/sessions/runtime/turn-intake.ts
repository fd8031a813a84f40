import { randomUUID } from "node:crypto";
import { buffer } from "node:stream/consumers";
import type { RunTurnReceived } from "../../../generated/gateway/handlers.ts";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import type { Attachment, InlineAttachment, Media, SessionPause } from "../../../generated/gateway/types.ts";
import type { TurnCharges } from "../../billing/turn-charges.ts";
import type { Logger } from "../../core/observability/logger.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import type { AcceptedTurn, FrontEndTurn, StoredAttachment } from "../../core/storage/accepted-turn.ts";
import type { ResponseFor, StoredResponse } from "../../core/storage/stored-response.ts";
import { copyKeptFile, keepFileOfAgent } from "../../files/workspace/kept-files.ts";
import type { TurnHosts } from "../agent/turn-hosts.ts";
import { closingError } from "../errors.ts";
import { readTurnId, upToDateQuery } from "../history/history.ts";
import type { SessionLog } from "../log/session-log.ts";
import type { SessionServices } from "../session-services.ts";
import { type PauseContext, pauseAhead } from "../state/pause.ts";
import { turnRejection, turnsBefore } from "../state/turn-checks.ts";
import type { SessionLoop } from "./session-loop.ts";

/** Subtracted from the position of interrupting turns, so that they sort before all other queued turns. */
const INTERRUPT_OFFSET = 2 ** 45;

/** Maximum size of the attachments embedded in the event of a prompt, in base64 characters. Leaves room for the text of the prompt. */
const INLINE_ATTACHMENT_UNITS = 64 * 1024;

/** Reply to an accepted turn. */
export interface AcceptedReply {
  turnId: string;
  duplicate?: true;
  queued?: true;
  position?: number;
  pause?: SessionPause;
}

/** Result of accepting a turn. */
export interface TurnAcceptance extends AcceptedReply {
  /** Starts the turn, unless it has started with its record. Call it after replying to the client. */
  begin: () => void;
}

/** Options of accepting a turn. */
export interface AcceptTerms {
  /** ID of the turn; a new UUID by default. */
  readonly turnId?: string;
  /** Returns the response to store with the turn; null if the request has no key. */
  readonly responseFor?: ResponseFor<AcceptedReply> | undefined;
  /**
   * Whether the turn may start in the commit that records it, which saves a cluster a round trip. Subscribers and the agent then get it one
   * event-loop tick after it was accepted, without waiting for `begin`.
   */
  readonly mayStart?: boolean;
  readonly frontEnd?: FrontEndTurn;
  readonly pairedDeviceId?: string | undefined;
  /** A change of the session that must not happen without the turn. It runs once the credits are reserved, and not for a duplicate. */
  readonly prepare?: (() => Promise<void>) | undefined;
}

export interface TurnIntakeOptions {
  readonly services: SessionServices;
  readonly loop: SessionLoop;
  readonly log: SessionLog;
  readonly charges: TurnCharges;
  readonly hosts: TurnHosts;
  readonly pauses: PauseContext;
  readonly logger: Logger;
  /** Whether the session was created with an empty log, instead of being loaded. */
  readonly isNew: boolean;
  /** Returns a promise that resolves when the change that a new turn must wait for is complete; null if there is none. */
  readonly change: () => Promise<void> | null;
  readonly assertNoTerminal: () => void;
}

/** Number of the latest turns of a session whose `clientTurnId` stays in memory. The log has the others. */
export const REMEMBERED_TURNS = 256;

/**
 * Accepts the turns of a session. A turn is recorded before the client gets a reply, and a repeated `clientTurnId` starts no second
 * turn.
 */
export class TurnIntake {
  readonly #options: TurnIntakeOptions;
  readonly #turnIds = new Map<string, Promise<string>>();
  /** The keys of `#turnIds` whose turns are in the log, the oldest first. */
  readonly #recorded: string[] = [];
  /** Whether `#turnIds` has all turns of the session. */
  #hasAllIds: boolean;
  #recording = 0;
  #lastPosition = 0;

  constructor(options: TurnIntakeOptions) {
    this.#options = options;
    this.#hasAllIds = options.isNew;
  }

  /** Number of turns that are being recorded or wait for `begin`. */
  get recording(): number {
    return this.#recording;
  }

  /** Accepts a turn. Resolves once the turn is recorded. */
  async accept(request: RunTurnReceived, userId: string, terms: AcceptTerms): Promise<TurnAcceptance> {
    const { clientTurnId } = request;
    if (clientTurnId === undefined) return this.#acceptNew(request, userId, terms);
    const known = this.#turnIds.get(clientTurnId);
    if (known !== undefined) return { turnId: await known, duplicate: true, begin: () => undefined };
    const accepted = this.#acceptUnlessStored(request, clientTurnId, userId, terms);
    const turnId = accepted.then((acceptance) => acceptance.turnId);
    this.#turnIds.set(clientTurnId, turnId);
    turnId.then(
      () => this.#remember(clientTurnId),
      () => this.#turnIds.delete(clientTurnId),
    );
    return accepted;
  }

  #remember(clientTurnId: string): void {
    this.#recorded.push(clientTurnId);
    for (const oldest of this.#recorded.splice(0, this.#recorded.length - REMEMBERED_TURNS)) {
      this.#turnIds.delete(oldest);
      this.#hasAllIds = false;
    }
  }

  async #acceptUnlessStored(request: RunTurnReceived, clientTurnId: string, userId: string, terms: AcceptTerms): Promise<TurnAcceptance> {
    const stored = await (this.#hasAllIds ? undefined : this.#findInLog(clientTurnId));
    if (stored !== undefined) return { turnId: stored, duplicate: true, begin: () => undefined };
    return this.#acceptNew(request, userId, terms);
  }

  async #findInLog(clientTurnId: string): Promise<string | undefined> {
    const { services, log } = this.#options;
    return readTurnId(await upToDateQuery(services.storage, log.id), clientTurnId);
  }

  async #acceptNew(request: RunTurnReceived, userId: string, terms: AcceptTerms): Promise<TurnAcceptance> {
    if (terms.prepare === undefined) return this.#acceptNow(request, userId, terms);
    const { loop, charges } = this.#options;
    const { turnId = randomUUID() } = terms;
    if (loop.state.isDraining) throw closingError("shutdown");
    try {
      await charges.reserve({ turnId, userId });
      await terms.prepare();
      return await this.#acceptNow(request, userId, { ...terms, turnId });
    } catch (error) {
      if (charges.has(turnId)) charges.release(turnId);
      throw error;
    }
  }

  async #acceptNow(request: RunTurnReceived, userId: string, terms: AcceptTerms): Promise<TurnAcceptance> {
    const { services, loop, log, charges, logger } = this.#options;
    for (let change = this.#options.change(); change !== null; change = this.#options.change()) await change;
    this.#options.assertNoTerminal();
    const rejection = turnRejection(loop.state, request.whenBusy, this.#recording);
    if (rejection === "TURN_IN_PROGRESS")
      throw new GatewayError(rejection, "A turn is already running. Wait for its end, stop it, or set whenBusy.");
    if (rejection !== null)
      throw new GatewayError(rejection, `The queue is full: it holds at most ${LIMITS.queuedTurns} turns. Wait until one has started.`);
    const { isDraining, isHeld, active, closing } = loop.state;
    // Behind a running turn it is queued, and the next gateway starts it.
    if (isDraining && active === null) throw new GatewayError("SHUTTING_DOWN", "The gateway is shutting down. Send the turn again later.");
    if (closing !== null) throw closingError(closing);
    const before = turnsBefore(loop.state, this.#recording) + Number(isHeld && active === null);
    const waits = request.whenBusy !== "interrupt" && request.whenLimited !== "fail";
    const pause = waits ? pauseAhead(loop.state.pause, this.#options.pauses, services.now()) : undefined;
    const queued = (before > 0 && request.whenBusy !== "interrupt") || pause !== undefined;
    // During a pause, none of the turns before this one is running.
    const position = before + Number(active === null && (pause !== undefined || loop.state.pause !== null));
    let turn = this.#turnOf(request, userId, terms);
    const reply: AcceptedReply = { turnId: turn.turnId, ...(queued ? { queued: true, position } : {}), ...(pause && { pause }) };
    let hasBegun = false;
    const begin = () => {
      if (hasBegun) return;
      hasBegun = true;
      this.#recording--;
      loop.dispatch({ kind: "accepted", turn });
    };
    this.#recording++;
    try {
      await charges.reserve(turn);
      if (request.attachments !== undefined)
        turn = { ...turn, ...(await recordAttachments(request.attachments, { services, log, logger, userId })) };
      await this.#record(turn, terms.responseFor?.(reply) ?? null, terms.mayStart ? begin : null);
    } catch (error) {
      this.#recording--;
      charges.release(turn.turnId);
      throw error;
    }
    return { ...reply, begin };
  }

  /** @param begin starts the turn; null if only the caller of `accept` may */
  async #record(turn: AcceptedTurn, answer: StoredResponse | null, begin: (() => void) | null): Promise<void> {
    const { loop, log, hosts } = this.#options;
    const checking = begin === null ? undefined : log.checkRoom();
    if (checking !== undefined) await checking;
    // It must neither overtake another turn nor stop one before it is recorded.
    if (checking !== undefined && turnsBefore(loop.state, this.#recording - 1) === 0) {
      return log.recordTurn(turn, answer, () => {
        hosts.open(turn.turnId);
        begin?.();
      });
    }
    await log.recordTurn(turn, answer);
    hosts.open(turn.turnId);
  }

  #turnOf(
    { text, clientTurnId, whenBusy, whenLimited, writtenBy }: RunTurnReceived,
    userId: string,
    { turnId = randomUUID(), frontEnd, pairedDeviceId }: AcceptTerms,
  ): AcceptedTurn {
    const position = Math.max(this.#lastPosition + 1, this.#options.services.now());
    this.#lastPosition = position;
    const interrupts = whenBusy === "interrupt";
    return {
      turnId,
      text,
      userId,
      position: interrupts ? position - INTERRUPT_OFFSET : position,
      ...(clientTurnId === undefined ? {} : { clientTurnId }),
      ...(writtenBy && { writtenBy }),
      ...(pairedDeviceId && { pairedDeviceId }),
      ...(interrupts ? { interrupts } : {}),
      ...(whenLimited === "fail" ? { skipsPause: true } : {}),
      ...(frontEnd === undefined ? {} : { frontEnd }),
    };
  }
}

/** The session that receives attachments, and the user who sends them. */
interface AttachOptions {
  readonly services: SessionServices;
  readonly log: SessionLog;
  readonly logger: Logger;
  readonly userId: string;
}

/** An attachment as recorded with its turn, and as shown in the log. */
interface Attached {
  readonly recorded: InlineAttachment | StoredAttachment;
  readonly shown: Media;
}

/**
 * Converts the attachments of a prompt to the form in which they are recorded. In the event of the prompt, small ones are embedded and
 * larger ones are linked.
 *
 * @throws GatewayError FILE_NOT_FOUND if an uploaded file does not exist
 */
async function recordAttachments(
  attachments: readonly Attachment[],
  options: AttachOptions,
): Promise<Required<Pick<AcceptedTurn, "attachments" | "shown">>> {
  const [files, { tenantId, id }] = [options.services.storage.files.sessions, options.log];
  await files.restore(id);
  let room = INLINE_ATTACHMENT_UNITS;
  const attached: Attached[] = [];
  for (const attachment of attachments) {
    const next = "data" in attachment ? await attachInline(attachment, room, options) : await attachUpload(attachment, room, options);
    room -= next.shown.data?.length ?? 0;
    attached.push(next);
  }
  // Another gateway may run the turn.
  if (attached.some(({ shown }) => shown.url !== undefined)) await files.store(tenantId, id);
  return { attachments: attached.map(({ recorded }) => recorded), shown: attached.map(({ shown }) => shown) };
}

async function attachInline(recorded: InlineAttachment, room: number, { services, log, logger }: AttachOptions): Promise<Attached> {
  const { name, mimeType, data } = recorded;
  const bytes = Buffer.from(data, "base64");
  const head = { mimeType, name, size: bytes.length };
  if (data.length <= room) return { recorded, shown: { ...head, data } };
  const url = await keepFileOfAgent(services.storage.layout, log.id, bytes, (message, error) => logger.warn({ error }, message));
  return { recorded, shown: url === null ? head : { ...head, url } };
}

async function attachUpload(
  given: Exclude<Attachment, InlineAttachment>,
  room: number,
  { services, log, userId }: AttachOptions,
): Promise<Attached> {
  const { storage, uploads } = services;
  const { tenantId, id: sessionId } = log;
  const { fileId } = given;
  const file = await uploads.use(tenantId, fileId, { userId, sessionId });
  if (file === null) throw new GatewayError("FILE_NOT_FOUND", `There is no uploaded file with the ID ${fileId}.`);
  const { size, hash } = file;
  const { name = file.name, mimeType = file.mimeType } = given;
  const head = { mimeType, name, size, fileId: file.id };
  if (Math.ceil(size / 3) * 4 <= room) {
    const data = (await buffer(uploads.read(tenantId, file))).toString("base64");
    return { recorded: { name, mimeType, data }, shown: { ...head, data } };
  }
  // The session gets a copy, which remains if the upload is deleted.
  const url = await uploads.withLocalFile(tenantId, file, (path) => copyKeptFile(storage.layout, sessionId, hash, path));
  return { recorded: { name, mimeType, size, hash }, shown: { ...head, url } };
}
