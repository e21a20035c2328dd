/**
 * Writes the delimiters of one paragraph or cell so that its content has the given styles, as far as Markdown
 * can express them. That text is called a passage here. Each of its characters (units) comes with its role,
 * which says what markup it is part of (roles.ts). A draft is one attempt at placing the delimiters, which
 * the parser then checks.
 */
import { delimitersIn } from './delimiters.ts';
import { readInline } from './read.ts';
import {
  assign,
  isBlank,
  kinds,
  newEscape,
  spanOf,
  textOf,
  unitsOf,
  type Kind,
  type Roles,
  type Span,
  type Styles,
  type Unit,
} from './roles.ts';

type StyleMap = Map<Unit | undefined, Styles>;

/** `_` and `*` are the same style, but two addresses are not. */
const styleKey = (kind: Kind, mark = ''): string => (kind === 'Link' || mark === '' ? mark : kind);

/** Whether Markdown already reads the passage as it is meant. */
function isSound(passage: readonly Unit[], roles: Roles, styles: StyleMap): boolean {
  const { spans, roles: read } = readInline(passage);
  const found: StyleMap = new Map();
  for (const { kind, content, close } of spans) {
    const isDoubled = [content[0], content.at(-1)].some(unit => spanOf(read.get(unit))?.kind === kind);
    if (isDoubled) return false;
    const mark = textOf(close);
    for (const unit of content) found.set(unit, { ...found.get(unit), [kind]: mark });
  }
  return passage.every(unit => {
    const role = roles.get(unit);
    if (spanOf(role) ?? spanOf(read.get(unit))) return role?.type === read.get(unit)?.type;
    return (
      unit.text === ' ' ||
      kinds.every(
        kind => styleKey(kind, styles.get(unit)?.[kind]) === styleKey(kind, found.get(unit)?.[kind]),
      )
    );
  });
}

interface Draft {
  readonly units: Unit[];
  readonly spans: Span[];
}

/**
 * Puts new delimiters around the text. The longest style goes outside, unless the order of `kinds` is to
 * decide.
 */
function draftOf(content: readonly Unit[], styles: StyleMap, isByLength: boolean): Draft {
  const draft: Draft = { units: [], spans: [] };
  const keyAt = (kind: Kind, at: number): string =>
    content[at]?.text === '\n' ? '' : styleKey(kind, styles.get(content[at])?.[kind]);
  const isBlankAt = (at: number): boolean => content[at]?.text.trim() === '';
  const endOf = (kind: Kind, from: number, to: number, left: readonly Kind[]): number => {
    const key = keyAt(kind, from);
    // Emphasis must touch its text, and code can hold no other style.
    const isEmphasis = kind !== 'Link' && kind !== 'InlineCode';
    const outer = isByLength && kind !== 'InlineCode' ? [] : left.slice(0, left.indexOf(kind));
    if (key === '' || (isEmphasis && isBlankAt(from))) return from;
    let end = from;
    while (end < to && keyAt(kind, end) === key && outer.every(other => keyAt(other, end) === '')) end++;
    const cutLink = isEmphasis && left.includes('Link') ? keyAt('Link', end) : '';
    while (cutLink !== '' && end > from && keyAt('Link', end - 1) === cutLink) end--;
    while (isEmphasis && end > from && isBlankAt(end - 1)) end--;
    return content.slice(from, end).every(isBlank) ? from : end;
  };
  const write = (from: number, to: number, left: readonly Kind[]): void => {
    for (let at = from; at < to;) {
      const ends = left.map(kind => endOf(kind, at, to, left));
      const end = Math.max(at + 1, ...ends);
      const kind = left[ends.indexOf(end)];
      if (kind === undefined) draft.units.push(...content.slice(at, end));
      else {
        const mark = styles.get(content[at])?.[kind] ?? '';
        const span = {
          kind,
          open: unitsOf(kind === 'Link' ? '[' : mark),
          content: content.slice(at, end),
          close: unitsOf(mark),
        };
        draft.spans.push(span);
        draft.units.push(...span.open);
        write(
          at,
          end,
          left.filter(other => other !== kind),
        );
        draft.units.push(...span.close);
      }
      at = end;
    }
  };
  write(0, content.length, kinds);
  return draft;
}

/**
 * Removes the style from punctuation at a span's edges, beside which Markdown may not read it; or else from
 * all of it.
 */
function giveUp({ kind, content }: Span, styles: StyleMap): void {
  const isLetter = (unit: Unit): boolean =>
    /[\p{L}\p{M}\p{N}]/u.test(unit.text) && !styles.get(unit)?.InlineCode;
  const edges = [
    ...content.slice(0, Math.max(0, content.findIndex(isLetter))),
    ...content.slice(content.findLastIndex(isLetter) + 1),
  ];
  for (const unit of edges.length > 0 ? edges : content)
    styles.set(unit, { ...styles.get(unit), [kind]: '' });
}

/** Tries drafts until the parser agrees. Each round escapes a character, replaces a `_` or takes a style away, so it ends. */
function readableDraft(content: readonly Unit[], roles: Roles, styles: StyleMap): Draft {
  let textUnits = content;
  let isByLength = true;
  const escaped = new Set<Unit>();
  for (;;) {
    const draft = draftOf(textUnits, styles, isByLength);
    const { roles: read } = readInline(draft.units);
    const failed = draft.spans.filter(
      ({ open, close }) =>
        open.some(unit => read.get(unit)?.type !== 'open') ||
        close.some(unit => read.get(unit)?.type !== 'close'),
    );
    const suspects = new Set(
      failed.flatMap(span => [
        textUnits[textUnits.findIndex(unit => unit === span.content[0]) - 1],
        ...span.content,
      ]),
    );
    const misread = textUnits.filter((unit, at) => {
      if (
        escaped.has(unit) ||
        [unit, textUnits[at - 1]].some(one => roles.get(one)?.type === 'escape') ||
        styles.get(unit)?.InlineCode
      )
        return false;
      if (read.has(unit)) return /[*_~`[\]\\]/.test(unit.text);
      return (
        suspects.has(unit) &&
        /[*~`[\]]|!(?=\[)/y.test(textOf(draft.units.slice(draft.units.indexOf(unit)).slice(0, 2)))
      );
    });
    const underscored = [...suspects].filter(unit =>
      [styles.get(unit)?.Emphasis, styles.get(unit)?.StrongEmphasis].join().includes('_'),
    );
    const weakest = failed.toSorted((a, b) => kinds.indexOf(a.kind) - kinds.indexOf(b.kind)).at(-1);
    if (misread.length > 0)
      textUnits = textUnits.flatMap(unit => {
        if (!misread.includes(unit)) return unit;
        const escape = newEscape(roles);
        escaped.add(unit);
        styles.set(escape[0], styles.get(unit) ?? {});
        return [...escape, unit];
      });
    else if (weakest === undefined) return draft;
    else if (underscored.length > 0)
      for (const unit of underscored) {
        const { Emphasis = '', StrongEmphasis = '' } = styles.get(unit) ?? {};
        styles.set(unit, {
          ...styles.get(unit),
          Emphasis: Emphasis && '*',
          StrongEmphasis: StrongEmphasis && '**',
        });
      }
    else if (isByLength) isByLength = false;
    else {
      giveUp(weakest, styles);
      styleAtoms(textUnits, styles, weakest.kind);
    }
  }
}

/**
 * An atom (a picture, tag, entity or escaped character, which no delimiter may cut) has a style only as a
 * whole.
 */
function styleAtoms(content: readonly Unit[], styles: StyleMap, ...which: readonly Kind[]): void {
  for (const atom of readInline(content).atoms)
    for (const kind of which)
      if (kind !== 'InlineCode' && atom.some(unit => !styles.get(unit)?.[kind]))
        for (const unit of atom) styles.set(unit, { ...styles.get(unit), [kind]: '' });
}

/** The delimiters before each other character, and before the end. */
function gapsOf(units: readonly Unit[], roles: Roles): Map<Unit | undefined, Unit[]> {
  const gaps = new Map<Unit | undefined, Unit[]>();
  let gap: Unit[] = [];
  for (const unit of units)
    if (spanOf(roles.get(unit))) gap.push(unit);
    else {
      gaps.set(unit, gap);
      gap = [];
    }
  return gaps.set(undefined, gap);
}

/**
 * Writes `wanted` with as much of `old` as fits. Of several copies the first stays, so devices that have
 * made the same repair then only delete, and all delete the same.
 */
function reusing(old: readonly Unit[], wanted: readonly Unit[], roles: Roles): Unit[] {
  const partsOf = (gap: readonly Unit[]) =>
    delimitersIn(gap, roles).flatMap(({ span, units }) =>
      span.kind === 'Link' ? [units] : units.map(unit => [unit]),
    );
  const left = partsOf(old);
  return partsOf(wanted).flatMap(
    part => left.splice(0, left.findIndex(one => textOf(one) === textOf(part)) + 1).at(-1) ?? part,
  );
}

export function restoreInline(passage: readonly Unit[], roles: Roles, styles: StyleMap): readonly Unit[] {
  if (isSound(passage, roles, styles)) return passage;
  const content = passage.filter(unit => !spanOf(roles.get(unit)));
  styleAtoms(content, styles, ...kinds);
  const draft = readableDraft(content, roles, styles);
  for (const span of draft.spans) {
    assign(roles, { type: 'open', units: span.open, span });
    assign(roles, { type: 'close', units: span.close, span });
  }

  const old = gapsOf(passage, roles);
  return [...gapsOf(draft.units, roles)].flatMap(([word, gap]) => [
    ...reusing(old.get(word) ?? [], gap, roles),
    ...(word ? [word] : []),
  ]);
}
