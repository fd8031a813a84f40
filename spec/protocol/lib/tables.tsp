using TypeSpec.Reflection;

namespace Protocol;

/** Time at which a disconnected client may reconnect. */
enum Reconnect {
  atOnce: "at-once",
  later: "later",
  notAtAll: "never",
}

/** Marks the enum of the protocol's error codes. */
extern dec errorCodes(target: Enum);

/** HTTP status of responses with an error code. */
extern dec httpStatus(target: EnumMember, status: valueof int32);

/** JSON-RPC error number of an error code. */
extern dec rpcCode(target: EnumMember, code: valueof int32);

/** Marks an error code after which the request may have taken effect. After all other codes it has not. */
extern dec outcomeUnknown(target: EnumMember);

/**
 * Error codes that a method or operation can fail with. On a namespace: those of all its methods and operations. On a model of
 * parameters: those of each operation that spreads it.
 */
extern dec raises(target: Namespace | Model | Operation, ...codes: EnumMember[]);

/** Marks an error code after which the same request may succeed later. */
extern dec retryable(target: EnumMember);

/** Marks the enum of WebSocket close codes used by the server. The values of its members are the numbers. */
extern dec closeCodes(target: Enum);

/** Reconnect policy of clients after a close code. */
extern dec reconnect(target: EnumMember, when: EnumMember);

/** Marks the enum of the protocol's limits. The values of its members are the numbers. */
extern dec limits(target: Enum);

/** Unit of a limit: `bytes`, `ms`, … */
extern dec unit(target: EnumMember, unit: valueof string);

/** Marks the enum of a state machine's states. */
extern dec states(target: Enum);

/** States that can follow a state. All other transitions are forbidden. */
extern dec moves(target: EnumMember, ...to: EnumMember[]);

/** Marks a state that depends on a running process, and therefore does not survive a restart of the server. */
extern dec live(target: EnumMember);
