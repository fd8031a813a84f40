/**
 * The fields of each type of notification. A store adds its types beside its statements:
 *
 * ```typescript
 * declare module "../../core/storage/change-notifications.ts" {
 *   interface ChangeNotifications {
 *     "report.sent": { reportId: string };
 *   }
 * }
 * ```
 *
 * Gateways of other versions receive them as JSON, so never rename or remove a type or a field.
 */
export interface ChangeNotifications {
  "journal.entry_added": { entryType: string; subject: string /** As JSON. */; data: string };
}

export type NotificationType = keyof ChangeNotifications;

/** The meaning of a statement for the parts of a gateway that react to it. */
export type ChangeNotification<Type extends NotificationType = NotificationType> = {
  [One in Type]: { type: One } & ChangeNotifications[One];
}[Type];

/** The transaction that has carried a notification. */
export interface NotificationSource {
  /** The tenant of the registry; empty for the platform. */
  readonly tenantId: string;
  /** Whether this gateway has committed it. */
  readonly isOwn: boolean;
}

export type NotificationListener<Type extends NotificationType = NotificationType> = (
  notification: ChangeNotification<Type>,
  source: NotificationSource,
) => void;
