export const HEAP_FLAGS: readonly string[];
export function applyMemorySettings(process: NodeJS.Process): void;
