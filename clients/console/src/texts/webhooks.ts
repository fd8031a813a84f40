import type { WebhookDeliveryState } from "#sdk";

/** Texts of the page with webhooks, which are loaded when it is opened. */
export const webhooksText = {
  why: "Other systems learn what happens here: the gateway sends a request to their URL.",
  none: "There are no webhooks yet.",
  add: "Add a webhook",
  addTitle: "Add a webhook",
  editTitle: "Edit the webhook",
  find: "Find a webhook",
  url: "URL",
  urlHint: "It receives POST requests, signed as Standard Webhooks define it.",
  description: "Description (optional)",
  kinds: "Send when",
  /** Prefixes of the types of entries, and what they are about. */
  kindNames: [
    ["turn.failed", "A turn fails"],
    ["turn.completed", "A turn ends"],
    ["question.asked", "An agent asks a question"],
    ["permission.asked", "An agent asks for a permission"],
    ["session.", "A session is created or changed"],
    ["member.", "Members join, change or sign in"],
    ["budget.exceeded", "A budget is exceeded"],
    ["job.dead", "A job fails permanently"],
  ] as const,
  otherKinds: "Other types (optional)",
  otherKindsHint: "Prefixes of journal entry types, separated by spaces, for example: project. skill.changed",
  chooseKind: "Choose at least one occasion.",
  save: "Save",
  cancel: "Cancel",
  done: "Done",

  actionsFor: (name: string) => `Actions for ${name}`,
  edit: "Edit",
  test: "Send a test",
  rotate: "New secret",
  enable: "Enable",
  disable: "Disable",
  delete: "Delete",
  isDisabled: "Disabled",
  disabledReasons: {
    gone: "Disabled, because the URL answered that it is gone",
    failing: "Disabled after three days of failures",
  },
  failing: (since: string) => `Failing since ${since}`,

  secret: "Signing secret",
  secretWhy: "The receiver verifies requests with this secret.",
  copySecret: "Copy the secret",
  rotateTitle: "Create a new secret?",
  rotateWhy: "For 24 hours, requests are signed with both secrets, so that you can replace it in the receiver.",
  deleteTitle: "Delete the webhook?",
  deleteWhy: "Requests that are still waiting are not sent.",

  deliveries: "Requests",
  noDeliveries: "Nothing was sent yet.",
  states: { pending: "Waiting", succeeded: "Accepted", failed: "Failed", cancelled: "Cancelled" } satisfies Record<
    WebhookDeliveryState,
    string
  >,
  accepted: (status: number, time: string) => `Status ${status} after ${time}`,
  attempts: (count: number) => `${count} attempts`,
  next: (time: string) => `next attempt ${time}`,
  sendAgain: "Send again",
  sendAgainOf: (type: string, time: string) => `Send again: ${type}, ${time}`,
  more: "Show more",
} as const;
