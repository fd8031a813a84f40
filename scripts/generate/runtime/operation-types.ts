/** A streamed body. */
export type ByteStream = AsyncIterable<Uint8Array | string>;

/** A parameter of an endpoint, with its names in the handler's input and in the request. */
export interface Parameter {
  readonly name: string;
  readonly wireName: string;
  readonly in: "path" | "query" | "header";
}

/** Result of an endpoint's handler. */
export interface OperationResult {
  readonly status: number;
  readonly headers?: Readonly<Record<string, string>>;
  readonly contentType?: string;
  readonly body?: unknown;
}

/** A request body that is a stream of bytes. */
export interface ReceivedBytes {
  /** The `Content-Type` header, unchecked. */
  readonly contentType: string | undefined;
  readonly bytes: AsyncIterable<Uint8Array>;
}

/** A file received in a form. */
export interface ReceivedFile {
  /** File name, without folders and control characters. */
  readonly name: string;
  /** File name as sent by the client, if that is not `name`, for example because it has folders. Check it before use. */
  readonly givenName?: string;
  readonly mimeType: string;
  /** Size in bytes. */
  readonly size: number;
  /** SHA-256 hash of the content, in hexadecimal. */
  readonly hash: string;
  /** Path of a temporary file with the content. The handler moves it; otherwise it is removed after the request. */
  readonly path: string;
}
