import { signal } from "@preact/signals";
import type { NewAutomation } from "#sdk";
import { OWN_ZONE } from "./trigger-words.ts";

/** An automation to begin with. */
export interface Example {
  readonly title: string;
  readonly description: string;
  readonly automation: NewAutomation;
}

/** Lets an agent work with nobody there. */
const UNATTENDED = { permissions: "allow", questions: "dismiss" } as const;

/** Automations that people often want. */
export const EXAMPLES: readonly Example[] = [
  {
    title: "Morning summary",
    description: "Every weekday, with the answer sent to you",
    automation: {
      name: "Morning summary",
      prompt: "Summarize in at most ten lines what has changed in the repository since yesterday, and what needs attention today.",
      triggers: [{ type: "schedule", cron: "0 8 * * MON-FRI", timeZone: OWN_ZONE }],
      policy: { ...UNATTENDED, git: "read" },
      report: "always",
    },
  },
  {
    title: "Watch for problems",
    description: "Looks in every half hour, and only tells you if something is wrong",
    automation: {
      name: "Watch for problems",
      prompt: "Check that the tests of the main branch pass and that no dependency has a known vulnerability. Report only what is new.",
      session: "own",
      triggers: [{ type: "interval", seconds: 1800, activeHours: { from: "08:00", to: "18:00", timeZone: OWN_ZONE } }],
      policy: { ...UNATTENDED, git: "read" },
      report: "findings",
    },
  },
  {
    title: "Triage issues",
    description: "Answers and labels each new issue at GitHub",
    automation: {
      name: "Triage issues",
      prompt:
        "Write a short first answer to this new issue, and ask for what is missing.\n\nTitle: {{body.issue.title}}\n\n{{body.issue.body}}",
      triggers: [{ type: "webhook", scheme: "github", conditions: [{ field: "body.action", values: ["opened"] }] }],
      github: { post: "comment", labels: ["bug", "enhancement", "question", "documentation"] },
      report: "always",
    },
  },
  {
    title: "Review pull requests",
    description: "Reviews each new pull request at GitHub, and tests the findings",
    automation: {
      name: "Review pull requests",
      prompt: "{{body.pull_request.title}}\n\n{{body.pull_request.body}}",
      review: { repositoryId: "" },
      triggers: [
        {
          type: "webhook",
          scheme: "github",
          conditions: [
            { field: "body.action", values: ["opened", "ready_for_review"] },
            { field: "body.pull_request.draft", values: ["false"] },
          ],
        },
      ],
      policy: { permissions: "allow" },
      github: { post: "review" },
    },
  },
  {
    title: "Plan, decide, do",
    description: "An agent plans, you decide, and it goes to work",
    automation: {
      name: "Pay off technical debt",
      steps: [
        { type: "agent", name: "plan", prompt: "Find the change that would simplify this code the most, and plan it. Change nothing yet." },
        { type: "approval", name: "decide", question: "{{steps.plan.result}}" },
        {
          type: "agent",
          name: "work",
          continues: "plan",
          prompt: "The plan is approved. {{steps.decide.result}}\n\nCarry it out, and run the tests.",
        },
      ],
      triggers: [{ type: "schedule", cron: "0 9 * * MON", timeZone: OWN_ZONE }],
      policy: { ...UNATTENDED, git: "write" },
    },
  },
];

/** Example that the next new automation begins with; null for none. */
export const chosenExample = signal<Example | null>(null);
