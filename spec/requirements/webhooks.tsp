using Protocol;

namespace Diminuendo;

/** Webhooks that receive entries of the journal. */
@requirements("rest")
enum WebhookRules {
  /** The secret of a webhook is only in the responses that create the webhook or replace the secret. */
  `REST-WEBHOOK-1`,

  /** A webhook with a private address is rejected, unless the operator permits the address. */
  `REST-WEBHOOK-2`,

  /** Each attempt of a test, and of a delivery that is sent again, is recorded with its result. */
  `REST-WEBHOOK-3`,
}
