/** The wish desk of a tab: for the sheets of its catalogue, by the browser's clock. */
import type { DeviceId, DocumentId } from '../../../base/ids.ts';
import type { GroupClient } from '../../../replica/group/client.ts';
import type { SyncStatus } from '../../../replica/status.ts';
import type { GroupSession } from '../../session/group-session.ts';
import type { ValuesSession } from '../../session/document-session.ts';
import { LiveCatalogue } from '../live-catalogue.ts';
import { isAmong, WishDesk, type Asker, type Sheets } from '../../../bookings/wish-desk.ts';

interface Session {
  readonly catalogue: ValuesSession;
  readonly firstPage: DocumentId;
  readonly deviceId: DeviceId;
  readonly group: Pick<GroupSession, 'view'>;
  status(): Pick<SyncStatus, 'peers'>;
  valuesOf(documentId: DocumentId): ValuesSession;
}

export function openDesk(
  session: Session,
  client: () => GroupClient | undefined,
  holdMs: number,
  more: Pick<Asker, 'placeBefore' | 'removed' | 'withoutGroup'> = {},
): WishDesk {
  const { deviceId, group } = session;
  const isHere = (device: DeviceId): boolean => isAmong(session.status().peers, device);
  return new WishDesk(
    sheetsOf(session),
    { deviceId, group, holdMs, isHere, wallMs: Date.now, ...more },
    client,
    {
      nowMs: () => performance.now(),
      after: (ms, run) => void setTimeout(run, ms),
    },
  );
}

function sheetsOf(session: Session): Sheets {
  const catalogue = new LiveCatalogue(session.catalogue, session.firstPage);
  return {
    list: () => {
      const { documents, removed } = catalogue.read();
      const listed = (entries: typeof documents, isShown: boolean) =>
        entries.flatMap(({ documentId, kind }) => (kind === 'bookings' ? [{ documentId, isShown }] : []));
      return [...listed(documents, true), ...listed(removed, false)];
    },
    subscribe: notify => {
      const unsubscribe = session.catalogue.subscribe(notify);
      return () => {
        unsubscribe();
        catalogue.close();
      };
    },
    valuesOf: documentId => session.valuesOf(documentId),
  };
}
