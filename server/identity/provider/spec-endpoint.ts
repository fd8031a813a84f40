import { z } from "zod";
import type { BodySchema } from "../../../generated/gateway/custom-routes.ts";

/** Returns the options of the library for an endpoint of the spec. Its body loses all other fields, which the library would otherwise read. */
export function withBody<Body>({ method, body }: { readonly method: "POST"; readonly body: BodySchema<Body> }) {
  const { shape } = z.fromJSONSchema(body) as z.ZodObject;
  return { method, body: z.object(shape) as unknown as z.ZodType<Body, Body> };
}
