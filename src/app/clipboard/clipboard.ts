/** The entry of the chunk that handles paste and copy in a page. */
import type { Extension } from '@codemirror/state';
import { roomOnPage } from './room-on-page.ts';
import type { PictureTaker } from '../images/store-picture.ts';
import { copies } from './copy.ts';
import { pastes } from './paste.ts';
import { pictureFiles, pictureTaker } from './pictures.ts';
import { pasteTargets } from './text-anchors.ts';

export const clipboard = (taker: PictureTaker): Extension => [
  roomOnPage(taker.report),
  pictureTaker.of(taker),
  pasteTargets,
  pictureFiles,
  pastes,
  copies,
];
