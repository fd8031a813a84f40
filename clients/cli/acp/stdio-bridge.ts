import { LIMITS } from "../../../generated/gateway/limits.ts";
import { LineSplitter } from "../../../packages/streams/line-splitter.ts";
import { readTextSync } from "../../../packages/text-files/decode-text.ts";
import { Bridge, type BridgePorts } from "./bridge.ts";
import { folderIdOf } from "./folder-id.ts";
import { GatewayLink } from "./gateway-link.ts";
import type { AcpAddress, BridgeSettings } from "./options.ts";

/** Time to finish pending messages after the editor has exited, in ms. */
const SHUTDOWN_MS = 1_000;

/** Runs a bridge between standard input and output and a gateway. */
export class StdioBridge {
  readonly #settings: BridgeSettings;
  readonly #bridge: Bridge;
  readonly #link: GatewayLink;
  /** Whether the editor has exited. */
  #isEnding = false;
  #isExiting = false;

  /** @param newTurnId returns a new unique ID for a turn */
  constructor({ url, name }: AcpAddress, settings: BridgeSettings, newTurnId: () => string) {
    this.#settings = settings;
    this.#link = new GatewayLink(url, {
      opened: () => this.#bridge.opened(),
      receiveFromGateway: (text) => this.#bridge.receiveFromGateway(text),
      closed: (loss) => this.#bridge.closed(loss),
      isBusy: () => this.#bridge.isBusy,
      drained: () => process.stdin.resume(),
    });
    this.#bridge = new Bridge(this.#ports(), { gateway: name, agentType: settings.agentType, newTurnId });
  }

  /** Starts reading from the editor. The process exits when the input ends. */
  start(): void {
    const lines = new LineSplitter(LIMITS.acpFrameBytes);
    process.stdin.on("data", (chunk: Buffer) => {
      for (const line of lines.push(chunk)) this.#bridge.receiveLine(line);
      if (this.#link.isFull) process.stdin.pause();
    });
    process.stdin.once("end", () => {
      this.#bridge.receiveLine(lines.rest());
      this.#onInputEnd();
    });
    process.stdin.once("error", () => this.#onInputEnd());
    process.stdout.on("drain", () => this.#link.resume());
    // The editor has closed the output.
    process.stdout.on("error", () => process.exit());
  }

  #ports(): BridgePorts {
    return {
      toEditor: (json) => {
        if (!process.stdout.write(`${json}\n`)) this.#link.pause();
      },
      toGateway: (json) => this.#link.send(json),
      connect: (token) => this.#link.connect(token),
      disconnect: () => void this.#link.disconnect(),
      folderIdOf,
      readToken: () => this.#readToken(),
      schedule: (delayMs, run) => {
        const timer = setTimeout(run, delayMs);
        return () => clearTimeout(timer);
      },
      now: () => performance.now(),
      random: () => Math.random(),
      note: (message, isNew = true) => this.#note(message, isNew),
      idle: () => {
        if (this.#isEnding) void this.#exit();
      },
    };
  }

  #readToken(): string | null {
    try {
      return currentToken(this.#settings);
    } catch (error) {
      this.#note(`Failed to read the token: ${(error as Error).message}`, true);
      return null;
    }
  }

  #note(message: string, isNew: boolean): void {
    if (isNew || this.#settings.isVerbose) console.error(`diminuendo acp: ${message}.`);
  }

  /** The editor has exited: allows some time for pending messages. */
  #onInputEnd(): void {
    if (this.#isEnding) return;
    this.#isEnding = true;
    setTimeout(() => process.exit(), SHUTDOWN_MS);
    if (!this.#bridge.isBusy) void this.#exit();
  }

  async #exit(): Promise<void> {
    if (this.#isExiting) return;
    this.#isExiting = true;
    const closed = this.#link.disconnect();
    this.#bridge.end();
    await closed;
    process.stdout.end(() => process.exit());
  }
}

/** Source of the bridge's token. */
interface TokenSettings {
  readonly token: string | null;
  readonly tokenFile: string | null;
}

/**
 * Returns the current token; null if there is none. Surrounding white space in the file is ignored.
 *
 * @throws Error if the file cannot be read
 */
function currentToken({ token, tokenFile }: TokenSettings): string | null {
  if (tokenFile === null) return token;
  return readTextSync(tokenFile).trim() || null;
}
