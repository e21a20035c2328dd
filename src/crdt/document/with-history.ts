/** Import this before making a document that keeps its history (optional.ts). */
import { History } from './history.ts';
import { optional } from './optional.ts';
import { textVersionsOf } from './text-versions.ts';

optional.History = History;
optional.textVersionsOf = textVersionsOf;
