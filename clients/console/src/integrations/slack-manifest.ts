/** Settings of the Slack app, as Slack takes them when an app is created. `docs/guides/integrations.md` has the same. */
export const SLACK_MANIFEST = `{
  "display_information": { "name": "Diminuendo", "description": "Agents that work in your threads" },
  "features": {
    "app_home": { "messages_tab_enabled": true, "messages_tab_read_only_enabled": false },
    "bot_user": { "display_name": "diminuendo", "always_online": true }
  },
  "oauth_config": {
    "scopes": {
      "bot": [
        "app_mentions:read", "channels:history", "channels:read", "chat:write", "files:read", "groups:history", "im:history",
        "mpim:history", "users:read", "users:read.email"
      ]
    }
  },
  "settings": {
    "event_subscriptions": {
      "bot_events": ["app_mention", "channel_shared", "message.channels", "message.groups", "message.im", "message.mpim"]
    },
    "interactivity": { "is_enabled": true },
    "socket_mode_enabled": true
  }
}`;
