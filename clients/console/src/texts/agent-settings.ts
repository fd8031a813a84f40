/** Texts about the modes and options of new sessions, which are loaded when they are needed. */
export const agentSettingsText = {
  title: (agent: string) => `Settings of ${agent}`,
  use: "Use these settings",
  asking: "Asking the agent for its modes and options…",
  none: "This agent has no modes or options.",
  mode: "Mode",
  byDefault: (name: string | undefined) => (name === undefined ? "Default" : /^default\b/i.test(name) ? "Not set" : `Default (${name})`),
  on: "On",
  off: "Off",
};
