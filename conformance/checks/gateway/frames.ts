import type { Check } from "../../runner/check.ts";
import { verifyMatch } from "../../runner/connection.ts";
import { SocketPeer } from "../../wire/socket.ts";

/** Invalid UTF-8: a lone continuation byte, an overlong encoding, half of a surrogate pair, and a truncated sequence. */
const INVALID_UTF8 = [[0x80], [0xc0, 0xaf], [0xed, 0xa0, 0x80], [0xf0, 0x9f, 0x98]];

/** Checks of frames that a WebSocket library does not send. */
export const FRAME_CHECKS: readonly Check[] = [
  {
    id: "gateway-v1/frames/not-utf8",
    covers: ["WS-FRAME-1"],
    about: "A text frame with invalid UTF-8 is rejected, and the connection stays open.",
    needs: {},
    async run(context) {
      const connection = await context.connect();
      const { peer } = connection;
      if (!(peer instanceof SocketPeer)) return;
      for (const bytes of INVALID_UTF8) {
        peer.sendRawText(Buffer.concat([Buffer.from('{"type":"ping","pad":"'), Buffer.from(bytes), Buffer.from('"}')]));
        verifyMatch({ type: "error", code: "INVALID_JSON" }, await connection.next("WS-FRAME-1"), "WS-FRAME-1");
      }
      verifyMatch({ type: "pong" }, await connection.ask({ type: "ping" }, "WS-FRAME-1"), "WS-FRAME-1");
    },
  },
];
