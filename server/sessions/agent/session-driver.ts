import type { AgentDriver } from "./agent-driver.ts";

/** Drives the agent of a session, in the gateway or in an agent host. See `AgentDriver`. */
export interface SessionDriver
  extends Pick<
    AgentDriver,
    "abandon" | "answer" | "cancel" | "deactivate" | "finishSoon" | "kill" | "reportUnpromptedActivity" | "setMode" | "setOption" | "steer"
  > {
  activate(): Promise<void>;
  hasBackgroundWork(): Promise<boolean>;
  prompt(...turn: Parameters<AgentDriver["prompt"]>): Promise<void>;
  /**
   * Writes the buffered output of the running turn to the log. Returns undefined if that has already happened.
   *
   * @param endsRequests whether the key proxy cuts off its requests, reports their tokens, and rejects further ones of this agent
   */
  flush(endsRequests?: boolean): Promise<void> | undefined;
  /** Called when another client serves the files and terminals of a turn. */
  clientChanged?(turnId: string): void;
  /** Records for the next gateway that the agent has to be started again before the next turn. */
  outdate?(): void;
  /** Stops reporting to the session, which continues with another driver. The agent must have exited. */
  detach?(): void;
}
