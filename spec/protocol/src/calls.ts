import type { Model, Namespace, Program } from "@typespec/compiler";
import * as decorated from "./decorators.ts";
import { raisedErrorCodes } from "./decorators.ts";
import { docOf } from "./docs.ts";
import { definitionName, type SchemaWriter } from "./json-schema.ts";
import type { MethodModel, NotificationModel, ProtocolModel } from "./model.ts";

/** Access level and repetition rule of methods in protocols that do not declare any. */
const DEFAULTS = { access: "none", repeatable: "blind" };

/** Calls and notifications of a protocol, by their sender. */
export type Calls = Pick<ProtocolModel, "methods" | "notifications" | "clientMethods" | "clientNotifications">;

/** Returns the methods and notifications among some models. */
export function callsOf(program: Program, namespace: Namespace, schemas: SchemaWriter, models: readonly Model[]): Calls {
  const sentBy = (sender: string, usual: string) => (model: Model) => (decorated.senders.get(program, model) ?? [usual]).includes(sender);
  const methods = models.filter((model) => decorated.rpcMethods.get(program, model) !== undefined);
  const notifications = models.filter((model) => decorated.rpcNotifications.get(program, model) !== undefined);
  const method = (model: Model) => methodModel(program, namespace, schemas, model);
  const notification = (model: Model) => notificationModel(program, schemas, model);
  const clientMethods = methods.filter(sentBy("server", "client")).map(method);
  const clientNotifications = notifications.filter(sentBy("client", "server")).map(notification);
  return {
    methods: methods.filter(sentBy("client", "client")).map(method),
    notifications: notifications.filter(sentBy("server", "server")).map(notification),
    ...(clientMethods.length > 0 ? { clientMethods } : {}),
    ...(clientNotifications.length > 0 ? { clientNotifications } : {}),
  };
}

function methodModel(program: Program, namespace: Namespace, schemas: SchemaWriter, model: Model): MethodModel {
  return {
    name: decorated.rpcMethods.get(program, model) ?? "",
    ...parameters(program, schemas, model),
    result: resultName(program, schemas, model),
    doc: docOf(program, model),
    chapter: decorated.chapters.get(program, model) ?? "",
    access: decorated.accessLevels.get(program, model) ?? DEFAULTS.access,
    repeatable: decorated.repetitions.get(program, model) ?? DEFAULTS.repeatable,
    errors: raisedErrorCodes(program, namespace, model),
  };
}

function notificationModel(program: Program, schemas: SchemaWriter, model: Model): NotificationModel {
  return {
    name: decorated.rpcNotifications.get(program, model) ?? "",
    ...parameters(program, schemas, model),
    doc: docOf(program, model),
    chapter: decorated.chapters.get(program, model) ?? "",
  };
}

function parameters(program: Program, schemas: SchemaWriter, model: Model): Pick<MethodModel, "params" | "positional"> {
  schemas.schemaOf(model);
  return { params: model.name, ...(decorated.positionals.get(program, model) ? { positional: true } : {}) };
}

/** Returns the name of a method's result in `$defs`. A type without a name, such as `string` or `Room[]`, is named after the method. */
function resultName(program: Program, schemas: SchemaWriter, model: Model): string {
  const result = decorated.rpcResults.get(program, model);
  if (result === undefined) return "";
  const name = definitionName(result);
  if (name === undefined) return schemas.define(`${model.name}Result`, result);
  schemas.schemaOf(result);
  return name;
}
