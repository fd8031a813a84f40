using TypeSpec.Reflection;

namespace Protocol;

/** Additional recipients of an event. */
enum Topic {
  /** All connections that have joined the session. */
  session,

  /** All authenticated connections of the tenant. */
  tenant,
}

model ProtocolOptions {
  /** Lower-case name, also used as the folder of generated files. */
  name: string;

  /** Version used if the client requests none; 1 by default. */
  version?: int32;

  /** All versions that the server supports, lowest first; only `version` by default. */
  supportedVersions?: int32[];

  /** Prefix of the WebSocket subprotocol. The version number follows it. Omit it if the protocol has no subprotocol. */
  subprotocolPrefix?: string;

  /** Property with the literal that names a message or event on the wire; `type` by default. */
  typeProperty?: string;
}

/** Marks a namespace as a message protocol. Everything in the namespace belongs to the protocol. */
extern dec protocol(target: Namespace, options: valueof ProtocolOptions);

/** Marks a message sent by clients. The model requires a property `type` with a string literal, which identifies it on the wire. */
extern dec message(target: Model);

/** Marks a message sent by the server. It is identified like a client's; several events can have the same literal. */
extern dec event(target: Model);

/** Selects another property with the literal that identifies a message or event. With null its fields identify it. */
extern dec typeProperty(target: Model, name: valueof string | null);

/** Marks an event as part of a log: it is persisted before it is sent, has a sequence number, and can be replayed. */
extern dec durable(target: Model);

/** Assigns a message to a handler interface: `@handledBy("turns")` adds it to `TurnsHandlers`. */
extern dec handledBy(target: Model, service: valueof string);

/** Event that answers a message on success, or one of several. A message without `@reply` is not answered. */
extern dec reply(target: Model, ...events: Model[]);

/** Event that a message causes in addition to its reply, with its recipients. */
extern dec announces(target: Model, event: Model, topic: EnumMember);

/** Chapter of the reference that contains a message or event. */
extern dec chapter(target: Model, name: valueof string);

/** Allows clients to send a message before they authenticate. */
extern dec beforeAuthentication(target: Model);

/**
 * Property or parameter that contains the id of a session. The server checks that the session belongs to the caller's tenant
 * before it calls the handler.
 */
extern dec sessionScoped(target: Model | Operation, property?: valueof string);

/** Adds the durable events of the protocol to a union, which may contain nothing else. */
extern dec everyDurable(target: Union);

/** Includes a type in the output that no message or operation uses, for example the type of a configuration file. */
extern dec published(target: Model | Union | Enum);

/** Maximum size of a value serialized as JSON, in bytes of UTF-8. */
extern dec maxJsonBytes(target: ModelProperty, bytes: valueof int32);

/** Maximum size of a text, in bytes of UTF-8. */
extern dec maxBytes(target: Scalar | ModelProperty, bytes: valueof int32);

/**
 * Makes the server hold the value as JSON text and copy it to the output unparsed. Clients see an ordinary value. Use it on
 * properties that allow any JSON.
 */
extern dec jsonText(target: ModelProperty);

/** Optional properties that exclude each other. */
extern dec notTogether(target: Model, ...properties: valueof string[]);
