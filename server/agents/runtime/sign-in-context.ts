import type { AgentSignIn } from "../../../generated/gateway/types.ts";
import type { Sandbox } from "../process/sandbox.ts";

/** The fields of a sign-in that have changed. */
export type SignInProgress = Partial<Pick<AgentSignIn, "methods" | "methodId" | "url" | "message" | "needsCode">>;

/** Contents of the files in which an agent keeps its sign-in, by their paths in its home folder. */
export type SignInFiles = ReadonlyMap<string, Uint8Array>;

/** Environment of an agent's sign-in. */
export interface SignInContext {
  /** The requested method; undefined for the default. */
  readonly methodId: string | undefined;
  readonly sandbox: Sandbox;
  /** See `AgentLaunchSettings.program`. */
  readonly program?: readonly string[] | undefined;
  /** Variables that replace those of the entry. `HOME` is the folder from which the sign-in is taken. */
  readonly environment: Readonly<Record<string, string>>;
  /** An empty working directory. */
  readonly workspace: string;
  /** Aborted if the sign-in is cancelled or times out. */
  readonly signal: AbortSignal;
  readonly report: (progress: SignInProgress) => void;
  /** Sets the function that receives the codes which the person enters. */
  readonly readCodes: (listener: (code: string) => void) => void;
}
