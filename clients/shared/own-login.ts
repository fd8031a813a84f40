/** Returns the web address for which an error asks the user to agree that pull requests use their own login. Pure. */
export function requestedLogin(error: unknown): string | undefined {
  const { code, details } = Object(error) as { code?: unknown; details?: readonly { path: string; message: string }[] };
  const detail = code === "INVALID_STATE" ? details?.find(({ path }) => path === "/body/ownLogin") : undefined;
  return /^must be (http\S+)/.exec(detail?.message ?? "")?.[1];
}
