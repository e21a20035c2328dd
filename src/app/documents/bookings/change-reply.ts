/** A slot's menu items that change a reply: one's own, or that of someone whom a member has entered. */
import { html } from 'lit';
import type { SheetReply } from '../../../base/sheet-reply.ts';
import { guestOf, replyReader } from '../../../guests/members/guest-requests.ts';
import { changeReplyFor } from '../../../guests/members/on-behalf.ts';
import { earlierQuestionOf, questionOf, setMemberReply } from '../../../services/bookings/sign-up.ts';
import { singleAttemptOf } from '../../../services/bookings/waiting-list.ts';
import { askFor } from '../../../ui/ask.ts';
import type { MenuItem } from '../../../ui/ws-menu.ts';
import type { Edit } from '../../../workspace/model/edits.ts';
import { isOpen } from '../../../workspace/model/sheet.ts';
import type { Editing } from '../editing.ts';
import { entryOf, targetOf } from '../for-someone.ts';
import type { WaitingState } from './waiting.ts';
import { replyField, replyIn } from './sign-up.ts';
import type { SheetRequests, SlotState } from './slot-state.ts';
import { strings } from './strings.ts';

const replying =
  (editing: Editing, requestId: string, reply: SheetReply): Edit =>
  document => {
    const before = replyReader(document)(requestId);
    const guest = guestOf(document, requestId);
    if (guest?.isRemoved === true) return undefined;
    if (guest)
      changeReplyFor(targetOf(editing, 'bookings', document), entryOf(editing, guest.name), guest, reply);
    else setMemberReply(document, requestId, reply);
    return replying(editing, requestId, before);
  };

async function changeReply(editing: Editing, requestId: string): Promise<void> {
  const { document } = editing.values;
  const before = replyReader(document)(requestId);
  const text = earlierQuestionOf(document, before) === undefined ? before.text : '';
  const { asking, changeTitle, setting } = strings.question;
  const form = await askFor(
    { ...asking, title: changeTitle, yes: setting.yes },
    html`${replyField(editing, text)}`,
  );
  if (form !== undefined) editing.apply(replying(editing, requestId, replyIn(form)));
}

export function changeReplyItems(
  editing: Editing,
  { slot }: SlotState,
  { waiters }: WaitingState,
  requests: SheetRequests,
): MenuItem[] {
  const { document } = editing.values;
  if (questionOf(document) === '') return [];
  const { ours } = editing.session.group;
  const open = requests
    .for(slot)
    .filter(request => isOpen(request, editing.session.group))
    .map(({ name, who }) => ({ name, who, isMine: requests.isMine(name) }));
  return [...open, ...waiters].flatMap(({ name, who, isMine }): MenuItem[] => {
    const requestId = singleAttemptOf(name) ?? name;
    const enteredBy = guestOf(document, requestId)?.enteredBy;
    if (!isMine && !ours.some(device => device === enteredBy)) return [];
    const label = isMine ? strings.question.change : strings.question.changeFor(who);
    return [{ label, run: () => void changeReply(editing, requestId) }];
  });
}
