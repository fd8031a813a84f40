/** An archive, or a part of it, cannot be written or read. The message is shown to the user. */
export class TransferError extends Error {
  override readonly name = "TransferError";
}
