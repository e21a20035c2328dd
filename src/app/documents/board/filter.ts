/** Which cards of a board are shown: not the archived ones, and only those of a chosen person and tag. */
import { html, nothing, type ReactiveControllerHost, type TemplateResult } from 'lit';
import type { OpId } from '../../../crdt/context.ts';
import { keyOf } from '../../../base/values.ts';
import type { Directory, StoredPerson } from '../../../workspace/model/people.ts';
import { isSamePerson, type Board, type Card, type Column } from '../../../workspace/model/board.ts';
import { menuStrings } from '../../../ui/menu-strings.ts';
import { strings } from './strings.ts';

/** The choice is this tab's own, and is not stored. */
export class CardFilter {
  readonly #host: ReactiveControllerHost;
  #person: StoredPerson | undefined;
  #tag: string | undefined;
  /** So that a column which has not changed stays the same object. */
  #columns = new WeakMap<Column, Column>();

  constructor(host: ReactiveControllerHost) {
    this.#host = host;
  }

  set(person?: StoredPerson, tag?: string): void {
    if (person === this.#person && tag === this.#tag) return;
    [this.#person, this.#tag, this.#columns] = [person, tag, new WeakMap()];
    this.#host.requestUpdate();
  }

  apply({ columns }: Board, directory: Directory): Board {
    const [person, tag] = [this.#person, this.#tag];
    const isShown = ({ isArchived, tags, people }: Card): boolean =>
      isArchived !== true &&
      (tag === undefined || tags.includes(tag)) &&
      (person === undefined || people.some(one => isSamePerson(one, person, directory)));
    return {
      columns: columns.map(column => {
        const shown = this.#columns.get(column) ?? { ...column, cards: column.cards.filter(isShown) };
        this.#columns.set(column, shown);
        return shown;
      }),
    };
  }

  /** Nothing until a card has a person or a tag. */
  bar({ columns }: Board, directory: Directory): TemplateResult | typeof nothing {
    const isMarked = ({ people, tags }: Card): boolean => people.length + tags.length > 0;
    const [person, tag] = [this.#person, this.#tag];
    if (person === undefined && tag === undefined && !columns.some(({ cards }) => cards.some(isMarked)))
      return nothing;
    const items = () => {
      const cards = columns.flatMap(column => column.cards.filter(isMarked));
      const idOf = ({ deviceId, name }: StoredPerson) => (deviceId ? directory.personOf(deviceId) : name);
      const people = new Map(cards.flatMap(card => card.people.map(one => [idOf(one), one] as const)));
      const tags = [...new Set(cards.flatMap(card => card.tags))].sort((a, b) => a.localeCompare(b));
      return [
        ...[...people.values()].map(one => ({
          label: strings.filter.person(one.name),
          group: menuStrings.people,
          run: () => this.set(one, tag),
        })),
        ...tags.map(one => ({
          label: strings.filter.tag(one),
          group: menuStrings.tags,
          run: () => this.set(person, one),
        })),
      ];
    };
    const chip = (label: string, remove: () => void) =>
      html`<button type="button" class="button" aria-label=${strings.filter.remove(label)} @click=${remove}>
        ${label} ×
      </button>`;
    return html`<div class="filter">
      <ws-menu label=${strings.filter.label} .items=${items}><span>${strings.filter.short}</span></ws-menu>
      ${person && chip(strings.filter.person(person.name), () => this.set(undefined, tag))}
      ${tag === undefined ? nothing : chip(strings.filter.tag(tag), () => this.set(person))}
    </div>`;
  }
}

/**
 * Converts an index among a column's shown cards into an index among all its cards. Neither counts `card`
 * itself.
 */
export function indexAmongAll(all: Board, shown: Board, card: OpId, column: OpId, index: number): number {
  const keysIn = ({ columns }: Board): string[] =>
    (columns.find(({ key }) => key === keyOf(column))?.cards ?? [])
      .map(({ key }) => key)
      .filter(key => key !== keyOf(card));
  const before = keysIn(shown)[Math.max(0, index)];
  return before === undefined ? keysIn(all).length : keysIn(all).indexOf(before);
}
