import type { AgentContext, ContentBlock, PromptResponse, SessionUpdate } from "@agentclientprotocol/sdk";

/** Context of a command. */
export interface Scene {
  readonly client: AgentContext;
  readonly sessionId: string;
  readonly cwd: string;
  readonly mcpServers: unknown;
  readonly clientCapabilities: unknown;
  /** Argument of the command. */
  readonly rest: string;
  readonly prompt: readonly ContentBlock[];
  /** Aborted by `session/cancel`. */
  readonly cancelled: AbortSignal;
  /** Returns a signal that the next `session/cancel` aborts in place of `cancelled`. */
  nextCancel(): AbortSignal;
  /** Runs another command; none if the name is unknown. */
  run(command: string, rest: string): Promise<unknown>;
  update(update: SessionUpdate): Promise<void>;
  say(text: string): Promise<void>;
}

/** Commands by name. */
export type Commands = Readonly<Record<string, (scene: Scene) => Promise<PromptResponse>>>;

export const END: PromptResponse = { stopReason: "end_turn" };
export const CANCELLED: PromptResponse = { stopReason: "cancelled" };

export const notification = (sessionId: string, update: unknown) =>
  `${JSON.stringify({ jsonrpc: "2.0", method: "session/update", params: { sessionId, update } })}\n`;

export const aborted = (signal: AbortSignal) =>
  new Promise<void>((resolve) => {
    if (signal.aborted) resolve();
    signal.addEventListener("abort", () => resolve());
  });
export const never = () => new Promise<never>(() => undefined);
export const raw = (data: string | Buffer) => new Promise<void>((resolve) => process.stdout.write(data, () => resolve()));
