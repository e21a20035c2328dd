/** The history of a long log in a tab. A separate chunk. */
import type { SpaceId } from '../../base/ids.ts';
import { packReaderOf } from '../../storage/indexeddb/pack-reader.ts';
import { HistoryEngine } from '../history/open.ts';

export const tabHistory = (spaceId: SpaceId): HistoryEngine => new HistoryEngine(packReaderOf(spaceId));
