export declare const HEAP_FLAGS: readonly string[];
export declare function applyMemorySettings(process: NodeJS.Process): void;
