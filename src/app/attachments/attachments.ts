/** Files of any kind in the app. A separate chunk, loaded in a space that has a file or gets one. */
import './ws-adding.ts';
import './ws-file.ts';

export { tabFileEngine } from '../../space/tab/tab-files.ts';
export { addFile, attach } from './attach.ts';
export { filesOf } from './open-files.ts';
export { bringFiles } from './pasted-files.ts';
export { onlyCopiesWarning } from './strings.ts';
export { showFiles } from './ws-files.ts';
