/** Prefix of the sender of an agent's events. */
export const AGENT_SENDER_PREFIX = "agent:";

/** Name of the event that reports a failure, in rooms that accept it. */
export const FAILED_EVENT = "agent.failed";
