/** Renders the notices below the top bar for when storing fails or is held up. */
import { html, nothing, type TemplateResult } from 'lit';
import type { SessionView } from '../session/session-controller.ts';

/** `text`: the text of the shown document, to be saved elsewhere. */
export function notices(
  { status, notKeptSince, missing, lostCopy, isSlowed = false }: SessionView,
  text: () => string,
): TemplateResult | typeof nothing {
  const { keeping, takenBack, pill } = status;
  // That has a notice of its own, with a file (shell/cleared-notice.ts).
  if (keeping.type === 'not-kept' && keeping.reason === 'cleared') return nothing;
  if (keeping.type === 'not-kept' && notKeptSince !== undefined)
    return html`<ws-not-kept
      urgency="urgent"
      .reason=${keeping.reason}
      .since=${notKeptSince}
      .text=${text}
    ></ws-not-kept>`;
  if (missing === 0 && takenBack === 0 && !lostCopy)
    return isSlowed ? html`<ws-slowed urgency="news"></ws-slowed>` : nothing;
  return html`<ws-arrears
    urgency=${missing > 0 || lostCopy ? 'urgent' : 'news'}
    .missing=${missing}
    .takenBack=${takenBack}
    ?lost=${lostCopy}
    ?connected=${pill.type === 'together'}
  ></ws-arrears>`;
}
