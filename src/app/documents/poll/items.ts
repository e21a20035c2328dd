import type { DocumentId } from '../../../base/ids.ts';
import { keyOf } from '../../../ui/values.ts';
import { directoryOf } from '../../people/directory.ts';
import type { SpaceSession } from '../../session/space-session.ts';
import type { Party } from '../../../workspace/model/agreed.ts';
import type { Items } from '../kind.ts';
import { pollTree, readBallots, partiesOf } from '../../../workspace/model/poll.ts';
import { words } from './words.ts';

const parties = (session: SpaceSession, documentId: DocumentId, key: string | undefined): Party[] =>
  partiesOf(readBallots(session.valuesOf(documentId).document, directoryOf(session)), key);

export const items: Items = {
  tree: pollTree,
  agreed: { verb: words.verb, parties },
  contents(session, documentId, node) {
    const voters = new Map(
      parties(session, documentId, keyOf(node)).map(({ deviceId, name }) => [
        session.devicesOfPerson(deviceId)[0],
        name,
      ]),
    );
    const { value } = session.valuesOf(documentId).document.map('counts').counter(keyOf(node));
    return [
      ...(voters.size === 0 ? [] : [words.votesOf(voters.size, [...voters.values()])]),
      ...(value === 0 ? [] : [words.counted(value)]),
    ];
  },
};
