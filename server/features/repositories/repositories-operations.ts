import type * as rest from "../../../generated/gateway/operations.ts";
import type { SessionCall } from "../../sessions/session-call.ts";

export class RepositoriesOperations implements rest.RepositoriesOperations<SessionCall> {
  async list(): Promise<never> {
    throw new Error("SEAM");
  }

  async create(): Promise<never> {
    throw new Error("SEAM");
  }

  async read(): Promise<never> {
    throw new Error("SEAM");
  }

  async update(): Promise<never> {
    throw new Error("SEAM");
  }

  async delete(): Promise<never> {
    throw new Error("SEAM");
  }

  async branches(): Promise<never> {
    throw new Error("SEAM");
  }
}
