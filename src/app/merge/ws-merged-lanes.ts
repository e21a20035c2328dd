/**
 * A diagram of a disconnection: two lanes from where the sides diverged to where they merged, with a dot
 * (`bead`) for each change.
 */
import { html, svg, type TemplateResult } from 'lit';
import { hueClass } from '../../base/hue-class.ts';
import { shorten } from '../../base/shorten.ts';
import type { Merge } from '../session/merge-session.ts';
import type { Profile } from '../../replica/peers/profile.ts';
import { clockOf } from '../../ui/format.ts';
import { nameOf } from '../../ui/names.ts';
import { strings } from './strings.ts';

/** In units of the picture, which is 400 wide. */
const beadWidth = 5;

/** How long the disconnection lasted. */
export function apartText(ms: number): string {
  const minutes = Math.round(ms / 60_000);
  if (minutes < 1) return strings.apart.seconds(Math.max(1, Math.round(ms / 1000)));
  if (minutes < 90) return strings.apart.minutes(minutes);
  return strings.apart.hours(Math.round(minutes / 60));
}

export function lanes({ beads, partitionedMs, joinedMs }: Merge, self: Profile): TemplateResult {
  const span = Math.max(1, joinedMs - partitionedMs);
  const at = (ms: number): number => 112 + 176 * Math.min(1, Math.max(0, (ms - partitionedMs) / span));
  const counts = new Map<string, number>();
  for (const bead of beads) {
    const who = bead.self ? strings.you : nameOf(bead.profile.name);
    counts.set(who, (counts.get(who) ?? 0) + 1);
  }
  const others = new Set(beads.flatMap(bead => (bead.self ? [] : nameOf(bead.profile.name))));
  const own = hueClass(self.colour);
  const other = hueClass(beads.find(bead => !bead.self)?.profile.colour ?? 2);
  const circles = beads.map(bead => ({
    colour: bead.profile.colour,
    x: at(bead.wallMs),
    y: bead.self ? 18 : 66,
  }));
  return html`<figure>
    <svg viewBox="0 -4 400 92" aria-hidden="true">
      <path class="lane ${own}" d="M8 42H64C84 42 84 18 108 18H292C316 18 316 42 336 42H392" />
      <path class="lane ${other}" d="M64 42C84 42 84 66 108 66H292C316 66 316 42 336 42" />
      ${apart(circles).map(
        ({ colour, x, y }) => svg`<circle class=${hueClass(colour)} cx=${x} cy=${y} r="3.5" />`,
      )}
      <text class="who" x="200" y="10">${strings.you}</text>
      <text class="who" x="200" y="82">${others.size === 1 ? short(others) : strings.others}</text>
      <text x="36" y="32">${clockOf(new Date(partitionedMs))}</text>
      <text x="364" y="32">${clockOf(new Date(joinedMs))}</text>
    </svg>
    <figcaption class=${others.size === 1 ? 'sr-only' : ''}>
      ${[...counts].map(([who, count]) => `${who} ${String(count)}`).join(', ')}
    </figcaption>
  </figure>`;
}

/**
 * As much of a name as there is room for. Two colours may be nearly the same, so each lane says
 * whose it is.
 */
function short([name = '']: Iterable<string>): string {
  return shorten(name, 24);
}

interface Circle {
  readonly colour: number;
  readonly x: number;
  readonly y: number;
}

/** Beads that would overlap become one: otherwise they would hide the lane's line where someone typed. */
function apart(circles: readonly Circle[]): readonly Circle[] {
  const last = new Map<number, number>();
  return circles.filter(({ x, y }) => {
    if (x - (last.get(y) ?? -Infinity) < beadWidth) return false;
    last.set(y, x);
    return true;
  });
}
