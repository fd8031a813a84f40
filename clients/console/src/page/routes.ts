/** Addresses of the pages that belong to no session. */
const ADDRESSES = {
  home: "",
  inbox: "inbox",
  search: "search",
  settings: "settings",
  notifications: "settings/notifications",
  agents: "settings/agents",
  members: "settings/members",
  roles: "settings/roles",
  skills: "settings/skills",
  uploads: "settings/files",
  keys: "settings/keys",
  integrations: "settings/integrations",
  importExport: "settings/export",
  webhooks: "settings/webhooks",
  tenants: "settings/tenants",
  gateways: "settings/gateways",
  credentials: "settings/credentials",
  usage: "settings/usage",
  projects: "settings/projects",
  jobs: "settings/jobs",
  audit: "settings/audit",
  automations: "automations",
  rooms: "rooms",
  "new-room": "new-room",
  operations: "operations",
} as const;

/** Address of the link of an invitation. */
export const JOIN = "join";

type PlainPage = keyof typeof ADDRESSES;

/** A page of the console. */
export type Route =
  /** `query` is added to the address, for pages that read their filters from it. */
  | { readonly page: PlainPage | "unknown"; readonly query?: string }
  /** `turnId` is a turn to show instead of the last one. */
  | { readonly page: "conversation" | "changes"; readonly sessionId: string; readonly turnId?: string }
  | { readonly page: "file"; readonly sessionId: string; readonly path: string }
  | { readonly page: "room" | "room-edit"; readonly roomId: string }
  | { readonly page: "automation"; readonly automationId: string }
  /** A new automation if there is no ID. */
  | { readonly page: "automation-edit"; readonly automationId: string | null }
  | { readonly page: "automation-run"; readonly runId: string };

/** Returns the page at a path relative to the gateway. Pure. */
export function readPath(path: string): Route {
  const address = path.replace(/\/$/, "");
  // The page of an invitation, behind the sign-in that accepts it.
  if (address === JOIN) return { page: "home" };
  const plain = (Object.keys(ADDRESSES) as PlainPage[]).find((page) => ADDRESSES[page] === address);
  if (plain !== undefined) return { page: plain };
  const [first = "", sessionId = "", place = "", ...rest] = address.split("/");
  if (first === "automations" || first === "automation-runs") return readAutomation(address);
  if (first === "rooms" && sessionId !== "" && rest.length === 0 && (place === "" || place === "edit"))
    return { page: place === "" ? "room" : "room-edit", roomId: sessionId };
  if (first !== "s" || sessionId === "") return { page: "unknown" };
  if (place === "") return { page: "conversation", sessionId };
  if (place === "turns" && rest.length === 1) return { page: "conversation", sessionId, turnId: rest[0] ?? "" };
  if (place === "changes" && rest.length === 0) return { page: "changes", sessionId };
  const name = place === "files" ? decoded(rest.join("/")) : null;
  return name ? { page: "file", sessionId, path: name } : { page: "unknown" };
}

function readAutomation(address: string): Route {
  const [first = "", id = "", place = "", ...rest] = address.split("/");
  const isPage = id !== "" && rest.length === 0;
  if (first === "automation-runs") return isPage && place === "" ? { page: "automation-run", runId: id } : { page: "unknown" };
  if (isPage && place === "")
    return id === "new" ? { page: "automation-edit", automationId: null } : { page: "automation", automationId: id };
  return isPage && place === "edit" ? { page: "automation-edit", automationId: id } : { page: "unknown" };
}

/** Returns the path of a page relative to the gateway. Pure. */
export function pathOf(route: Route): string {
  switch (route.page) {
    case "conversation":
      return route.turnId === undefined ? `s/${route.sessionId}` : `s/${route.sessionId}/turns/${route.turnId}`;
    case "changes":
      return `s/${route.sessionId}/changes`;
    case "file":
      return `s/${route.sessionId}/files/${route.path.split("/").map(encodeURIComponent).join("/")}`;
    case "room":
      return `rooms/${route.roomId}`;
    case "room-edit":
      return `rooms/${route.roomId}/edit`;
    case "automation":
      return `automations/${route.automationId}`;
    case "automation-edit":
      return route.automationId === null ? "automations/new" : `automations/${route.automationId}/edit`;
    case "automation-run":
      return `automation-runs/${route.runId}`;
    case "unknown":
      return "";
    default:
      return ADDRESSES[route.page];
  }
}

function decoded(text: string): string | null {
  try {
    return decodeURIComponent(text);
  } catch {
    return null;
  }
}
