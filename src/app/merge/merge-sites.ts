/**
 * The merge sites (passages that were edited meanwhile; merges.ts) in Review, as they are now. Both sides' text
 * stays unless someone presses a button, which says whose text goes. The site then reports that, and offers to
 * restore it. All this is read from the text, because another device, or an undo in the editor, may do the same.
 */
import { type LitElement, html, nothing, type TemplateResult } from 'lit';
import { assertNever } from '../../base/assert.ts';
import type { DocumentId } from '../../base/ids.ts';
import type { TextEdit } from '../../crdt/undo/text-edit.ts';
import { type Both, type Tint } from '../editor/merge-marks.ts';
import { hueClass } from '../../base/hue-class.ts';
import { actsOf, otherName, type MergeAct } from './merge-acts.ts';
import {
  doing,
  isStructural,
  isWhole,
  piecesOf,
  sitesOf,
  stands,
  undoing,
  type MergePiece,
  type MergeSite,
  type MergeSide,
} from './merges.ts';
import type { Merge } from '../session/merge-session.ts';
import type { SpaceSession } from '../session/space-session.ts';
import { strings } from './strings.ts';
import { type Conflict } from '../../space/pages/conflicts.ts';
import { takeBack } from '../../workspace/merge/tables/undo.ts';
import { shownPieces } from './formatted.ts';

interface ShownSite extends MergeSite {
  readonly key: string;
  readonly documentId: DocumentId;
  /** The name of the others who wrote here, if it is one name. */
  readonly other: string | undefined;
}
interface Page {
  readonly documentId: DocumentId;
  readonly sites: readonly ShownSite[];
}

interface Host extends LitElement {
  readonly session: SpaceSession | undefined;
  readonly merge: Merge | undefined;
  /** The document that is shown. */
  readonly shown: DocumentId | undefined;
}

export class MergeSites {
  readonly #host: Host;
  /** Empty if the document was deleted. */
  readonly #titleOf: (id: DocumentId) => string;
  readonly #pressedInShown: () => void;
  #pages: readonly Page[] = [];
  /** The sites that the user chose to leave as they are. */
  #kept: ReadonlySet<string> = new Set();
  /** By site and side: the edit that restores exactly what a press here removed. */
  readonly #back = new Map<string, TextEdit>();
  /** The keys of sites that are or were listed as conflicts, and so are not listed a second time. */
  readonly #inConflict = new Set<string>();

  constructor(host: Host, titleOf: (id: DocumentId) => string, pressedInShown: () => void) {
    this.#host = host;
    this.#titleOf = titleOf;
    this.#pressedInShown = pressedInShown;
  }

  /** False if another merge has come meanwhile. */
  async read(): Promise<boolean> {
    const { session } = this.#host;
    if (session === undefined) return false;
    const nameOfOthers = (site: MergeSite): string | undefined =>
      otherName(
        site.writers.map(writer => session.writerOf(writer).profile),
        session.profile(),
      );
    const merge = session.merge();
    const pages = await session.mergedPages();
    if (merge !== session.merge()) return false;
    this.#pages = pages.map(({ documentId, text }) => ({
      documentId,
      sites: sitesOf(text)
        .filter(site => !isStructural(site))
        .map((site, n) => ({
          ...site,
          key: `${documentId} ${String(n)}`,
          documentId,
          other: nameOfOthers(site),
        })),
    }));
    this.#kept = new Set();
    this.#back.clear();
    this.#inConflict.clear();
    this.#host.requestUpdate();
    return true;
  }

  /** Returns whether a further site is listed as a conflict. */
  noteConflicts(session: SpaceSession, conflicts: readonly Conflict[]): boolean {
    const known = this.#inConflict.size;
    for (const { documentId, from, to } of conflicts)
      for (const { key, anchor } of this.#pages.find(page => page.documentId === documentId)?.sites ?? []) {
        const position = session.pageOf(documentId).positionOf(anchor);
        if (position !== undefined && position.from <= to && from <= position.to) this.#inConflict.add(key);
      }
    return this.#inConflict.size > known;
  }

  get shown(): readonly ShownSite[] {
    return this.#pages.find(({ documentId }) => documentId === this.#host.shown)?.sites ?? [];
  }
  /** The sites where both sides wrote, and that nobody has reviewed yet. */
  unreviewed(): readonly Both[] {
    const { session, shown } = this.#host;
    if (session === undefined || shown === undefined) return [];
    const page = session.pageOf(shown);
    return this.shown
      .filter(({ sides, key }) => sides.size > 1 && !this.#kept.has(key) && !this.#inConflict.has(key))
      .filter(({ sides }) => [...sides.values()].every(edit => stands(edit, page)))
      .flatMap(({ key, anchor }) => {
        const position = page.positionOf(anchor);
        return position === undefined ? [] : [{ key, ...position }];
      });
  }
  tints(): readonly Tint[] {
    const { merge, session, shown } = this.#host;
    if (session === undefined || shown === undefined) return [];
    const page = session.pageOf(shown);
    const theirs = merge?.beads.find(({ self }) => !self)?.profile.colour ?? 2;
    const colours = { mine: session.profile().colour, theirs, together: theirs };
    return this.shown.flatMap(({ sides }) =>
      [...sides].flatMap(([side, edit]) =>
        page.shownPositions(doing(edit).inserted).map(at => ({ ...at, colour: colours[side] })),
      ),
    );
  }

  #press(site: ShownSite, press: MergeAct['press']): void {
    if (press.type === 'turn') this.#turn(site, press.side);
    else {
      const kept = new Set(this.#kept);
      if (press.type === 'keep') kept.add(site.key);
      else kept.delete(site.key);
      this.#kept = kept;
    }
    this.#host.requestUpdate();
    if (site.documentId === this.#host.shown) this.#pressedInShown();
    // The pressed button is gone, and the focus would go with it.
    void this.#host.updateComplete.then(() =>
      this.#host.renderRoot.querySelector<HTMLElement>(`[data-key="${site.key}"]`)?.focus(),
    );
  }
  /** Reverts what a side did at a site. If that was already reverted, restores it. */
  #turn(site: ShownSite, side: MergeSide): void {
    const page = this.#host.session?.pageOf(site.documentId);
    const edit = site.sides.get(side);
    if (page === undefined || edit === undefined) return;
    const key = `${site.key} ${side}`;
    if (stands(edit, page)) {
      const back = takeBack(page, doing(edit), true);
      if (back !== undefined) this.#back.set(key, back);
      return;
    }
    // Undo in the editor reverts what people did, and skips what was reverted here.
    const back = this.#back.get(key);
    if (back === undefined || takeBack(page, back, false) === undefined) takeBack(page, undoing(edit), true);
    this.#back.delete(key);
  }

  /** A sentence that stays true even after someone has removed another's text. */
  lossText({ others }: Merge): string {
    const isAllThere = this.#pages
      .filter(({ sites: places }) => places.length > 0)
      .every(({ documentId, sites: places }) => {
        const page = this.#host.session?.pageOf(documentId);
        return (
          this.#titleOf(documentId) !== '' &&
          page !== undefined &&
          places.every(({ sides }) => [...sides.values()].every(edit => isWhole(edit, page)))
        );
      });
    if (!isAllThere) return strings.someRemoved;
    return others === 0 ? strings.nothingLost : strings.pagesWhole;
  }

  get pagesWritten(): readonly Page[] {
    return this.#pages
      .map(page => ({ ...page, places: page.sites.filter(({ key }) => !this.#inConflict.has(key)) }))
      .filter(({ places }) => places.length > 0);
  }

  render(): TemplateResult[] {
    return this.pagesWritten.map(page => this.#page(page));
  }

  #page({ documentId, sites: places }: Page): TemplateResult {
    const title = this.#titleOf(documentId);
    return html`<h3>${title === '' ? strings.deletedPage : title}</h3>
      <ul>
        ${places.map(site => this.#site(site, title === ''))}
      </ul>`;
  }

  #site(site: ShownSite, isDeleted: boolean): TemplateResult | typeof nothing {
    const page = this.#host.session?.pageOf(site.documentId);
    if (page === undefined) return nothing;
    const isKept = this.#kept.has(site.key);
    const isOpen = !isKept && [...site.sides.values()].every(edit => stands(edit, page));
    const pieces = shownPieces(piecesOf(site, page, isOpen));
    const text = pieces.every(({ text }) => text.trim() === '')
      ? html`<em>${strings.nothingHere}</em>`
      : pieces.map(piece => this.#piece(piece, site));
    return html`<li data-key=${site.key} tabindex="-1">
      <p class="words">${text}</p>
      <div class="acts">
        ${isDeleted ? nothing : actsOf(site, page, site.other, isKept).map(act => this.#act(site, act))}
      </div>
    </li>`;
  }

  #act(site: ShownSite, { status, label, press }: MergeAct): TemplateResult {
    const button = html`<button type="button" class="link" @click=${() => this.#press(site, press)}>
      ${label}
    </button>`;
    return status === undefined ? button : html`<p class="said">${status} ${button}</p>`;
  }

  #piece({ type, text }: MergePiece, { other }: ShownSite): TemplateResult | string {
    const { merge, session } = this.#host;
    switch (type) {
      case 'kept':
        return text;
      case 'removed':
        return html`<del>${text}</del>`;
      case 'mine':
        return html`<ins class=${hueClass(session?.profile().colour ?? 1)} title=${strings.yours}
          >${text}</ins
        >`;
      case 'theirs': {
        const colour = merge?.beads.find(({ self }) => !self)?.profile.colour ?? 2;
        return html`<ins
          class=${hueClass(colour)}
          title=${other === undefined ? strings.theirs : strings.whose(other)}
          >${text}</ins
        >`;
      }
      default:
        return assertNever(type);
    }
  }
}
