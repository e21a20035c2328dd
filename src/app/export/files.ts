/** Turns documents into files. */
export { exportDocument, exportRescue, exportSpace } from './exports.ts';
export { attachedTo, withAttachments } from './with-attachments.ts';
export { saveFile } from './save-file.ts';
