/**
 * Works out how to repeat at a moved line's new position what others did concurrently at its old one
 * (MERGE8). A move deletes the line and inserts a copy. A character and all its copies are a **family**
 * (lineage.ts).
 *
 * This knows no Markdown: a deletion also deletes the copy of its character, and an insertion is **carried**
 * behind the copy of the character that it followed. Of two copies of a line the later stays. The other
 * repairs then read the line as if it had never moved (unmoved-edits.ts).
 */
import type { OpId } from '../../../crdt/context.ts';
import { comparePoints, nextPoint, pointOf, positionOf } from '../../../crdt/text/points.ts';
import type { Text } from '../../../crdt/text/text.ts';
import type { Extent, MovedLine } from '../../../space/pages/moves.ts';
import { runsOf } from '../markup/roles.ts';
import { bestOf, isMeant, isMovedBy, Lineage, surplusOf } from './lineage.ts';
import type { Instance, LoggedMove } from './lineage.ts';
import { after, areConcurrent, editsOf, isUndo, roundsOf, shownOf, type Edit } from './weave.ts';

export interface Carry {
  /** The visible characters to move, in text order. They go to this `side` of `anchor`. */
  readonly chars: readonly Instance[];
  readonly anchor: Instance;
  readonly side: 'line-start' | 'before' | 'behind' | 'line-end' | 'line-below';
  /** The break that ended the moved line. It still does if someone has deleted it with a neighbour. */
  readonly end?: OpId | null;
}

/** The repair for one position that a line has moved away from, and at which someone else has edited. */
export interface Followed {
  /** Visible characters to delete: copies of what someone deleted, or of a move that lost. */
  readonly surplus: readonly Instance[];
  readonly carries: readonly Carry[];
  /** One character of each line that is removed, with its line break, if nothing is left on it. */
  readonly emptied: readonly Instance[];
  /** The line's characters at that position, and all that was written among them. */
  readonly chars: readonly Instance[];
}

/**
 * The length of an extent (a line's range at one position), with tombstones. A line that has had more
 * characters is followed only so far.
 */
const extentUnitsMax = 100_000;

const startsLine = ({ start }: Extent): boolean => start.assoc === -1;
const endsLine = ({ end }: Extent): boolean => end.assoc === 1;
const currentOf = (instance: Instance): Instance => bestOf(instance.family) ?? instance;

const rootOf = (instance: Instance): Instance => instance.family.find(({ source }) => !source) ?? instance;
const deletionBy = ({ deletedBy }: Instance, author: Edit): Edit | undefined =>
  deletedBy.find(({ replicaId }) => replicaId === author.replicaId) ?? deletedBy[0];

class Follower {
  readonly #text: Text;
  readonly #lineage: Lineage;
  /** An extent includes the tombstones of neighbours that moved earlier, which keep what was written among them. */
  readonly #claimed = new Set<Instance>();

  constructor(lineage: Lineage) {
    this.#text = lineage.text;
    this.#lineage = lineage;
  }

  #charsIn({ start, end }: Extent): Instance[] {
    const { tree } = this.#text;
    const last = pointOf(tree, end);
    const chars: Instance[] = [];
    let point = pointOf(tree, start);
    if (point?.assoc === -1) point = nextPoint(tree, point);
    while (point && comparePoints(tree, point, last) < 0 && chars.length < extentUnitsMax) {
      const { id } = positionOf(point);
      if (id) chars.push(this.#lineage.of(id));
      point = nextPoint(tree, point);
    }
    return chars;
  }

  /** The line breaks around an extent. */
  #breaksOf(extent: Extent): Instance[] {
    const ids = [startsLine(extent) && extent.start.id, endsLine(extent) && extent.end.id];
    return ids.flatMap(id => (id ? this.#lineage.of(id) : []));
  }

  /**
   * An extent begins with the tombstones of lines that the mover had deleted above it. Words that others wrote in those
   * are no part of this line.
   */
  #withoutLinesAbove(extent: Extent, own: ReadonlySet<Instance>, cuts: ReadonlySet<Edit>): Extent {
    const chars = this.#charsIn(extent);
    const lead = chars.slice(
      0,
      Math.max(
        0,
        chars.findIndex(char => own.has(char)),
      ),
    );
    const [first] = shownOf(lead);
    const [cut] = cuts;
    const last = lead.findLast(({ deletedBy }) =>
      deletedBy.some(one => one.replicaId === cut?.replicaId && !cuts.has(one)),
    );
    return first && last && !isBreak(this.#text, first)
      ? { ...extent, start: { id: last.id, assoc: -1 } }
      : extent;
  }

  /** The shown characters after the last line that is complete in itself. */
  #withoutWholeLines(chars: readonly Instance[]): Instance[] {
    const written = chars.map(({ at }) => this.#text.slice(at, at + 1)).join('');
    const lastBreak = written.lastIndexOf('\n');
    const lastWord = written.slice(0, Math.max(0, lastBreak)).trimEnd().length;
    return chars.slice(lastWord === 0 ? 0 : written.indexOf('\n', lastWord) + 1);
  }

  /**
   * The line's characters at the position, `own`, and what was written among them by people who saw them
   * there. `left`: the edits that took the line away.
   */
  #writtenIn(extent: Extent, own: ReadonlySet<Instance>, left: readonly Edit[]): Instance[] {
    const writers = new Set([...own].map(({ insertedBy }) => insertedBy));
    const sawLine = (edit: Edit): boolean =>
      [...writers].some(writer => writer === undefined || after(edit)(writer)) && !left.some(after(edit));
    const families = new Set([...own].map(({ family }) => family));
    const chars: Instance[] = [];
    const inside = this.#charsIn(extent);
    const line = new Set([...inside, ...this.#breaksOf(extent)]);
    for (const char of inside) {
      const { source, insertedBy, id } = char;
      // The mover's undo brings the line back here, and adds nothing to it.
      const isBack = families.has(char.family) && left.some(({ replicaId }) => replicaId === id.replicaId);
      // An undo brings several lines back as one piece, which stands in the first of them.
      const isNeighbour =
        source !== undefined && char.rank === 0 && insertedBy?.isAutomatic === false && !line.has(source);
      if (!own.has(char) && (isBack || isNeighbour || this.#claimed.has(char))) continue;
      // An undo reverts an edit, and so belongs where that was made.
      const edit = source && insertedBy && isUndo(insertedBy) ? deletionBy(source, insertedBy) : insertedBy;
      // Behind a line break, its author sees an empty line that nothing ties to the moved one.
      const last = chars.findLast(one => one.isShown && !isBreak(this.#text, one));
      const isTypedOn = last?.at === char.at - 1 && last.id.replicaId === id.replicaId && !own.has(last);
      if (own.has(char) || edit === undefined || sawLine(edit) || (isTypedOn && !source)) chars.push(char);
    }
    for (const char of chars) this.#claimed.add(char);
    return chars;
  }

  /** `chars`: from `#writtenIn`. */
  #carriesOf(
    chars: readonly Instance[],
    own: ReadonlySet<Instance>,
    stranded: ReadonlySet<Instance>,
    to: Extent,
    above: MovedLine | undefined,
  ): Carry[] {
    const indexes = new Map(chars.map((char, n) => [char, n]));
    // Someone who has deleted the line and brought it back writes among their own copies.
    const families = new Set([...own].map(({ family }) => family));
    const anchors = chars.filter(char => families.has(char.family) && !indexes.has(currentOf(char)));
    // Text in a line that has been deleted since stays where it was written.
    if (!anchors.some(char => currentOf(char).isShown)) return [];
    const runs = runsOf(
      chars.filter(char => families.has(char.family) || stranded.has(char)),
      (a, b) => stranded.has(a) && stranded.has(b),
    );
    return runs.flatMap((run): Carry[] => {
      const [first] = run;
      if (!first || !stranded.has(first)) return [];
      const seen = anchors.filter(({ insertedBy }) => !areConcurrent(insertedBy, first.insertedBy));
      const behind = seen.findLast(char => (indexes.get(char) ?? 0) < (indexes.get(first) ?? 0));
      const anchor = behind ?? anchors[0];
      if (anchor === undefined) return [];
      if (behind) {
        const side = behind === seen.at(-1) && endsLine(to) ? 'line-end' : 'behind';
        return [{ chars: run, anchor: currentOf(anchor), side, end: to.end.id }];
      }
      // A line that was begun at the end of one that the mover has deleted.
      const last = above?.chars.findLast(({ source }) => source)?.copy;
      const end = last && currentOf(this.#lineage.of(last));
      if (end?.isShown === true && isBreak(this.#text, first) && !isBreak(this.#text, run.at(-1)))
        return [{ chars: run, anchor: end, side: 'line-end' }];
      // New lines above the moved passage stay where they were written.
      const side = startsLine(to) ? 'line-start' : 'before';
      return [{ chars: above ? run : this.#withoutWholeLines(run), anchor: currentOf(anchor), side }];
    });
  }

  /** The repair for the position that the line came from. Undefined if nobody else edited there. */
  source(
    line: MovedLine,
    { edit, lines }: LoggedMove,
    isFollowed: (char: Instance) => boolean,
  ): Followed | undefined {
    const { from, to, chars: pairs } = line;
    const own = new Set(
      pairs
        .flatMap(({ source }) => (source ? this.#lineage.of(source) : []))
        .filter(char => isMovedBy(char, edit)),
    );
    // A line leaves when it is cut, which may be long before the paste that records its move.
    const cuts = new Set([...own].flatMap(char => deletionBy(char, edit) ?? []));
    const chars = this.#writtenIn(line === lines[0] ? from : this.#withoutLinesAbove(from, own, cuts), own, [
      edit,
      ...cuts,
    ]);
    const oldBreaks = this.#breaksOf(from);
    const written = shownOf(chars).filter(char => !own.has(char));
    const isContested = editsOf(chars).some(other => areConcurrent(other, edit));
    if (!isContested && written.length === 0 && ![...own].some(isFollowed)) return undefined;

    // What was written into a line that has been deleted since stays where its author saw the line.
    if (![...own].some(char => currentOf(char).isShown)) return undefined;

    const isOldBreak = ({ family }: Instance): boolean => oldBreaks.some(one => one.family === family);
    const surplus = new Set(chars.filter(char => !isOldBreak(char)).flatMap(surplusOf));
    // What a person restored in one edit with the line itself already stands in it.
    const restorers = new Set([...own].map(char => currentOf(char).insertedBy));
    const isInPlace = ({ source, insertedBy }: Instance): boolean =>
      source !== undefined && insertedBy?.isAutomatic === false && restorers.has(insertedBy);
    const stranded = new Set(
      written.filter(char => !surplus.has(char) && !isOldBreak(char) && !isInPlace(char)),
    );
    const carries = this.#carriesOf(chars, own, stranded, to, lines[lines.indexOf(line) - 1]);
    // An undo has brought the line's break back, with a copy of the line that now goes.
    if (written.some(char => surplus.has(char)))
      for (const char of written.filter(isOldBreak)) surplus.add(char);
    const lostBreak = oldBreaks.some(one =>
      one.deletedBy.some(other => other.replicaId !== edit.replicaId && isMeant(one, other)),
    );
    const emptied = [...surplus].filter(char => char.rank > 0 && (lostBreak || currentOf(char) !== char));
    return { surplus: [...surplus], carries, emptied, chars };
  }

  /**
   * The repair for what others added to the end of a moved line, where the mover had begun another line that has moved
   * with it. It may stand behind all of that one, whose extent its author never saw.
   */
  overflow(line: MovedLine, { edit, lines }: LoggedMove): Followed | undefined {
    const sourcesOf = ({ chars }: MovedLine): Instance[] =>
      chars.flatMap(({ source }) => (source ? this.#lineage.of(source) : []));
    const [own] = sourcesOf(line);
    const cut = own && deletionBy(own, edit);
    if (own?.insertedBy === undefined || line === lines[0]) return undefined;
    const chars = this.#charsIn(line.from).filter(
      char =>
        char.isShown &&
        !char.source &&
        !this.#claimed.has(char) &&
        areConcurrent(char.insertedBy, cut) &&
        areConcurrent(char.insertedBy, own.insertedBy),
    );
    const sawIt = after(chars[0]?.insertedBy);
    const anchor = lines
      .slice(0, chars.length === 0 ? 0 : lines.indexOf(line))
      .flatMap(sourcesOf)
      .findLast(({ insertedBy }) => insertedBy === undefined || sawIt(insertedBy));
    if (anchor === undefined || !currentOf(anchor).isShown) return undefined;
    for (const char of chars) this.#claimed.add(char);
    return {
      surplus: [],
      carries: [{ chars, anchor: currentOf(anchor), side: 'line-end' }],
      emptied: [],
      chars,
    };
  }

  /** The repair for what others wrote into the empty lines between two lines that have moved together. */
  gap(above: MovedLine, below: MovedLine | undefined, { edit }: LoggedMove): Followed | undefined {
    const [start, end] = [above.from.end.id, below?.from.start.id];
    const last = above.chars.findLast(({ source }) => source)?.copy;
    if (!below || !start || !end || !last || !endsLine(above.from) || !startsLine(below.from))
      return undefined;
    const cut = deletionBy(this.#lineage.of(start), edit);
    const anchor = currentOf(this.#lineage.of(last));
    if (!cut || !anchor.isShown || this.#lineage.of(start).isShown) return undefined;
    const chars = this.#charsIn({ start: { id: start, assoc: -1 }, end: { id: end, assoc: 1 } }).filter(
      char => char.isShown && areConcurrent(char.insertedBy, cut) && !this.#claimed.has(char),
    );
    const isText = chars.some(char => !isBreak(this.#text, char));
    const areNeighbours =
      deletionBy(this.#lineage.of(end), edit) === cut && above.to.end.id !== below.to.start.id;
    if (!isText || !areNeighbours) return undefined;
    for (const char of chars) this.#claimed.add(char);
    return { surplus: [], carries: [{ chars, anchor, side: 'line-below' }], emptied: [], chars };
  }

  /** The repair for a copy that has lost to a later move of the same line. */
  loser({ to, chars: pairs }: MovedLine, above: MovedLine | undefined): Followed | undefined {
    const copies = pairs.map(({ copy }) => this.#lineage.of(copy));
    const own = new Set(
      copies.filter(char => char.copiedBy.length === 0 && currentOf(char).rank > char.rank),
    );
    const [winner] = [...own].map(char => currentOf(char).insertedBy);
    // These are missing from the later copy. If its author saw one of them, only a part of the line has moved.
    const rest = shownOf(copies).filter(char => char.source && surplusOf(char).length === 0);
    if (!winner || !rest.every(char => areConcurrent(rootOf(char).insertedBy, winner))) return undefined;
    const left = editsOf([...own]).filter(({ isAutomatic }) => isAutomatic);
    const chars = this.#writtenIn(to, own, left);
    const added = new Set(copies.filter(({ source }) => !source));
    const surplus = new Set([...chars.flatMap(surplusOf), ...shownOf([...added])]);
    const stranded = new Set(shownOf(chars).filter(char => !own.has(char) && !surplus.has(char)));
    const carries = this.#carriesOf(chars, own, stranded, to, above);
    return { surplus: [...surplus], carries, emptied: shownOf([...own]), chars };
  }

  /**
   * The repair for characters that `edit` has replaced by copies: the originals of a restore, or its copies if
   * they have lost to another restore. What others did among them meanwhile is done in the copies that show.
   * `passage`: all that came back with them, which for a cell is its row or table.
   */
  replaced(own: ReadonlySet<Instance>, edit: Edit, passage: readonly Instance[]): Followed | undefined {
    const [first] = own;
    const last = [...own].at(-1);
    if (!first || !last || shownOf([...own]).length > 0) return undefined;
    if (![...own].some(char => currentOf(char).isShown)) return undefined;
    const isUnseen = (other: Edit | undefined): boolean =>
      other?.isAutomatic === false && (first.insertedBy === edit || areConcurrent(other, edit));
    const carries: { chars: Instance[]; anchor: Instance; side: Carry['side'] }[] = [];
    let anchor = currentOf(first);
    for (const char of this.#charsIn({
      start: { id: first.id, assoc: 1 },
      end: { id: last.id, assoc: -1 },
    })) {
      const open = carries.at(-1)?.anchor === anchor ? carries.at(-1) : undefined;
      const [start] = open?.chars ?? [];
      // A line that was begun at another's end goes behind the words that the restorer has added there.
      const endsLine =
        isBreak(this.#text, currentOf(char)) || areConcurrent(char.insertedBy, start?.insertedBy);
      if (open && own.has(char) && isBreak(this.#text, start) && endsLine) open.side = 'line-end';
      if (own.has(char)) anchor = currentOf(char);
      else if (!char.isShown || char.source || !isUnseen(char.insertedBy) || this.#claimed.has(char))
        continue;
      else if (open) open.chars.push(char);
      else carries.push({ chars: [char], anchor, side: 'behind' });
    }
    // Who deleted all of it made the same deletion that is being taken back.
    const isCorrection = (deletion: Edit): boolean =>
      isUnseen(deletion) &&
      [passage[0] ?? first, passage.at(-1) ?? last].some(end =>
        end.deletedBy.every(one => one.replicaId !== deletion.replicaId),
      );
    const surplus = [...own]
      .filter(char =>
        char.deletedBy.some(
          one => isCorrection(one) && !isMovedBy(char, one) && !after(currentOf(char).insertedBy)(one),
        ),
      )
      .map(currentOf);
    return {
      surplus: shownOf(surplus).filter(char => !isBreak(this.#text, char)),
      carries,
      emptied: [],
      chars: [],
    };
  }
}

const isBreak = (text: Text, char: Instance | undefined): boolean =>
  char !== undefined && text.slice(char.at, char.at + 1) === '\n';

/** Words that were added to a line go before the lines that someone else began at its end meanwhile (MERGE7). */
function wordsFirst(text: Text, carry: Carry): Carry[] {
  const [first] = carry.chars;
  const runs = runsOf(carry.chars, (a, b) => a.id.replicaId === b.id.replicaId);
  const words = runs.find(
    ([char]) => !isBreak(text, char) && areConcurrent(char?.insertedBy, first?.insertedBy),
  );
  if (!words || !isBreak(text, first)) return first ? [carry] : [];
  return [words, carry.chars.filter(char => !words.includes(char))].map(chars => ({ ...carry, chars }));
}

/** `edits`: the recent history of the text. */
export function followMoves(text: Text, edits: readonly Edit[]): Followed[] {
  const concurrent = roundsOf(edits).flat();
  if (!edits.some(isUndo) && concurrent.length === 0) return [];
  const lineage = new Lineage(text, edits);
  const { moves } = lineage;
  const restores = concurrent.filter(
    edit => isUndo(edit) && !edit.isAutomatic && moves.every(move => move.edit !== edit),
  );
  const follower = new Follower(lineage);
  const found: Followed[] = [];
  const families = new Set<unknown>();
  const add = (followed: Followed | undefined): void => {
    if (followed === undefined) return;
    found.push({ ...followed, carries: followed.carries.flatMap(one => wordsFirst(text, one)) });
    for (const { family } of followed.chars) families.add(family);
  };
  // These claim what was written in them first, since a copy may stand where another line has moved away.
  const losers = moves.flatMap(({ lines }) => lines.map((line, n) => follower.loser(line, lines[n - 1])));
  for (const move of moves)
    for (const line of move.lines) add(follower.source(line, move, ({ family }) => families.has(family)));
  for (const loser of losers) add(loser);
  for (const move of moves)
    for (const [n, line] of move.lines.entries()) {
      add(follower.overflow(line, move));
      add(follower.gap(line, move.lines[n + 1], move));
    }
  for (const edit of restores)
    for (const pieces of lineage.restoredBy(edit))
      for (const sides of [pieces.map(copies => copies.flatMap(({ source }) => source ?? [])), pieces]) {
        const passage = sides.flat();
        for (const own of sides) add(follower.replaced(new Set(own), edit, passage));
      }
  return found;
}
