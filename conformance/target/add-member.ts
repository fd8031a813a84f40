import { isObject } from "../trace/match.ts";
import { openSocket, SocketPeer } from "../wire/socket.ts";

/** Timeout for each frame from the server. */
const FRAME_TIMEOUT_MS = 10_000;
const ADD_MEMBER_REF = "add";

/** Adds a member to the owner's tenant over `/ws`. @throws Error if the server does not */
export async function addMember(
  url: string,
  token: string,
  member: { userId: string; role: string },
  localAddress: string | undefined,
): Promise<void> {
  const headers = { authorization: `Bearer ${token}` };
  const peer = await openSocket({ url: `${url}/ws`, headers, offer: [], ...(localAddress === undefined ? {} : { localAddress }) });
  if (!(peer instanceof SocketPeer)) throw new Error(`Cannot add a member: the server rejected the connection with status ${peer.status}.`);
  try {
    peer.send(JSON.stringify({ type: "manage_members", action: "add", ...member, ref: ADD_MEMBER_REF }));
    for (;;) {
      const incoming = await peer.next(FRAME_TIMEOUT_MS);
      if (incoming?.kind !== "frame") throw new Error("Cannot add a member: the server did not answer.");
      const { frame } = incoming;
      if (!isObject(frame) || frame["ref"] !== ADD_MEMBER_REF) continue;
      if (frame["type"] === "member_list") return;
      throw new Error(`Cannot add a member: ${String(frame["code"])} ${String(frame["message"])}`);
    }
  } finally {
    peer.cut();
  }
}
