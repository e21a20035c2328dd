/**
 * The mesh as a map: this tab, its peers, and the links that carry messages. The table beside the picture says
 * the same as text, so a screen reader gets one sentence. Batches are animated as they leave and arrive.
 */
import { LitElement, html, nothing, svg, type PropertyValues, type TemplateResult } from 'lit';
import { customElement, property, query } from 'lit/decorators.js';
import type { ReplicaId } from '../../base/ids.ts';
import { shorten } from '../../base/shorten.ts';
import type { NetworkSession } from '../session/network-session.ts';
import { Following } from '../../ui/following.ts';
import { colourClassOf, initialsOfActor, labelOf } from './actors.ts';
import { mapOf, positionsOf, shortenedNote, strokeOf, type PlacedPeer, type Point } from './mesh-layout.ts';
import type { Actor } from './observation.ts';
import { actorStyles } from './tables.styles.ts';
import { base, hues } from '../../ui/base.styles.ts';
import { styles } from './ws-mesh.styles.ts';
import { strings } from './view-strings.ts';

export interface MeshNode {
  readonly actor: Actor;
  /** This tab reaches it, on a link or through others. */
  readonly isPresent: boolean;
  /** A line below its name. */
  readonly note: string;
  /** Its link with this tab, while that carries messages. */
  readonly link: { readonly bytesPerS: number; readonly delayMs: number } | undefined;
  /** Those from whom it says that it receives heartbeats. */
  readonly neighbours: readonly ReplicaId[];
}

/** With more, names would cover each other: each shows under the pointer. */
const namedMax = 14;
const runMs = 360;
const runsMax = 24;
const runLongestMs = 3000;

@customElement('ws-mesh')
export class WsMesh extends LitElement {
  static override styles = [base, hues, actorStyles, styles];

  /** This tab comes first. */
  @property({ attribute: false }) nodes: readonly MeshNode[] = [];
  @property() sentence = '';
  /** Its batches run on the links, in the colours of their authors. */
  @property({ attribute: false }) network: NetworkSession | undefined;
  @property({ attribute: false }) authorOf: (author: ReplicaId) => Actor | undefined = () => undefined;
  @query('.runs') private runs!: SVGGElement;
  #positions = new Map<string, PlacedPeer>();
  readonly #batches = new Following<NetworkSession>(this, network =>
    network.subscribeBatches(({ type, peer, author }) => this.#run(peer, type, this.authorOf(author))),
  );

  protected override willUpdate(changed: PropertyValues<this>): void {
    if (this.network !== undefined) this.#batches.follow(this.network);
    if (!changed.has('nodes')) return;
    const positions = positionsOf(this.nodes.length);
    this.#positions = new Map(
      this.nodes.flatMap(({ actor }, index) =>
        positions.slice(index, index + 1).map(position => [actor.id, position]),
      ),
    );
  }

  /** A batch leaves for `peer`, or arrives from it. */
  #run(peer: string, direction: 'out' | 'in', author: Actor | undefined): void {
    const self = this.nodes[0];
    const node = this.nodes.find(({ actor }) => actor.id === peer);
    const from = self && this.#positions.get(self.actor.id);
    const to = this.#positions.get(peer);
    if (node?.link === undefined || from === undefined || to === undefined) return;
    if (this.runs.childElementCount >= runsMax || matchMedia('(prefers-reduced-motion: reduce)').matches)
      return;
    const [start, end] = direction === 'out' ? [from, to] : [to, from];
    const dot = document.createElementNS('http://www.w3.org/2000/svg', 'circle');
    dot.setAttribute('r', '3.5');
    dot.setAttribute('class', `run ${author ? colourClassOf(author) : ''}`);
    this.runs.append(dot);
    const duration = Math.min(runLongestMs, runMs + (direction === 'out' ? node.link.delayMs : 0));
    const at = ({ x, y }: Point) => `translate(${String(x)}px, ${String(y)}px)`;
    const animation = dot.animate([{ transform: at(start) }, { transform: at(end) }], { duration });
    const gone = (): void => {
      dot.remove();
    };
    animation.finished.then(gone, gone);
  }

  /** A link between two others is drawn while both are present, and each lists the other. */
  #others(): TemplateResult[] {
    const present = this.nodes.filter(({ isPresent }) => isPresent);
    return present.flatMap((one, at) =>
      present.slice(at + 1).flatMap(other => {
        const [a, b] = [this.#positions.get(one.actor.id), this.#positions.get(other.actor.id)];
        const isMutual = one.neighbours.includes(other.actor.id) && other.neighbours.includes(one.actor.id);
        return a && b && isMutual ? svg`<line class="other" x1=${a.x} y1=${a.y} x2=${b.x} y2=${b.y}/>` : [];
      }),
    );
  }

  #link({ actor, link }: MeshNode): TemplateResult | typeof nothing {
    const self = this.nodes[0];
    const a = self && this.#positions.get(self.actor.id);
    const b = this.#positions.get(actor.id);
    if (link === undefined || a === undefined || b === undefined) return nothing;
    return svg`<line class="link" x1=${a.x} y1=${a.y} x2=${b.x} y2=${b.y} stroke-width=${strokeOf(link.bytesPerS)}/>`;
  }

  #node({ actor, isPresent, note }: MeshNode): TemplateResult | typeof nothing {
    const position = this.#positions.get(actor.id);
    if (position === undefined) return nothing;
    const { radius, lettersMax, isRing } = mapOf(this.nodes.length);
    const isSelf = actor === this.nodes[0]?.actor;
    // The disc has a tab's number, however short the name gets.
    const name = isSelf ? strings.you : shorten(actor.name, lettersMax);
    return svg`<g class="node ${colourClassOf(actor)} ${isPresent ? '' : 'away'}" transform="translate(${position.x} ${position.y})">
      <title>${labelOf(actor)}</title>
      ${isSelf ? svg`<circle class="ring" r=${radius + 3}/>` : nothing}
      <circle class="disc" r=${radius}/>
      <text class="initials" y="4">${initialsOfActor(actor)}</text>
      <text class="name ${position.name.anchor}" x=${position.name.x} y=${position.name.y}>${name}</text>
      ${isRing ? nothing : svg`<text class="name note" y=${position.name.y + 12}>${shortenedNote(note)}</text>`}
    </g>`;
  }

  override render(): TemplateResult {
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
      <g>${this.nodes.map(node => this.#node(node))}</g>
    </svg>`;
  }
}

declare global {
  interface HTMLElementTagNameMap {
    'ws-mesh': WsMesh;
  }
}
