/** Describes a poll's items to the code that all kinds of document share (`Items` in ../kind.ts). */
import type { DocumentId } from '../../../base/ids.ts';
import { keyOf } from '../../../base/values.ts';
import { directoryOf } from '../../people/directory.ts';
import type { ContentSession } from '../../session/space-session.ts';
import type { Party } from '../../../workspace/model/agreed.ts';
import type { Items } from '../kind.ts';
import { pollTree } from '../../../workspace/model/poll.ts';
import { partiesOf, readRespondents, readResult, answerFacts } from '../../../workspace/model/date-poll.ts';
import { answerFields } from '../../../workspace/model/fields.ts';
import { describeShown } from '../shown-fields.ts';

const parties = (session: ContentSession, documentId: DocumentId, key: string | undefined): Party[] =>
  partiesOf(readRespondents(session.valuesOf(documentId).document, directoryOf(session)), key);

export const items: Items = {
  tree: pollTree,
  agreed: { verb: 'voted for', parties },
  contents(session, documentId, node) {
    const [{ document }, key] = [session.valuesOf(documentId), keyOf(node)];
    const count = document.map('counts').counter(key).value;
    return describeShown(
      answerFields,
      answerFacts(readResult(document, directoryOf(session)), { key, count }),
    );
  },
};
