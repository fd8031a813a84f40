/** A custom merge driver, as in the settings `merge.NAME.*` of git. */
export interface MergeDriver {
  /** Name of the driver that merges several merge bases. */
  readonly recursive?: string | undefined;
  /** Merges one file in the session's sandbox. The result is untrusted. */
  run(call: DriverCall): Promise<{ content: Buffer; isClean: boolean }>;
}

/** The values of a driver's placeholders, by their letters. `O`, `A` and `B` are contents of files. */
export interface DriverCall {
  readonly files: Readonly<Record<string, Buffer>>;
  readonly words: Readonly<Record<string, string>>;
}

/** The rules by which the user's git would merge the work of a session, besides the `.gitattributes` of a commit. */
export interface MergeRules {
  /** Changes with the rules. */
  readonly fingerprint: string;
  /** Settings of git that start no program. */
  readonly settings: readonly (readonly [key: string, value: string])[];
  /** Contents of `core.attributesFile` and `info/attributes`. */
  readonly attributes: { readonly global: string; readonly local: string };
  /** Returns `withheld` for a driver that must not run, and null if git uses a built-in one for this name. */
  driver(name: string): MergeDriver | "withheld" | null;
  /** Whether the user's git would run a program for a filter. */
  hasFilter(name: string): boolean;
}

/** The rules of a git without settings. */
export const DEFAULT_RULES: MergeRules = {
  fingerprint: "",
  settings: [],
  attributes: { global: "", local: "" },
  driver: () => null,
  hasFilter: () => false,
};
