/** Turns documents into files. */
export { exportDocument, exportSpace } from './exports.ts';
export { attachedTo, withAttachments } from './with-attachments.ts';
