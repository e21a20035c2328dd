/** The documents that hold a room (docs/protocols/transient.md). Stored: never change these names. */
import { erasedNameOf } from '../../replica/documents/erased-names.ts';

export const roomDocumentOf = (room: string): string => `yjs/${room}`;
export const subdocumentOf = (room: string, guid: string): string =>
  `yjs-subdoc/${JSON.stringify([room, guid])}`;
/** In a room's document. Its key `name` lets a device without Yjs find the subdocuments. */
export const roomMap = 'room';
export const roomNameKey = 'name';
/** In a room's or a subdocument's document: a list of updates for each provider. */
export const updatesMap = 'updates';

/** In bytes. It is short, because it may make a part of an update longer. */
export const erasedKeyLength = 15;
/** What stands for a deleted key of a Yjs map. */
export const erasedKeyOf = (key: string): string => erasedNameOf(key).slice(0, erasedKeyLength);
