import type { Route } from "./routes.ts";

/** Returns the page about a resource; null if there is none. Pure. @param subject path of the resource, as in the journal */
export function routeAbout(subject: string): Route | null {
  const [kind = "", id = ""] = subject.split("/");
  switch (kind) {
    case "sessions":
      return { page: "conversation", sessionId: id };
    case "automations":
      return { page: "automation", automationId: id };
    case "automation-runs":
      return { page: "automationRun", runId: id };
    case "rooms":
      return { page: "room", roomId: id };
    case "jobs":
      return { page: "jobs" };
    case "files":
      return { page: "uploads" };
    case "exports":
    case "imports":
      return { page: "importExport" };
    case "webhooks":
      return { page: "webhooks" };
    case "sign-in-providers":
      return { page: "singleSignOn" };
    case "billing":
      return { page: "usage" };
    default:
      return null;
  }
}
