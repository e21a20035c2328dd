/** Two real replicas with the app's documents and upkeep. They are partitioned until `meet` is called. */
import type { DocumentId, SpaceId } from '../../base/ids.ts';
import { Line, type End } from '../../replica/line.testing.ts';
import { LocalDocuments } from '../runtime/local-documents.ts';
import { MergeSearch } from '../../workspace/merge/merge-search.ts';
import { selfOf } from '../people/directory.ts';
import { searchedStoreOf } from '../runtime/upkeep.ts';
import type { SpaceSession } from '../session/space-session.ts';
import { PlainSession } from './plain-session.ts';
import { SpaceDocuments } from '../../space/document-sessions.ts';
import { webSystem } from '../../space/web/system.ts';

const catalogueId = 'ca'.repeat(16) as DocumentId;

export function deviceOn(end: End, name: string) {
  const { replica, driver } = end;
  const spaceId = crypto.randomUUID() as SpaceId;
  const plain = new PlainSession();
  plain.setProfile({ name, colour: 1 });
  const documents = new SpaceDocuments(driver, webSystem.clock);
  end.onShown = effect => documents.onEffect(effect);
  const pages = new LocalDocuments(spaceId, documents, id => plain.writerOf(id));
  const session: SpaceSession = Object.assign(plain, {
    spaceId,
    replica,
    deviceId: replica.deviceId,
    catalogue: documents.valuesOf(catalogueId),
    pageOf: (id: DocumentId) => pages.pageOf(id),
    valuesOf: (id: DocumentId) => documents.valuesOf(id),
    subscribeDocuments: documents.subscribe.bind(documents),
  });
  // Tests write on pages without listing them.
  const merged = Object.assign(session, {
    replica,
    catalogueId,
    self: selfOf(session),
    isInWorkspace: () => true,
  });
  const upkeep = () => new MergeSearch(merged, searchedStoreOf(spaceId));
  return { session, upkeep };
}

export function twoDevices(): { ana: SpaceSession; bo: SpaceSession; meet: () => void } {
  const line = new Line(5);
  const [first, second] = line.ends;
  const [ana, bo] = [deviceOn(first, 'Ana'), deviceOn(second, 'Bo')];
  const pass = (forMs: number): void => {
    let isOver = false;
    line.after(forMs, () => (isOver = true));
    line.roundTripsUntil(() => isOver);
  };
  const meet = (): void => {
    pass(100);
    line.connect();
    pass(2000);
    // A new one each time, as after a reload.
    const upkeeps = [ana.upkeep(), bo.upkeep()];
    // Both repair at once. The search waits for what tidying has written to be in a batch, and then for a pause.
    line.disconnect();
    for (const upkeep of upkeeps) upkeep.tick(0);
    for (const nowMs of [60_000, 70_000, 80_000, 90_000]) {
      for (const upkeep of upkeeps) upkeep.tick(nowMs);
      pass(100);
    }
    line.connect();
    pass(2000);
    line.disconnect();
  };
  meet();
  return { ana: ana.session, bo: bo.session, meet };
}
