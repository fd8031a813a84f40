import type { Media } from "#sdk";

/** Returns where the content of a file is: at the gateway, in the session's workspace or elsewhere on the web; null if nowhere. Pure. */
export function mediaSource({ data, url, path }: Media): "gateway" | "workspace" | "web" | null {
  if (data !== undefined || url?.startsWith("/")) return "gateway";
  if (path !== undefined) return "workspace";
  return /^https?:\/\//i.test(url ?? "") ? "web" : null;
}
