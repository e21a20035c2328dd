/** What a mailbox changes for bookings. It carries requests and answers, and has no vote. */
import { html, nothing, type TemplateResult } from 'lit';
import type { GroupView } from '../../../replica/raft-group/view.ts';
import type { SpaceSession } from '../../session/space-session.ts';
import { words } from './strings.ts';

export function throughMailbox(
  { mailbox }: Pick<SpaceSession, 'mailbox'>,
  view: GroupView | undefined,
): TemplateResult | typeof nothing {
  if (mailbox?.status.isOn !== true || view === undefined) return nothing;
  const { voters, majority } = view;
  return html`<p class="promise">
    ${voters.length > 1 ? words.mailbox.quorum(majority, voters.length) : words.mailbox.alone}
  </p>`;
}
