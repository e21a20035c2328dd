/**
 * Finds the inline delimiters (`**`, `~~`, a link's brackets) that an edit or a merge has left, and the
 * styles that they give the text. A unit is one UTF-16 code unit, and its role says what markup it was part
 * of before (roles.ts).
 */
import { runsOf, spanOf, textOf, type Roles, type Span, type Styles, type Unit } from './roles.ts';

export interface Delimiter {
  readonly units: readonly Unit[];
  readonly span: Span;
  readonly opens: boolean;
  readonly isWhole: boolean;
}

export function delimitersIn(all: readonly Unit[], roles: Roles): Delimiter[] {
  const runs = runsOf(all, (last, next, run) => {
    const role = roles.get(last);
    const nextRole = roles.get(next);
    if (role?.type !== nextRole?.type || spanOf(role)?.kind !== spanOf(nextRole)?.kind) return false;
    // An address can be edited, so it has no fixed length.
    if (role?.type === 'close' && role.span.kind === 'Link') return last.text + next.text !== ')]';
    return role === undefined || (last.text === next.text && run.length < role.units.length);
  });
  return runs.flatMap(units => {
    const role = roles.get(units[0]);
    const span = spanOf(role);
    if (!role || !span) return [];
    const opens = role.type === 'open';
    const isWhole =
      span.kind === 'Link' && !opens
        ? /^\]\([^]*\)$/.test(textOf(units))
        : units.length === role.units.length;
    return { units, span, opens, isWhole };
  });
}

/**
 * Delimiters of one kind match as brackets do, wherever Markdown would pair them. So crossed and nested
 * styles add up. Half a pair styles its former text if the span `survives`.
 */
export function stylesOf(
  all: readonly Unit[],
  roles: Roles,
  survives: (span: Span) => boolean,
): Map<Unit | undefined, Styles> {
  const styles = new Map<Unit | undefined, Styles>();
  const indexes = new Map<Unit | undefined, number>(all.map((unit, at) => [unit, at]));
  const apply = (units: readonly Unit[], { kind }: Span, mark: string): void => {
    for (const unit of units) styles.set(unit, { [kind]: mark, ...styles.get(unit) });
  };
  const open: Delimiter[] = [];
  const halves: Delimiter[] = [];
  for (const delimiter of delimitersIn(all, roles)) {
    const { span, units, opens, isWhole } = delimiter;
    if (!isWhole || opens) {
      (isWhole ? open : halves).push(delimiter);
      continue;
    }
    const at = open.findLastIndex(
      ({ span: other }) =>
        other.kind === span.kind && (span.kind !== 'Link' || textOf(other.close) === textOf(span.close)),
    );
    const [opener] = at < 0 ? [] : open.splice(at, 1);
    if (opener === undefined) {
      halves.push(delimiter);
      continue;
    }
    const between = all.slice(indexes.get(opener.units[0]), indexes.get(units[0]));
    const former = new Set([...span.content, ...opener.span.content]);
    // Lines and cells that someone has added between the two do not take the style.
    for (const [n, part] of runsOf(between, (_, next) => !/[\n|]/.test(next.text)).entries())
      if (n === 0 || part.some(unit => former.has(unit)))
        apply(
          part.filter(unit => unit.text !== '\n' || former.has(unit)),
          span,
          textOf(units),
        );
  }
  for (const { span } of [...halves, ...open])
    if (survives(span)) apply(span.content, span, textOf(span.close));
  return styles;
}
