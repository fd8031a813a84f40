export declare const TEST_BUNDLE: URL;
export declare function bundledGateway(): string | null;
