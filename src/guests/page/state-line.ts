/** Renders a request's state as an icon, a word and a colour. */
import { html, type TemplateResult } from 'lit';
import { isOnWaitingList, type ShownRequest } from '../person.ts';
import { icons } from './icons.ts';
import { strings } from './strings.ts';

export type State = keyof ReturnType<typeof strings>['states'];

const safe: readonly State[] = ['confirmed', 'counted'];
const undecided: readonly State[] = ['requested', 'received'];
const waiting: readonly State[] = [...undecided, 'changed', 'sent', 'joining', 'waiting', 'cancelling'];

export const toneOf = (state: State): 'safe' | 'waiting' | 'broken' =>
  safe.includes(state) ? 'safe' : waiting.includes(state) ? 'waiting' : 'broken';

export function stateOf(request: ShownRequest): State {
  const { state, isLeftOut } = request;
  if (isLeftOut) return 'uncounted';
  if (state === 'sent') return isOnWaitingList(request) ? 'joining' : 'requested';
  return state === 'received' && isOnWaitingList(request) ? 'waiting' : state;
}

/** For a slot's button. */
export const briefLabelOf = (state: State): string =>
  undecided.includes(state) ? strings().requested : strings().states[state].label;

export const stateMark = (state: State, label = strings().states[state].label): TemplateResult =>
  html`<span class="state ${toneOf(state)}">${icons[toneOf(state)]}<span>${label}</span></span>`;

/** With what it means, or what it waits for. */
export const stateLine = (state: State, meaning = strings().states[state].detail): TemplateResult =>
  html`<p>${stateMark(state)} <small>${meaning}</small></p>`;
