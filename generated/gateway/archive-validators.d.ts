// Generated from spec/main.tsp by `npm run generate`. Do not edit.

import type { Validator } from "../runtime/validation.ts";

export declare const Archive: Validator;
export declare const ArchiveManifest: Validator;
export declare const ArchivedSession: Validator;
export declare const DurableEvent: Validator;
export declare const ArchivedProject: Validator;
export declare const ArchivedRepository: Validator;
export declare const ArchivedFile: Validator;
export declare const ArchivedSkill: Validator;
export declare const ArchivedAutomation: Validator;
export declare const ArchivedSetting: Validator;
export declare const ArchivedRole: Validator;
export declare const ArchivedRoom: Validator;
export declare const RoomEvent: Validator;
export declare const ArchivedMember: Validator;
export declare const ArchivedCredential: Validator;
