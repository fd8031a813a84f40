// The tasks of a reader, each with its tags. They order the reference and the OpenAPI document. Every tag belongs to one task.
// Instead of being listed here, a tag can name its task with `x-task`. It then comes last.
@OpenAPI.extension(
  "x-tagGroups",
  #[
    #{ name: "Talk to an agent", tags: #["Sessions", "Session files", "Files", "Projects", "Search"] },
    #{ name: "Review and deliver code", tags: #["Repositories", "Changes", "Reviews", "Landings", "Comparisons", "GitHub"] },
    #{ name: "Set up agents", tags: #["Agents", "Credentials", "MCP servers", "Skills"] },
    #{ name: "Build an app", tags: #["AG-UI", "MCP", "Rooms", "Me", "Users"] },
    #{ name: "Automate work", tags: #["Automations", "Webhooks", "Incoming hooks", "Integrations", "Notifications", "Answer links"] },
    #{ name: "Control access", tags: #["API keys", "Members", "Invitations", "Roles", "Sign-in", "Sign-in providers", "Paired devices"] },
    #{ name: "Administer a tenant", tags: #["Settings", "Billing", "Journal", "Storage", "Export and import", "Jobs"] },
    #{ name: "Operate gateways", tags: #["Operations", "Tenants", "Gateways", "Flags"] },
  ]
)
namespace Diminuendo;
