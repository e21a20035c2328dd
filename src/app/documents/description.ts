/** The description of a poll or a sheet, with its web addresses as links. */
import { html, nothing } from 'lit';
import { field } from '../../ui/field.ts';
import { withAddresses } from '../../workspace/export/bare-address.ts';
import { descriptionLengthMax, descriptionOf } from '../../workspace/model/description.ts';
import { setValue } from '../../workspace/model/edits.ts';
import { addToReview } from '../../workspace/model/review.ts';
import { strings } from './editing-strings.ts';
import type { Editing } from './editing.ts';

export function descriptionField(editing: Editing, isEditable: boolean): unknown {
  const { documentId, session, values } = editing;
  const read = (): string => descriptionOf(values.document);
  if (read() === '' && !isEditable) return nothing;
  const input = field(
    {
      id: `${documentId}/description`,
      read,
      overwrites: lost =>
        session.catalogue.transact(catalogue =>
          addToReview(catalogue, {
            key: `typed ${crypto.randomUUID()}`,
            type: 'value',
            target: { documentId },
            text: JSON.stringify(['description', lost]),
          }),
        ),
      write: (typed, typing) => editing.apply(setValue(undefined, 'description', typed), typing),
    },
    {
      label: strings.description,
      className: 'description',
      placeholder: strings.describe,
      lengthMax: descriptionLengthMax,
      isReadOnly: !isEditable,
      isMultiline: true,
    },
  );
  return html`${input}${withAddresses(read()).map(({ text, href }) => href && html`<a class="address" href=${href} target="_blank" rel="noreferrer">${text}</a>`)}`;
}
