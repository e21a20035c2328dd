/**
 * The mesh as a map: this tab, its peers, and the state of each link. The table beside the picture says the
 * same as text, so a screen reader gets one sentence.
 *
 * Batches are animated along the links as they leave and arrive. A batch that leaves on a link that is cut
 * here runs as far as the cut.
 */
import { LitElement, html, nothing, svg, type PropertyValues, type TemplateResult } from 'lit';
import { customElement, property, query } from 'lit/decorators.js';
import type { ReplicaId } from '../../base/ids.ts';
import type { NetworkSession } from '../session/network-session.ts';
import { Following } from '../../ui/following.ts';
import { hueClass } from '../../base/hue-class.ts';
import { between, mapOf, positionsOf, strokeOf, type PlacedPeer, type Point } from './mesh-layout.ts';
import type { LinkState } from './network-strings.ts';
import { base, hues } from '../../ui/base.styles.ts';
import { initialsAmong } from '../../ui/names.ts';
import { styles } from './ws-mesh.styles.ts';
import { strings } from './view-strings.ts';

export interface MeshNode {
  readonly id: string;
  readonly name: string;
  readonly colour: number;
  /** The Raft group's term, if this tab is its leader. */
  readonly leads?: number | undefined;
  /** Its link with this tab; undefined for this tab. */
  readonly link?: {
    readonly state: LinkState;
    readonly label: string;
    readonly bytesPerS: number;
    readonly delayMs: number;
    /** The ids of the others to whom it says it has a link. */
    readonly linkedWith: readonly string[];
  };
}

/** With more, names would cover each other: each shows under the pointer. */
const namedMax = 14;
/** How much of a link is missing around its cut, as a share. */
const cutFrom = 0.44;
const cutTo = 0.56;
const runMs = 360;
const runsMax = 24;
const runLongestMs = 3000;

@customElement('ws-mesh')
export class WsMesh extends LitElement {
  static override styles = [base, hues, styles];

  /** This tab comes first. */
  @property({ attribute: false }) nodes: readonly MeshNode[] = [];
  @property() sentence = '';
  /** Its batches run on the links, in the colours of their authors. */
  @property({ attribute: false }) network: NetworkSession | undefined;
  @property({ attribute: false }) colourOf: (author: ReplicaId) => number = () => 1;
  @query('.runs') private runs!: SVGGElement;
  #positions = new Map<string, PlacedPeer>();
  readonly #batches = new Following<NetworkSession>(this, network =>
    network.subscribeBatches(({ type, peer, author }) => this.#run(peer, type, this.colourOf(author))),
  );

  protected override willUpdate(changed: PropertyValues<this>): void {
    if (this.network !== undefined) this.#batches.follow(this.network);
    if (!changed.has('nodes')) return;
    const positions = positionsOf(this.nodes.length);
    this.#positions = new Map(
      this.nodes.flatMap(({ id }, index) =>
        positions.slice(index, index + 1).map(position => [id, position]),
      ),
    );
  }

  /** A batch by someone with this colour leaves for `peer`, or arrives from it. */
  #run(peer: string, direction: 'out' | 'in', colour: number): void {
    const self = this.nodes[0];
    const node = this.nodes.find(({ id }) => id === peer);
    const from = self && this.#positions.get(self.id);
    const to = this.#positions.get(peer);
    if (node?.link === undefined || from === undefined || to === undefined) return;
    if (this.runs.childElementCount >= runsMax || matchMedia('(prefers-reduced-motion: reduce)').matches)
      return;
    const stopped = node.link.state === 'cut' || node.link.state === 'off';
    const [start, end] = direction === 'out' ? [from, stopped ? between(from, to, cutFrom) : to] : [to, from];
    const dot = document.createElementNS('http://www.w3.org/2000/svg', 'circle');
    dot.setAttribute('r', '3.5');
    dot.setAttribute('class', `run ${hueClass(colour)}`);
    this.runs.append(dot);
    const duration = Math.min(
      runLongestMs,
      runMs + (direction === 'out' && !stopped ? node.link.delayMs : 0),
    );
    const at = ({ x, y }: Point) => `translate(${String(x)}px, ${String(y)}px)`;
    const animation = dot.animate([{ transform: at(start) }, { transform: at(end) }], { duration });
    const gone = (): void => {
      dot.remove();
    };
    animation.finished.then(gone, gone);
  }

  #others(): TemplateResult[] {
    const lines = new Map<string, TemplateResult>();
    for (const { id, link } of this.nodes) {
      // The last report of a silent peer is out of date.
      if (link?.state !== 'connected') continue;
      for (const other of link.linkedWith) {
        const [a, b] = [this.#positions.get(id), this.#positions.get(other)];
        if (a === undefined || b === undefined) continue;
        lines.set(
          [id, other].sort().join(),
          svg`<line class="other" x1=${a.x} y1=${a.y} x2=${b.x} y2=${b.y}/>`,
        );
      }
    }
    return [...lines.values()];
  }

  #link({ id, link }: MeshNode): TemplateResult | typeof nothing {
    const self = this.nodes[0];
    const a = self && this.#positions.get(self.id);
    const b = this.#positions.get(id);
    if (link === undefined || a === undefined || b === undefined) return nothing;
    const { state, label, bytesPerS } = link;
    const middle = between(a, b, 0.5);
    const parts: readonly (readonly [Point, Point])[] =
      state === 'cut' || state === 'off'
        ? [
            [a, between(a, b, cutFrom)],
            [between(a, b, cutTo), b],
          ]
        : [[a, b]];
    return svg`<g class="link ${state}">
      ${parts.map(
        ([from, to]) =>
          svg`<line x1=${from.x} y1=${from.y} x2=${to.x} y2=${to.y} stroke-width=${state === 'connected' ? strokeOf(bytesPerS) : 2}/>`,
      )}
      <text x=${middle.x} y=${middle.y - 6}>${label}</text>
    </g>`;
  }

  #node({ id, name, colour, leads, link }: MeshNode, initials: string): TemplateResult | typeof nothing {
    const position = this.#positions.get(id);
    if (position === undefined) return nothing;
    const { radius, lettersMax, isRing } = mapOf(this.nodes.length);
    const here = link === undefined || link.state === 'connected' || link.state === 'silent';
    return svg`<g class="node ${hueClass(colour)} ${here ? '' : 'away'}" transform="translate(${position.x} ${position.y})">
      <title>${name}</title>
      ${link === undefined ? svg`<circle class="ring" r=${radius + 4}/>` : nothing}
      <circle class="disc" r=${radius}/>
      <text class="initials" y="4.5">${initials}</text>
      <text class="name ${position.name.anchor}" x=${position.name.x} y=${position.name.y}>${link === undefined ? strings.you : shortened(name, lettersMax)}</text>
      ${leads === undefined || isRing ? nothing : svg`<text class="name" y=${position.name.y + 13}>${link === undefined ? strings.youLead(leads) : strings.leads(leads)}</text>`}
    </g>`;
  }

  override render(): TemplateResult {
    const initials = initialsAmong(this.nodes.map(({ name }) => name));
    const count = this.nodes.length;
    const { width, height, isRing } = mapOf(count);
    return html`<svg
      class="${isRing ? 'ringed' : ''} ${count > namedMax ? 'many' : ''}"
      viewBox="0 0 ${width} ${height}"
      role="img"
      aria-label=${this.sentence}
    >
      <g>${this.#others()}</g>
      <g>${this.nodes.map(node => this.#link(node))}</g>
      <g class="runs"></g>
      <g>${this.nodes.map(node => this.#node(node, initials(node.name)))}</g>
    </svg>`;
  }
}

function shortened(name: string, lettersMax: number): string {
  const letters = Array.from(name);
  return letters.length <= lettersMax
    ? name
    : `${letters
        .slice(0, lettersMax - 1)
        .join('')
        .trimEnd()}…`;
}

declare global {
  interface HTMLElementTagNameMap {
    'ws-mesh': WsMesh;
  }
}
