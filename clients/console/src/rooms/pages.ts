import { page } from "../page-declaration.ts";

const load = async () => (await import("./rooms-pages.tsx")).RoomsPages;

export const rooms = page({ paths: ["rooms"], title: "Rooms", icon: "room", position: 20, load });

export const newRoom = page({ paths: ["new-room"], load });

export const room = page({ paths: ["rooms/:roomId"], load });

export const roomEdit = page({ paths: ["rooms/:roomId/edit"], load });
