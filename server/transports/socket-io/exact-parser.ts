import { Decoder, Encoder } from "socket.io-parser";
import { parseExact } from "../../../packages/json/exact-json.ts";
import { parsedJson } from "../../core/util/json.ts";

class ExactDecoder extends Decoder {}
// The decoder's only option for parsing is a reviver, which would slow down every packet.
Object.assign(ExactDecoder.prototype, { tryParse: (text: string): unknown => parsedJson(text, parseExact) ?? false });

/** The parser of Socket.IO, with integers that keep their digits. */
export const EXACT_PARSER = { Encoder, Decoder: ExactDecoder };
