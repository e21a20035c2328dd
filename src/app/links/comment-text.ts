/** A comment is plain text, in which addresses, the links that `[[` writes, and mentions stand out. */
import { html } from 'lit';
import { withMentions } from '../../ui/mentions.ts';
import { withAddresses } from '../../workspace/export/bare-address.ts';
import type { DocumentId } from '../../base/ids.ts';
import { documentHref } from '../session/route.ts';
import { isAppHref } from './address.ts';
import { pathOf, type LinkSession } from './targets.ts';
import { commentLinks } from '../../workspace/text/address.ts';

export function commentText(
  text: string,
  session: LinkSession,
  people: Parameters<typeof withMentions>[1],
): unknown[] {
  const plain = (words: string): unknown[] =>
    withAddresses(words).map(({ text: piece, href }) =>
      href === undefined
        ? withMentions(piece, people)
        : html`<a href=${href} target=${isAppHref(href) ? '_self' : '_blank'} rel="noopener noreferrer"
            >${piece}</a
          >`,
    );
  const parts: unknown[] = [];
  let end = 0;
  for (const { 0: all, 1: label = '', 2: id, 3: part, index } of text.matchAll(commentLinks)) {
    const href = documentHref(session.spaceId, id as DocumentId, part);
    const path = pathOf(session, href);
    // Only the picker writes such a link, so its label was the target's title.
    const title = path?.at(-1) ?? label.replace(/\\(.)/g, '$1');
    parts.push(
      plain(text.slice(end, index)),
      html`<a href=${href} title=${path?.join(' / ') ?? ''}>${title}</a>`,
    );
    end = index + all.length;
  }
  return [...parts, plain(text.slice(end))];
}
