using TypeSpec.Reflection;

namespace Protocol;

/** Marks the enum of the protocol's permissions. */
extern dec permissions(target: Enum);

/** Access levels of keys, for protocols without roles. */
enum Access {
  /** No key is required. */
  none,

  /** Requires a key with read access. */
  read,

  /** Requires a key with full access. */
  write,
}

/** Access level that a message or operation requires. */
extern dec access(target: Model | Operation, level: EnumMember);

/** Marks the enum of the protocol's roles, from the most to the least privileged. */
extern dec roles(target: Enum);

/** Permissions of a role. */
extern dec grants(target: EnumMember, ...permissions: EnumMember[]);

/** Permissions that a message or operation requires. A caller needs all of them. */
extern dec permission(target: Model | Operation, ...permissions: EnumMember[]);

/** Permission that a message requires if a property has a certain value. */
extern dec permissionWhen(
  target: Model,
  property: valueof string,
  value: valueof string,
  permission: EnumMember
);

/**
 * Marks a message or operation that requires no permission: every authenticated caller can use it. In a protocol with permissions, one
 * without a permission and without this marker causes a warning.
 */
extern dec publicAccess(target: Model | Operation);

/** Marks an operation that only people can call, and only after a recent sign-in. */
extern dec stepUp(target: Operation);

/** Marks an operation that only the operators of the server can call, whatever their permissions. */
extern dec forOperators(target: Operation);

/** Opens a message or operation to visitors, whose restricted tokens are rejected by all others. Its permissions still apply. */
extern dec forVisitors(target: Model | Operation);

/** Marks an operation that takes much longer than others, and has its own rate limit. */
extern dec expensive(target: Operation);

/** Fields of the body in which an email address may stand for the ID of a member: as the value, an item or a key. */
extern dec namesMembers(target: Operation, ...fields: valueof string[]);

/** Marks an operation that has the rate limit of reads, although its method is not GET. */
extern dec countsAsRead(target: Operation);

/** Marks the parts of a request in which the server ignores unknown names, because another service defines or extends them. */
extern dec ignoresUnknown(target: Operation, ...parts: valueof ("query" | "body")[]);

/** Names the fields that an operation cannot change, and that its handler accepts only with their current value. */
extern dec fixedFields(target: Operation, ...names: valueof string[]);

/**
 * Marks operations that the server routes, authenticates and validates by itself, such as callbacks and forms. The model has them in
 * `customOperations`, without the errors of the namespace.
 */
extern dec customRoutes(target: Interface);

/** Offers an operation to agents as a tool of the Model Context Protocol. Its description is that of the operation by default. */
extern dec tool(target: Operation, name: valueof string, description?: valueof string);

/**
 * Marks an enum as an access table. Its members name methods of a foreign protocol, or data that can be read and written;
 * `@needs` gives the permissions that each requires.
 */
extern dec accessTable(target: Enum);

/** Permissions that a member of an access table requires. For data, first the permission to read it, then the one to write it. */
extern dec needs(target: EnumMember, ...permissions: EnumMember[]);
