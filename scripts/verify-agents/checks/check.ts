import type { Rig } from "../rig/rig.ts";
import type { ScriptedSession } from "../rig/scripted-session.ts";

/** An expectation of a user. It receives a new session, and throws if the expectation does not hold. */
export type Check = (session: ScriptedSession, rig: Rig) => Promise<void>;

/** Checks by name. */
export type Checks = Readonly<Record<string, Check>>;
