using TypeSpec.Reflection;

namespace Protocol;

/** Level of a requirement, as defined by RFC 2119. */
enum Level {
  /** A server that violates it does not conform. */
  must: "MUST",

  /** A server may have good reasons not to follow it. */
  should: "SHOULD",
}

/**
 * Marks an enum of requirements for servers. The name of a member is the permanent id of the requirement, its doc comment is the
 * text. `profile` names the set of requirements that a server can claim to meet, for example `gateway`.
 */
extern dec requirements(target: Enum, profile: valueof string);

/** Level of a requirement. The default is MUST. */
extern dec level(target: EnumMember, level: EnumMember);
