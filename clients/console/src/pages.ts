import { page } from "./page-declaration.ts";

/* The table of pages. The name of an export is the `page` of its routes. */

export const members = page({
  paths: ["settings/members"],
  title: "Members",
  permission: "member:read",
  group: "Team",
  position: 300,
});

export const roles = page({
  paths: ["settings/roles"],
  title: "Roles",
  permission: "member:read",
  group: "Team",
  position: 310,
});

export const keys = page({
  paths: ["settings/keys"],
  title: "API keys",
  permission: "config:write",
  group: "Connections",
  position: 430,
});

export const agents = page({
  paths: ["settings/agents"],
  title: "Agents",
  permission: "session:read",
  group: "Agents",
  position: 200,
});

export const audit = page({
  paths: ["settings/audit"],
  title: "Audit",
  permission: "audit:read",
  group: "Operations",
  position: 520,
});

export const automations = page({
  paths: ["automations"],
  title: "Automations",
  icon: "schedule",
  position: 10,
});

export const automation = page({ paths: ["automations/:automationId"] });

export const automationEdit = page({ paths: ["automations/new", "automations/:automationId/edit"] });

export const automationRun = page({ paths: ["automation-runs/:runId"] });

export const comparison = page({ paths: ["comparisons/:comparisonId", "comparisons/:comparisonId/changes/:from/:to"] });

export const conversation = page({ paths: ["s/:sessionId", "s/:sessionId/turns/:turnId"] });

export const credentials = page({
  paths: ["settings/credentials"],
  title: "Credentials",
  permission: "credential:read",
  group: "Agents",
  position: 220,
});

export const myKeys = page({
  paths: ["settings/my-keys"],
  title: "My keys",
  permission: "session:read",
  group: "Personal",
  position: 120,
});

export const permissionRules = page({
  paths: ["settings/allowed"],
  title: "Always allowed",
  permission: "session:read",
  group: "Personal",
  position: 130,
});

export const devices = page({ paths: ["settings/devices"], title: "Devices", permission: "operator", group: "Personal", position: 115 });

export const file = page({ paths: ["s/:sessionId/files", "s/:sessionId/files/*path"] });

export const gateways = page({
  paths: ["settings/gateways"],
  title: "Gateways",
  permission: "operator",
  group: "Operations",
  position: 550,
});

export const home = page({ paths: [""] });

export const importExport = page({
  paths: ["settings/export"],
  title: "Export and import",
  permission: "session:read",
  group: "Operations",
  position: 530,
});

export const integrations = page({
  paths: ["settings/integrations"],
  title: "Integrations",
  permission: "config:read",
  group: "Connections",
  position: 410,
});

export const jobs = page({
  paths: ["settings/jobs"],
  title: "Jobs",
  permission: "automation:read",
  group: "Operations",
  position: 510,
});

export const mcpServers = page({
  paths: ["settings/mcp-servers", "settings/mcp-servers/:serverName"],
  title: "MCP servers",
  permission: "session:read",
  group: "Agents",
  position: 205,
});

export const inbox = page({ paths: ["inbox"], title: "Inbox" });

export const notifications = page({
  paths: ["settings/notifications"],
  title: "Notifications",
  permission: "config:read",
  group: "Personal",
  position: 110,
});

export const operations = page({
  paths: ["operations"],
  title: "Operations",
  icon: "gauge",
  group: "Operations",
  titleInGroup: "Load and health",
  position: 500,
});

export const changes = page({ paths: ["s/:sessionId/changes", "s/:sessionId/changes/:turnId"] });

export const plan = page({ paths: ["s/:sessionId/plan"] });

export const preview = page({ paths: ["s/:sessionId/preview"] });

export const projects = page({
  paths: ["settings/projects"],
  title: "Projects",
  permission: "project:read",
  group: "Team",
  position: 320,
});

export const repositories = page({
  paths: ["settings/repositories"],
  title: "Repositories",
  permission: "session:read",
  group: "Connections",
  position: 400,
});

export const rooms = page({ paths: ["rooms"], title: "Rooms", icon: "room", position: 20 });

export const newRoom = page({ paths: ["new-room"] });

export const room = page({ paths: ["rooms/:roomId"] });

export const roomEdit = page({ paths: ["rooms/:roomId/edit"] });

export const search = page({ paths: ["search"], title: "Search" });

export const settings = page({
  paths: ["settings"],
  title: "Settings",
  icon: "settings",
  group: "Personal",
  titleInGroup: "General",
  position: 100,
});

export const setup = page({ paths: ["setup", "setup/:choice"] });

export const editAgent = page({ paths: ["settings/agents/:agentType"] });

export const privateSessions = page({
  paths: ["settings/private-sessions"],
  title: "Private sessions",
  permission: "session:manage",
  group: "Team",
  position: 325,
});

export const retention = page({
  paths: ["settings/retention"],
  title: "Retention",
  permission: "config:manage",
  group: "Team",
  position: 327,
});

export const singleSignOn = page({
  paths: ["settings/single-sign-on"],
  title: "Single sign-on",
  permission: "tenant:admin",
  group: "Team",
  position: 315,
});

export const skills = page({
  paths: ["settings/skills"],
  title: "Skills",
  permission: "skill:read",
  group: "Agents",
  position: 210,
});

export const storage = page({
  paths: ["settings/storage"],
  title: "Storage",
  permission: "session:read",
  group: "Operations",
  position: 525,
});

export const tenants = page({
  paths: ["settings/tenants"],
  title: "Tenants",
  permission: "operator",
  group: "Operations",
  position: 540,
});

export const terminal = page({ paths: ["s/:sessionId/terminal"] });

export const uploads = page({
  paths: ["settings/files"],
  title: "Files",
  permission: "file:read",
  group: "Team",
  position: 330,
});

export const usage = page({
  paths: ["settings/usage"],
  title: "Usage",
  permission: "billing:read",
  group: "Team",
  position: 340,
});

export const ownUsage = page({
  paths: ["settings/own-usage"],
  title: "My usage",
  permission: "billing:read_own",
  group: "Personal",
  position: 190,
});

export const webhooks = page({
  paths: ["settings/webhooks"],
  title: "Webhooks",
  permission: "integration:manage",
  group: "Connections",
  position: 420,
});
