import { readFile } from "node:fs/promises";
import { fileURLToPath } from "node:url";
import type { ProtocolDocument, ProtocolModel, RequirementModel } from "@diminuendo/typespec-protocol/model";
import { belongsTo } from "../../spec/core/profile.ts";

const PROTOCOL = fileURLToPath(new URL("../../generated/protocol.json", import.meta.url));

/** The protocols as described by the spec. */
export class Spec {
  readonly document: ProtocolDocument;
  readonly gateway: ProtocolModel;
  readonly concordance: ProtocolModel;
  readonly requirements: ReadonlyMap<string, RequirementModel>;

  constructor(document: ProtocolDocument) {
    this.document = document;
    this.gateway = this.#named("gateway");
    this.concordance = this.#named("concordance");
    this.requirements = new Map(document.protocols.flatMap(({ requirements }) => requirements).map((one) => [one.id, one]));
  }

  /** Returns the limits of the protocol that a profile belongs to. */
  limits(profile: string): ReadonlyMap<string, number> {
    return new Map(this.protocolOf(profile).limits.map(({ name, value }) => [name, value]));
  }

  /** Returns the protocol that a profile belongs to. */
  protocolOf(profile: string): ProtocolModel {
    return profile === "concordance" ? this.concordance : this.gateway;
  }

  /** Returns the requirements of a profile, in spec order. */
  ofProfile(profile: string): RequirementModel[] {
    return [...this.requirements.values()].filter((one) => belongsTo(profile, one));
  }

  /** Names of all profiles, in spec order. */
  get profiles(): string[] {
    return [...new Set([...this.requirements.values()].map(({ profile }) => profile))];
  }

  #named(name: string): ProtocolModel {
    const protocol = this.document.protocols.find((one) => one.name === name);
    if (protocol === undefined) throw new Error(`The spec has no protocol "${name}".`);
    return protocol;
  }
}

/** Returns the name that the spec gives the socket at a path; empty if there is none. */
export function socketName({ sockets }: ProtocolModel, path: string): string {
  return sockets.find((socket) => socket.path === path.split("?")[0])?.name ?? "";
}

/** Reads the generated description of the protocols. */
export async function readSpec(): Promise<Spec> {
  return new Spec(JSON.parse(await readFile(PROTOCOL, "utf8")) as ProtocolDocument);
}
