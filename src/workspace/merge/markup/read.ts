/**
 * Parses Markdown to find each character's role: the piece of markup that it is part of, such as a delimiter,
 * an escape or a line's prefix. Content has no role. A unit is one UTF-16 code unit (roles.ts).
 */
import { fileIdIn } from '../../../space/files/address.ts';
import { inlineSign, markdownParser } from '../../text/syntax/parser.ts';
import { definitionPattern, layoutOf, passagesOf } from './layout.ts';
import { assign, kinds, textOf, type Role, type Roles, type Span, type Unit } from './roles.ts';

export interface Inline {
  /** Outer ones first. */
  readonly spans: Span[];
  /** What no delimiter may cut: pictures, files, formulas, tags, entities, escaped characters. */
  readonly atoms: (readonly Unit[])[];
  readonly roles: Roles;
}

/** With this before it, any text is a paragraph. */
const lead = '. ';
const atomNames = new Set(['Image', 'Autolink', 'HTMLTag', 'Entity', 'FootnoteCall', 'Escape', 'Formula']);

export function readInline(passage: readonly Unit[], roles: Roles = new Map()): Inline {
  const inline: Inline = { spans: [], atoms: [], roles };
  const text = textOf(passage).replaceAll('\n', ' ');
  if (!inlineSign.test(text)) return inline;
  const slice = (from: number, to: number): Unit[] => passage.slice(from - lead.length, to - lead.length);
  markdownParser.parse(lead + text).iterate({
    enter: ({ name, from, to, node }) => {
      const address = name === 'Link' ? node.getChildren('LinkMark')[2]?.nextSibling : undefined;
      if (name === 'Escape') assign(roles, { type: 'escape', units: slice(from, from + 1) });
      if (atomNames.has(name) || (address && fileIdIn(textOf(slice(address.from, address.to))))) {
        inline.atoms.push(slice(from, to));
        return false;
      }
      const kind = kinds.find(one => one === name);
      const open = node.firstChild;
      const close = kind === 'Link' ? address && node.getChildren('LinkMark')[1] : node.lastChild;
      if (!kind || !open || !close || close.from === open.to) return true;
      const span = {
        kind,
        open: slice(from, open.to),
        content: slice(open.to, close.from),
        close: slice(close.from, to),
      };
      inline.spans.push(span);
      assign(roles, { type: 'open', units: span.open, span });
      assign(roles, { type: 'close', units: span.close, span });
      return true;
    },
  });
  return inline;
}

/** The first line must not be inside code. */
export function readRoles(all: readonly Unit[]): Roles {
  const roles: Roles = new Map();
  const lines = layoutOf(all);
  let opening: Role | undefined;
  for (const { type, prefix, obstacle, units: line } of lines) {
    const units = line.filter(({ text }) => text !== '\n');
    const content = units.slice(prefix.length);
    if (type === 'opening-fence') opening = { type, units };
    // A fence is one of a pair only once it is closed.
    if (type === 'closing-fence' && opening) assign(roles, opening);
    if (type === 'closing-fence' || (type === 'rule' && !obstacle)) assign(roles, { type, units });
    assign(roles, {
      type: 'prefix',
      units: units.slice(0, prefix.length),
      isInert: obstacle !== undefined && content.length > 0,
    });
    if (type === 'text' && definitionPattern.test(textOf(content)))
      assign(roles, { type: 'definition', units: content.filter(({ text }) => text === '[').slice(0, 1) });
  }
  for (const passage of passagesOf(lines)) readInline(passage, roles);
  return roles;
}
