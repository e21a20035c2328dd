/** What a mailbox changes for bookings. It carries requests and answers, and has no vote. */
import { html, nothing, type TemplateResult } from 'lit';
import type { GroupView } from '../../../replica/group/view.ts';
import type { SpaceSession } from '../../session/space-session.ts';

export function throughMailbox(
  { mailbox }: Pick<SpaceSession, 'mailbox'>,
  view: GroupView | undefined,
): TemplateResult | typeof nothing {
  if (mailbox?.status.isOn !== true || view === undefined) return nothing;
  const { voters, majority } = view;
  return html`<p class="promise">
    ${
      voters.length > 1
        ? `Requests and answers wait on the server. To confirm them, ${String(majority)} of those ${String(voters.length)} must still be online at the same time.`
        : 'Requests and answers wait on the server, so you don’t have to be online at the same time.'
    }
  </p>`;
}
