using TypeSpec.Http;
using Protocol;

@OpenAPI.tagMetadata("Paired devices", #{ description: "Phones and other browsers that reach a user's own gateway through a tunnel." })
namespace Diminuendo;

/** ID of a paired device. */
scalar PairedDeviceId extends Uuid;

/**
 * A browser that may use the gateway's port for tunnels, with the rights of the gateway's user.
 *
 * It cannot pair other devices, open previews, or use an agent that is open in a terminal. Neither can it create or change API keys, room
 * tokens, invitations, tenants, single sign-on, integrations or webhooks. No key or token replaces its cookie. The gateway stores only a
 * hash of that cookie, and backups omit it. Devices and the port stay the same after a restart.
 */
model PairedDevice {
  id: PairedDeviceId;

  /** Browser and system, for example `Safari on iPhone`. */
  name: string;

  /** Origin of the tunnel through which it was paired. */
  origin: string;

  /** Time of the pairing. */
  createdAt: Instant;
}

/** A page of paired devices. */
model PairedDevicePage is Page<PairedDevice>;

/** Request body for pairing a device. */
model NewPairingLink {
  /** HTTPS address of the user's own tunnel, without a path. By default, the gateway sets up `tailscale serve`. */
  @maxLength(300)
  url?: string;
}

/** A link that pairs one browser. */
model PairingLink {
  /** Secret URL of a page. Opening it changes nothing; its button pairs the browser and invalidates the link. */
  @secret link: string;

  /** End of the link's validity, after `pairingTime`. A restart of the gateway also ends it. */
  expiresAt: Instant;
}

@route("/api/v1/paired-devices")
@tag("Paired devices")
interface PairedDevices {
  /**
   * Creates a link that pairs a device. Opens a second loopback port, which rejects every request without the cookie of a paired device.
   * Fails with `INVALID_STATE` if the gateway runs without `OWNER_ONLY`, or if the tunnel does not lead to that port; the message then names
   * the port. A paired device cannot call it.
   */
  @post
  @route("/links")
  @forOperators
  @raises(ErrorCode.INVALID_JSON, ErrorCode.MESSAGE_TOO_LARGE, ErrorCode.INVALID_STATE)
  createLink(@body body: NewPairingLink): PairingLink | Problem;

  /** Lists the paired devices, oldest first. */
  @get
  @forOperators
  list(...PageRequest): PairedDevicePage | Problem;

  /**
   * Revokes a paired device. Closes its connections, ends its push messages, and stops what it has started:
   * - the turns that it has sent, steered or edited, also queued ones
   * - the terminals that it has opened or typed into
   * - its landings, reviews, comparisons, automatic merges and runs of automations, also runs whose step it has approved
   *
   * The automations that it has created, changed or resumed are paused, and their runs are cancelled.
   */
  @delete
  @route("/{pairedDeviceId}")
  @forOperators
  @raises(ErrorCode.NOT_FOUND)
  delete(@path pairedDeviceId: PairedDeviceId, ...IdempotentRequest): Deleted | Problem;
}

/** Pairing of devices. */
@requirements("rest")
enum PairingRules {
  /**
   * A gateway at which people sign in pairs no device: an operator's request for a link fails with `INVALID_STATE`. For other users,
   * requesting a link, listing devices and revoking one fail with `FORBIDDEN`.
   */
  `REST-PAIRING-1`,
}
