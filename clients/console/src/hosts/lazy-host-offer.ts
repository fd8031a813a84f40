import { lazy } from "../ui/lazy.tsx";

export const HostOffer = lazy(async () => (await import("./host-offer.tsx")).HostOffer, true);
