/**
 * Connection diagnostics: probes each step that peers need to reach each other. If one fails, it shows why,
 * and what helps.
 */
import { LitElement, html, nothing, type PropertyValues, type TemplateResult } from 'lit';
import { customElement, property, state } from 'lit/decorators.js';
import type { ReplicaId } from '../../base/ids.ts';
import { isTurnUrl } from '../../net/ice.ts';
import { probeIce } from '../../net/webrtc/probe.ts';
import { probeRelay, type RelayProbe } from '../../net/webrtc/relay-probe.ts';
import { sendingFirst } from '../../net/webrtc/send-first.ts';
import { questionDeadlineMs } from '../../net/webrtc/server-round-trips.ts';
import { pageServers } from '../session/page-servers.ts';
import {
  stateStrings,
  strings,
  absentStep,
  networkStep,
  peerStep,
  relaySteps,
  stunStep,
  type Asked,
  type Step,
} from './doctor-strings.ts';
import { ServerChecks } from './server-checks.ts';
import { icons } from '../../ui/all-icons.ts';
import type { PeopleSession, SpaceSession } from '../session/space-session.ts';
import { base } from '../../ui/base.styles.ts';
import { styles } from './ws-doctor.styles.ts';

const timeoutMs = (): number => questionDeadlineMs(pageServers());
/** What the links report changes while someone reads. */
const readEveryMs = 1000;
const nothingAsked: Asked = { stun: undefined, turn: undefined, relay: undefined };

/** Begins when it is shown. */
@customElement('ws-doctor')
export class WsDoctor extends LitElement {
  static override styles = [base, styles];

  @property({ attribute: false }) session:
    | (PeopleSession & Pick<SpaceSession, 'network' | 'shownStatus'>)
    | undefined;
  @state() private asked: Asked = nothingAsked;
  readonly #servers = new ServerChecks(() => this.requestUpdate());
  #asking: AbortController | undefined;
  #timer: number | undefined;

  constructor() {
    super();
    this.addController({
      hostConnected: () => {
        this.#timer = window.setInterval(() => this.requestUpdate(), readEveryMs);
        if (this.session !== undefined) void this.#ask();
      },
      hostDisconnected: () => {
        window.clearInterval(this.#timer);
        this.#asking?.abort();
        this.#servers.forget();
      },
    });
  }

  protected override updated(changed: PropertyValues<this>): void {
    if (changed.has('session') && this.session !== undefined) void this.#ask();
  }

  #askAgain(): void {
    this.#servers.forget();
    this.requestUpdate();
    void this.#ask();
  }

  async #ask(): Promise<void> {
    this.#asking?.abort();
    const asking = (this.#asking = new AbortController());
    const { session } = this;
    if (session === undefined) return;
    this.asked = nothingAsked;
    const iceServers = session.network.iceServers();
    const turns = iceServers.filter(({ urls }) => [urls].flat().some(isTurnUrl));
    const { signal } = asking;
    const report = (answer: Partial<Asked>): void => {
      if (!signal.aborted) this.asked = { ...this.asked, ...answer };
    };
    if (turns.length === 0) report({ turn: { asked: false, relay: false, errors: [] } });
    await Promise.all([
      serversRelay(session.network.servers(), signal).then(relay => report({ relay })),
      probeIce({ iceServers, timeoutMs: timeoutMs(), signal }).then(({ host, srflx, tookMs }) =>
        report({ stun: { asked: iceServers.length > 0, host, srflx, tookMs } }),
      ),
      turns.length > 0 &&
        probeIce({ iceServers: turns, only: 'relay', timeoutMs: timeoutMs(), signal }).then(
          ({ relay, errors }) => report({ turn: { asked: true, relay, errors } }),
        ),
    ]);
  }

  #steps(session: PeopleSession & Pick<SpaceSession, 'network' | 'shownStatus'>): readonly Step[] {
    const status = session.shownStatus();
    const people = session.people();
    const { links, neighbours } = session.network.read();
    const nameOf = (id: ReplicaId): string =>
      people.find(({ replicaId }) => replicaId === id)?.profile.name ?? '';
    const here = new Set(
      status.peers.filter(({ state }) => state === 'connected').map(({ replicaId }) => replicaId),
    );
    return [
      networkStep(status.online, status.online || !navigator.onLine),
      ...this.#servers.steps(status),
      stunStep(this.asked),
      ...relaySteps(this.asked),
      ...status.peers.map(peer => {
        const reachedBy = [...neighbours]
          .filter(([id, linkedWith]) => here.has(id) && linkedWith.includes(peer.replicaId))
          .map(([id]) => id);
        return peerStep(peer, nameOf, reachedBy, links.get(peer.replicaId)?.relayed);
      }),
      ...status.devices
        .filter(({ replicaIds }) => !status.peers.some(({ replicaId }) => replicaIds.includes(replicaId)))
        .map(({ deviceId, lacks }) => absentStep(deviceId, session.met().get(deviceId), lacks, Date.now())),
    ];
  }

  override render(): TemplateResult | typeof nothing {
    const { session } = this;
    if (session === undefined) return nothing;
    return html`<section aria-label=${strings.title}>
      <div class="head">
        <h4>${strings.title}</h4>
        <button type="button" class="button" @click=${() => this.#askAgain()}>${strings.again}</button>
      </div>
      <ol>
        ${this.#steps(session).map(
          ({ key, state, title, detail, action }) =>
            html`<li class=${state} data-step=${key}>
              <span class="mark"
                >${state === 'ok' ? icons.check : state === 'failed' ? icons.close : state === 'warning' ? icons.warning : nothing}</span
              >
              <p class="title">${title}<span class="sr-only">: ${stateStrings[state]}</span></p>
              <p class="detail">${detail}</p>
              ${action === undefined || state === 'ok' ? nothing : html`<p class="action">${action}</p>`}
            </li>`,
        )}
      </ol>
    </section>`;
  }
}

/** The best result that any of them gives. */
async function serversRelay(urls: readonly string[], asking: AbortSignal): Promise<RelayProbe> {
  const signal = AbortSignal.any([asking, AbortSignal.timeout(timeoutMs())]);
  const openSocket = (url: string, first: string): WebSocket => sendingFirst(new WebSocket(url), first);
  const found = await Promise.all(urls.map(url => probeRelay({ url, openSocket, signal })));
  return (['on', 'off'] as const).find(one => found.includes(one)) ?? 'unreachable';
}

declare global {
  interface HTMLElementTagNameMap {
    'ws-doctor': WsDoctor;
  }
}
