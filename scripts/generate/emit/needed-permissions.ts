import type { MessageModel, OperationModel } from "@diminuendo/typespec-protocol/model";

/** Names the permissions that a message or an endpoint requires; empty if there are none. */
export function permissionsText({ permission, furtherPermissions = [] }: MessageModel | OperationModel, format = asCode): string {
  return permission === null ? "" : [permission, ...furtherPermissions].map(format).join(" and ");
}

/** Returns the sentence that names the permissions of a message or an endpoint; empty if there are none. */
export function permissionsSentence(call: MessageModel | OperationModel, format = asCode): string {
  if (call.permission === null) return "";
  return `Requires the ${call.furtherPermissions ? "permissions" : "permission"} ${permissionsText(call, format)}.`;
}

/** Like `permissionsText`, but also for permissions that depend on a property. */
function messagePermissionsText(message: MessageModel): string {
  const { permissionWhen, furtherPermissions = [] } = message;
  if (permissionWhen === null) return permissionsText(message);
  const conditional = Object.entries(permissionWhen.byValue).map(([value, name]) => `${asCode(name)} to ${value.replaceAll("_", " ")}`);
  return [...furtherPermissions.map(asCode), ...conditional].join(", ");
}

function asCode(permission: string): string {
  return `\`${permission}\``;
}

/** Describes the method of an SDK that sends a message. */
export function messageDoc(message: MessageModel): string {
  const { doc, reply } = message;
  const needed = messagePermissionsText(message);
  return `${doc}\n\n${needed ? `Requires ${needed}. ` : ""}The reply is \`${reply}\`.`;
}

/** Describes the method of an SDK that calls an endpoint. */
export function operationDoc(operation: OperationModel): string {
  const { doc, permission, method, path } = operation;
  return `${doc}\n\n\`${method} ${path}\`.${permission === null ? "" : ` Requires ${permissionsText(operation)}.`}`;
}
