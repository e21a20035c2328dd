/**
 * What a mailbox (the server's store of encrypted changes) changes for bookings. It carries requests and
 * answers, and has no vote.
 */
import { html, nothing, type TemplateResult } from 'lit';
import type { RaftGroupView } from '../../../replica/raft-group/view.ts';
import type { SpaceSession } from '../../session/space-session.ts';
import { strings } from './strings.ts';

export function throughMailbox(
  { mailbox }: Pick<SpaceSession, 'mailbox'>,
  view: RaftGroupView | undefined,
): TemplateResult | typeof nothing {
  if (mailbox?.status.isOn !== true || view === undefined) return nothing;
  const { voters, majority } = view;
  return html`<p class="promise">
    ${voters.length > 1 ? strings.mailbox.quorum(majority, voters.length) : strings.mailbox.alone}
  </p>`;
}
