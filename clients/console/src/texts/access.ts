import type { Permission } from "#sdk";
import { number } from "./format.ts";

/** Part of a permission before the colon: the kind of thing that it is about. */
type Subject = Permission extends `${infer Kind}:${string}` ? Kind : never;

const count = (value: number, one: string, many: string) => `${number(value)} ${value === 1 ? one : many}`;

/** Texts of the pages about members, roles and API keys, which are loaded when they are opened. */
export const accessText = {
  cancel: "Cancel",
  done: "Done",
  save: "Save",
  copyNow: "Copy it now. It is not shown again.",
  actionsFor: (name: string) => `Actions for ${name}`,
  onlyAdmins: "Owners and administrators see this page.",

  // Members
  findMember: "Find a member",
  invite: "Invite somebody",
  addMember: "Add a member",
  userId: "User ID",
  userIdHint: "As in the access token (sub). The person signs in at your identity provider.",
  add: "Add",
  role: "Role",
  roleOf: (name: string) => `Role of ${name}`,
  since: (date: string) => `since ${date}`,
  lastOwner: "The only owner. To change this, make somebody else an owner first.",
  onlyAdminsManageMembers: "Owners and administrators invite members and change their roles.",
  changeOwnRole: "Change your own role?",
  changeOwnRoleWhy: (role: string) => `You become ${role}. Only somebody else can undo this.`,
  change: "Change",
  removeMember: (name: string) => `Remove ${name}`,
  removeMemberTitle: (name: string) => `Remove ${name}?`,
  leaveTitle: "Leave this tenant?",
  leave: "Leave",
  remove: "Remove",
  ends: {
    connections: "Everything that they have open here closes at once.",
    keys: (keys: number) =>
      `${count(keys, "API key is", "API keys are")} deleted, and programs that use ${keys === 1 ? "it" : "them"} stop working.`,
    invitations: (invitations: number) =>
      `${count(invitations, "open invitation", "open invitations")} of theirs can no longer be accepted.`,
    sessions: "Their sessions and files stay.",
    ownConnections: "Everything that you have open here closes at once.",
    onlyOthers: "Only somebody else can let you in again.",
  },

  // Invitations
  invitations: "Open invitations",
  anybody: "Anybody with the link",
  inviteEmail: "Email address",
  optional: "optional",
  inviteEmailHint: "Only the person with this address can then use the invitation.",
  validFor: "Valid for",
  validTimes: [
    [24, "1 day"],
    [168, "1 week"],
    [720, "30 days"],
  ] as [hours: number, name: string][],
  createLink: "Create the link",
  invitationLink: "Invitation link",
  sendLink: (email: string | undefined, until: string) =>
    `${email === undefined ? "Send this link to the person." : `No email was sent. Send this link to ${email}.`} It works once, until ${until}.`,
  linkEmailed: (email: string | undefined, until: string) => `The link was emailed to ${email}. It works once, until ${until}.`,
  copyLink: "Copy link",
  inviteAnother: "Invite somebody else",
  validUntil: (until: string) => `valid until ${until}`,
  invitedBy: (name: string) => `invited by ${name}`,
  withdraw: "Withdraw",
  withdrawInvitation: (name: string) => `Withdraw the invitation for ${name}`,

  incompleteLink: "The link is not complete. Open it exactly as you received it.",

  // API keys
  keysWhy: "Programs use a key in place of a sign-in. It acts for you, as long as you have its permissions.",
  noKeys: "There are no API keys yet.",
  findKey: "Find an API key",
  createKey: "Create a key",
  createKeyTitle: "New API key",
  keyName: "Name",
  keyNameHint: "What the key is for, such as “Nightly build”.",
  expires: "Expires",
  expiryChoices: [
    [30, "in 30 days"],
    [90, "in 90 days"],
    [365, "in a year"],
    [0, "never"],
  ] as [days: number, name: string][],
  unchanged: (expiry: string) => `${expiry} (unchanged)`,
  addresses: "Addresses",
  addressesHint: "IP addresses and ranges from which the key works, such as 203.0.113.7 or 10.0.0.0/8. Leave empty for all.",
  theKey: "API key",
  keyIsNew: (name: string) => `“${name}” is ready. Store the key where your program reads it.`,
  copyKey: "Copy key",
  usedAt: (time: string) => `last used ${time}`,
  neverUsed: "not used yet",
  expiresAt: (date: string) => `expires ${date}`,
  expiredAt: (date: string) => `expired ${date}`,
  neverExpires: "does not expire",
  ofMember: (name: string) => `of ${name}`,
  previousWorks: (until: string) => `The previous secret works until ${until}.`,
  onlyFrom: (addresses: string) => `Only from ${addresses}`,
  edit: "Edit",
  editKey: (name: string) => `Edit “${name}”`,
  rotate: "Replace the secret",
  rotateTitle: (name: string) => `Replace the secret of “${name}”`,
  rotateWhy: "You get a new key with the same permissions. Programs that still use the old one have to change over.",
  overlap: "The old key works",
  overlapChoices: [
    [0, "not any more"],
    [60, "for another hour"],
    [1440, "for another day"],
    [10080, "for another week"],
  ] as [minutes: number, name: string][],
  rotateAction: "Create the new key",
  deleteKeyTitle: (name: string) => `Delete “${name}”?`,
  deleteKeyWhy: "Programs that use the key stop working at once. This cannot be undone.",
  delete: "Delete",

  // Roles
  rolesWhy: "A role decides what its members may do. Changes apply at once, also to people who are connected.",
  createRole: "Create a role",
  createRoleTitle: "New role",
  editRole: (name: string) => `Edit the role “${name}”`,
  roleNameField: "Name",
  roleNameHint: "Lowercase letters, digits, “-” and “_”.",
  roleExists: (name: string) => `There is a role “${name}” already.`,
  description: "Description",
  members: (members: number) => (members === 0 ? "nobody" : count(members, "member", "members")),
  whoHasIt: "Who has it",
  andMore: (members: number) => `and ${count(members, "other", "others")}`,
  deleteRoleTitle: (name: string) => `Delete the role “${name}”?`,
  deleteRoleWhy: "Nobody has it. This cannot be undone.",
  roleIsUsed: "It can be deleted when nobody has it. Give its members another role first.",
  roleIsBeyond: "It has permissions that you lack, so you cannot change it.",

  // Sign-in for an action
  confirmIdentity: "Confirm that it is you",
  confirm: "Confirm",
  confirmIdentityWhy: "This needs a recent sign-in. What you have typed stays, unless you leave the page for single sign-on.",
  otherPerson: (name: string) => `This is the account of somebody else. Sign in as ${name}.`,

  // Permissions
  chooseAll: "All",
  chooseAllOf: (title: string) => `${title}: all or none`,
  choosePermission: "Choose at least one permission.",
  permissionCount: (permissions: number) => count(permissions, "permission", "permissions"),
  subjects: {
    session: "Sessions",
    member: "Members",
    billing: "Billing",
    tenant: "Tenant",
    project: "Projects",
    automation: "Automations",
    skill: "Skills",
    file: "Files",
    room: "Rooms",
    credential: "Credentials",
    integration: "Integrations",
    config: "Configuration",
    audit: "Audit",
  } satisfies Record<Subject, string>,
} as const;
