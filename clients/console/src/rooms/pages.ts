import { page } from "../page-declaration.ts";

export const rooms = page({ paths: ["rooms"], title: "Rooms", icon: "room", position: 20 });

export const newRoom = page({ paths: ["new-room"] });

export const room = page({ paths: ["rooms/:roomId"] });

export const roomEdit = page({ paths: ["rooms/:roomId/edit"] });
