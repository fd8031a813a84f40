/** Variables and Node.js options of a process. */
export interface Invocation {
  readonly env: Readonly<Record<string, string | undefined>>;
  readonly execArgv: readonly string[];
}

export declare function envFilesOf(invocation: Invocation): string[];
export declare function withoutPipes(invocation: Invocation): Invocation;
