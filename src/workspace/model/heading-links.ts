/**
 * Which heading the part of an address leads to (ADR 167). A part is the heading's slug, until an edit would make it
 * lead elsewhere: a rewording, a deletion, or another heading of that name above it. The device that makes the edit
 * then **pins** the part to the heading's characters. Addresses are never rewritten.
 */
import type { DocumentId } from '../../base/ids.ts';
import type { StoredKey } from '../../base/stored-keys.ts';
import type { OpId } from '../../crdt/context.ts';
import type { Text } from '../../crdt/text/text.ts';
import type { Value } from '../../crdt/value.ts';
import { erasedNameOf } from '../../replica/documents/erased-names.ts';
import { isShown, restoredAs } from '../merge/characters.ts';
import { Copies } from '../merge/copies.ts';
import { headingLike, headingsOf, slugOf, type Heading } from '../text/headings.ts';
import type { Values } from './session.ts';
import { anchorFrom, anchorValue, type TextAnchor } from './stored-anchor.ts';

export interface HeadingSession {
  pageOf(documentId: DocumentId): { crdt(): Text; text(): string };
  valuesOf(documentId: DocumentId): Values;
}

export interface LinkedHeading extends Heading {
  /** What a new link to it says after `#`. */
  readonly part: string;
  /** Its first and last character. */
  readonly anchor: TextAnchor;
  /** The first character of the text below it. */
  readonly below: OpId | null;
}

/** By the hash of a part. */
const pinsKey = 'former-slugs' satisfies StoredKey<'page'>;

/** Versions up to 2.0 stored a former slug without this flag, and let a heading that has the slug now come first. */
const isPin = (value: Value | undefined): boolean => Array.isArray(value) && value[2] === true;
const pinOf = (anchor: TextAnchor): Value => [...(anchorValue(anchor) as Value[]), true];

/** For a heading whose slug leads to another one. Two people who each add such a heading get different parts. */
function ownPartOf({ title }: Heading, id: OpId | null): string {
  return `${slugOf(title)}-${id?.replicaId.slice(0, 3) ?? ''}${id?.counter.toString(36) ?? ''}`;
}

const parsed = new WeakMap<Text, { readonly markdown: string; readonly headings: readonly Heading[] }>();

/** It is valid until the page or its pins change. */
export class HeadingLinks {
  readonly #text: Text;
  readonly #markdown: string;
  readonly #values: Values;
  readonly #headings: readonly Heading[];
  readonly #copies: Copies;
  readonly #stored: ReadonlyMap<string, Value | undefined>;
  #pinned: ReadonlySet<Heading | undefined> | undefined;

  constructor(session: HeadingSession, documentId: DocumentId) {
    const page = session.pageOf(documentId);
    const markdown = page.text();
    this.#text = page.crdt();
    this.#markdown = markdown;
    this.#values = session.valuesOf(documentId);
    this.#copies = new Copies(this.#text);
    const known = parsed.get(this.#text);
    this.#headings = known?.markdown === markdown ? known.headings : headingsOf(markdown);
    parsed.set(this.#text, { markdown, headings: this.#headings });
    const pins = this.#values.document.map(pinsKey);
    this.#stored = new Map(pins.keys().map(key => [key, pins.get(key)]));
  }

  #anchorOf({ from, to }: Heading): TextAnchor {
    return { start: this.#text.relativePosition(from, 1), end: this.#text.relativePosition(to, -1) };
  }

  #around(at: number | undefined): Heading | undefined {
    return at === undefined ? undefined : this.#headings.find(({ from, to }) => from <= at && at <= to);
  }

  /** The heading that has these characters now, wherever they have moved. */
  at({ start, end }: TextAnchor): Heading | undefined {
    const [from, to] = [this.#text.indexOf(start), this.#text.indexOf(end)];
    const [byEnd, byStart] = [end, start].map(({ id }) =>
      this.#around(id ? this.#copies.positionOf(id) : undefined),
    );
    return (
      byEnd ??
      byStart ??
      (from !== undefined && to !== undefined && from < to ? this.#around(from) : undefined)
    );
  }

  #targetOf(value: Value | undefined): Heading | undefined {
    const anchor = anchorFrom(value);
    if (anchor === undefined) return undefined;
    return this.at(anchor) ?? (isPin(value) ? undefined : this.#around(this.#text.indexOf(anchor.start)));
  }

  #pinOf(part: string): Value | undefined {
    const value = this.#stored.size === 0 ? undefined : this.#stored.get(erasedNameOf(part));
    return isPin(value) ? value : undefined;
  }

  /** A heading that was deleted and written anew is the same one, unless it can be mistaken for another. */
  #successorOf(part: string): Heading | undefined {
    const [only, other] = this.#headings.filter(({ title }) => slugOf(title) === part);
    this.#pinned ??= new Set([...this.#stored.values()].filter(isPin).map(value => this.#targetOf(value)));
    return other === undefined && !this.#pinned.has(only) ? only : undefined;
  }

  #exactly(part: string): Heading | undefined {
    const pin = this.#pinOf(part);
    if (pin !== undefined) return this.#targetOf(pin) ?? this.#successorOf(part);
    return (
      this.#headings.find(({ slug }) => slug === part) ??
      this.#headings.find(one => ownPartOf(one, this.#anchorOf(one).start.id) === part)
    );
  }

  /** Undefined if the heading is gone. `part` has no escapes. */
  headingOf(part: string): Heading | undefined {
    const exact = this.#exactly(part);
    if (exact !== undefined || this.#pinOf(part) !== undefined) return exact;
    if (this.#pinOf(slugOf(part)) !== undefined) return this.#exactly(slugOf(part));
    // Versions up to 2.0 stored the slug itself.
    const former = [part, slugOf(part)]
      .flatMap(one => [erasedNameOf(one), one])
      .find(key => this.#stored.has(key));
    return (
      (former === undefined ? undefined : this.#targetOf(this.#stored.get(former))) ??
      headingLike(this.#markdown, this.#headings, part)
    );
  }

  all(): LinkedHeading[] {
    return this.#headings.map(heading => {
      const anchor = this.#anchorOf(heading);
      const isFree = (part: string): boolean =>
        this.#pinOf(part) === undefined ? part === heading.slug : this.#exactly(part) === heading;
      const part = [slugOf(heading.title), heading.slug].find(isFree) ?? ownPartOf(heading, anchor.start.id);
      const below = heading.to + this.#markdown.slice(heading.to, heading.to + 20).search(/\S|$/);
      return { ...heading, anchor, part, below: this.#text.relativePosition(below, 1).id };
    });
  }

  #write(pins: ReadonlyMap<string, TextAnchor>): void {
    const changed = [...pins].filter(
      ([key, anchor]) => JSON.stringify(this.#stored.get(key)) !== JSON.stringify(pinOf(anchor)),
    );
    if (changed.length > 0)
      this.#values.transact(document => {
        for (const [key, anchor] of changed) document.map(pinsKey).set(key, pinOf(anchor));
      });
  }

  /** For a new link, which must hold whatever others are doing to the page. */
  pin({ part, anchor }: LinkedHeading): void {
    this.#write(new Map([[erasedNameOf(part), anchor]]));
  }

  /**
   * The headings that have lost their text to a new one of the same name. A program that sets the whole page cannot
   * say whether it has added that one above or below.
   */
  #displaced(before: readonly LinkedHeading[]): Map<Heading | undefined, Heading> {
    const old = before.map(({ anchor }) => this.at(anchor));
    return new Map(
      before.flatMap(({ title, below }, n) => {
        const at = below && old[n]?.title === title ? this.#copies.positionOf(below) : undefined;
        const above = at === undefined ? undefined : this.#headings.findLast(({ to }) => to <= at);
        return above?.title === title && !old.includes(above) ? [[old[n], above] as const] : [];
      }),
    );
  }

  /** Makes the parts of `before`, which is `all()` from before some edits, lead where they led. */
  keep(before: readonly LinkedHeading[]): void {
    const pins = new Map<string, TextAnchor>();
    const displaced = this.#displaced(before);
    const followed = (heading: Heading | undefined) => displaced.get(heading) ?? heading;
    const hasShifted = ({ part, anchor }: LinkedHeading): boolean => {
      const heading = followed(this.at(anchor));
      return heading === undefined || this.#exactly(part) !== heading;
    };
    // Its namesakes are pinned too, so that none of them is taken for its successor.
    const names = new Set(before.filter(hasShifted).map(({ title }) => slugOf(title)));
    const hasOthersName = ({ part, title }: LinkedHeading): boolean =>
      part !== slugOf(title) && this.#pinOf(slugOf(title)) !== undefined;
    for (const { part, anchor } of before.filter(one => names.has(slugOf(one.title)) || hasOthersName(one))) {
      const heading = followed(this.at(anchor));
      pins.set(erasedNameOf(part), heading ? this.#anchorOf(heading) : anchor);
    }
    // An erasure forgets moves, and further edits may delete the last character that a pin still has.
    for (const [key, value] of this.#stored) {
      const { start, end } = (isPin(value) ? anchorFrom(value) : undefined) ?? {};
      const isWhole = [start, end].every(
        edge => !edge?.id || isShown(this.#text, restoredAs(this.#text, edge.id)),
      );
      const target = start && !pins.has(key) ? this.#targetOf(value) : undefined;
      const heading = isWhole ? displaced.get(target) : followed(target);
      if (heading !== undefined) pins.set(key, this.#anchorOf(heading));
    }
    this.#write(pins);
  }
}

/** A quick test of lines that an edit touches, with the line below them. */
export const mayHaveHeading = (lines: string): boolean => /#|```|~~~|^[ \t>]*(?:=+|-+)[ \t\r]*$/m.test(lines);
