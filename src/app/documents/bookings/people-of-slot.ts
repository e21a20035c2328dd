/** The people in a slot's tile: who has a place, and who has asked for one. A reply follows its author's name. */
import { html, nothing, type TemplateResult } from 'lit';
import { nameOf } from '../../../ui/names.ts';
import '../../people/ws-avatar.ts';
import { withReply, type ShownReply } from './shown-replies.ts';
import type { Owner, SlotState } from './slot-state.ts';
import { strings } from './strings.ts';

/** The reply of an open request, or of a waiting list entry. */
export interface NamedReply extends ShownReply {
  /** The id of that request or entry. */
  readonly name: string;
  readonly who: string;
}

export const replyOf = (replies: readonly NamedReply[], id: string | undefined): NamedReply | undefined =>
  replies.find(({ name }) => name === id);

/** More names are folded away, unless there are replies to read. */
export const namesShown = 8;

function ownerText({ who = strings.someone, isMine, isHeld }: Owner): string {
  if (isMine) return isHeld ? strings.heldForYou : strings.yours;
  return isHeld ? strings.holds(who) : nameOf(who);
}

/** Who has a slot of one place. */
export const ownerOf = (owner: Owner, replies: readonly NamedReply[]): TemplateResult =>
  html`<span class="owner"
    ><ws-avatar name=${owner.who ?? strings.someone} colour=${owner.colour}></ws-avatar
    >${withReply(ownerText(owner), replyOf(replies, owner.name))}</span
  >`;

function holdersOf(
  { slot: { kind }, owners }: SlotState,
  replies: readonly NamedReply[],
): TemplateResult | typeof nothing {
  if (kind === 'slot' || owners.length === 0) return nothing;
  const lineOf = ({ name, place, who = strings.someone, isHeld }: Owner): string =>
    withReply(
      kind === 'seats' ? strings.holders.seated(place, who, isHeld) : strings.holders.one(who, isHeld),
      replyOf(replies, name),
    );
  const names = html`<ul class="holders" aria-label=${strings.holders.label}>
    ${owners.toSorted((a, b) => a.place - b.place).map(owner => html`<li>${lineOf(owner)}</li>`)}
  </ul>`;
  if (owners.length <= namesShown || replies.length > 0) return names;
  return html`<details class="others">
    <summary>${strings.holders.all(owners.length)}</summary>
    ${names}
  </details>`;
}

/** `replies`: those of the slot's open requests. */
export function peopleOf(slotState: SlotState, replies: readonly NamedReply[]): TemplateResult {
  const { owners, others } = slotState;
  const named = new Set([...owners, ...others].map(({ name }) => name));
  const lines = [
    ...others.map(({ text, name }) => withReply(text, replyOf(replies, name))),
    ...replies.filter(({ name }) => !named.has(name)).map(reply => withReply(nameOf(reply.who), reply)),
  ];
  return html`${holdersOf(slotState, replies)}${lines.map(line => html`<p class="others">${line}</p>`)}`;
}
