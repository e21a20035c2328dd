/** The dialog *Answer for someone…*: answers a poll for a person who has phoned. */
import { html } from 'lit';
import type { GuestAnswer, GuestReply } from '../../../services/guest-links/answer.ts';
import { itemOf } from '../../../guests/members/items.ts';
import { answerFor, enteredAs } from '../../../guests/members/on-behalf.ts';
import { askFor } from '../../../ui/ask.ts';
import { tell } from '../../../ui/tell.ts';
import type { Edit } from '../../../workspace/model/edits.ts';
import { isDatePoll, readPoll, type Answer } from '../../../workspace/model/poll.ts';
import { shownTitle } from '../dates/local-dates.ts';
import { strings as editingWords } from '../editing-strings.ts';
import type { Editing } from '../editing.ts';
import { checkName, entryOf, nameIn, targetOf, theirNameField } from '../for-someone.ts';
import { strings } from './strings.ts';

export async function answerForSomeone(host: HTMLElement, editing: Editing): Promise<void> {
  const poll = readPoll(editing.values.document);
  const { yes, maybe, no } = strings.dates.replies;
  const control = (answer: Answer) =>
    isDatePoll(poll)
      ? html`<label class="whole"
          >${shownTitle(answer)}<select name=${answer.key}>
            <option value="n">${no}</option>
            <option value="m">${maybe}</option>
            <option value="y">${yes}</option>
          </select></label
        >`
      : html`<label class="tick whole"
          ><input
            type=${poll.several ? 'checkbox' : 'radio'}
            name="chosen"
            value=${answer.key}
          />${shownTitle(answer)}</label
        >`;
  const form = await askFor(
    strings.forSomeone.question,
    html`${theirNameField()}${poll.answers.map(control)}`,
    checkName,
    typed =>
      enteredAs(editing.values.document, nameIn(typed)) ? [strings.forSomeone.replaces(nameIn(typed))] : [],
  );
  if (form === undefined) return;
  const chosen = form.getAll('chosen');
  const given = poll.answers.flatMap(answer => {
    const reply = chosen.length > 0 ? chosen.includes(answer.key) && 'y' : (form.get(answer.key) ?? 'n');
    return reply ? [[itemOf(answer).id, reply as GuestReply] as const] : [];
  });
  const answering =
    (replies: GuestAnswer['replies']): Edit =>
    document => {
      const before = enteredAs(document, nameIn(form))?.replies ?? {};
      if (answerFor(targetOf(editing, 'poll', document), entryOf(editing, nameIn(form)), replies))
        return answering(before);
      tell(host, 'remark-made', editingWords.forSomeone.refused);
      return undefined;
    };
  editing.apply(answering(Object.fromEntries(given)));
}
