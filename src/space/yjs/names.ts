/** The documents that hold a room (docs/protocols/transient.md). Stored: never change these names. */

export const roomDocumentOf = (room: string): string => `yjs/${room}`;
export const subdocumentOf = (room: string, guid: string): string =>
  `yjs-subdoc/${JSON.stringify([room, guid])}`;
/** In a room's document. Its key `name` lets a device without Yjs find the subdocuments. */
export const roomMap = 'room';
