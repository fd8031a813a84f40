export const TEST_BUNDLE: URL;
export function bundledGateway(): string | null;
