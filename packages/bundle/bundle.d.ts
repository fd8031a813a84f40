export function isCurrent(folder: URL): boolean;
export function useBundle(folder: URL, module: string): string | null;
export function digestOf(paths: readonly string[]): string;
export function timesOf(paths: readonly string[]): string;
