/**
 * Shows a joiner's progress, step by step, while it lasts and for a moment after: see `joining-strings.ts`.
 */
import { LitElement, html, nothing, type TemplateResult } from 'lit';
import { customElement, property } from 'lit/decorators.js';
import { joiningSteps, mailboxSteps, strings, type JoiningStep } from './joining-strings.ts';
import { load } from '../chunks.ts';
import type { ServerChecks } from '../network/server-checks.ts';
import { connectionHref } from '../session/route.ts';
import type { SessionView } from '../session/session-controller.ts';
import type { NetworkSession } from '../session/network-session.ts';
import { base } from '../../ui/base.styles.ts';
import { styles } from './ws-joining.styles.ts';

const readEveryMs = 500;

@customElement('ws-joining')
export class WsJoining extends LitElement {
  static override styles = [base, styles];

  @property({ attribute: false }) view: SessionView | undefined;
  @property({ attribute: false }) network: NetworkSession | undefined;
  readonly #beganMs = performance.now();
  #timer: number | undefined;
  /** The steps of a joiner who is up to date: they stay done when the others leave. */
  #arrived: readonly JoiningStep[] | undefined;
  #checks: ServerChecks | 'asked for' | undefined;

  constructor() {
    super();
    this.addController({
      hostConnected: () => {
        this.#timer = window.setInterval(() => this.requestUpdate(), readEveryMs);
      },
      hostDisconnected: () => window.clearInterval(this.#timer),
    });
  }

  override render(): TemplateResult | typeof nothing {
    const { view, network } = this;
    if (view === undefined || network === undefined) return nothing;
    const steps = this.#steps(view, network);
    if (steps.every(({ state }) => state === 'done')) this.#arrived = steps;
    else if (steps.some(({ key, state }) => key === 'reached' && state === 'done')) this.#arrived = undefined;
    return this.#list(this.#arrived ?? steps);
  }

  #steps(view: SessionView, network: NetworkSession): readonly JoiningStep[] {
    const have = [...network.read().clock.values()].reduce((sum, count) => sum + count, 0);
    const { mailbox, status } = view;
    const isAlone = !status.peers.some(({ state }) => state === 'connected');
    const hasMailbox = mailbox?.isOffered === true && mailbox.failure !== 'blocked';
    if (hasMailbox && isAlone && status.devices.length > 0 && this.#arrived === undefined)
      return mailboxSteps(have, mailbox.isFirstFetchDone);
    return joiningSteps(
      view.status,
      id => view.people.find(({ replicaId }) => replicaId === id)?.profile.name,
      have,
      performance.now() - this.#beganMs,
    ).map(step => (step.key === 'server' && step.state === 'failed' ? this.#withCause(step, view) : step));
  }

  /** If the page can find out why no server accepts it, the step says so. */
  #withCause(step: JoiningStep, { status }: SessionView): JoiningStep {
    if (this.#checks === undefined && status.online) {
      this.#checks = 'asked for';
      load.serverChecks().then(
        ({ ServerChecks }) => (this.#checks = new ServerChecks(() => this.requestUpdate())),
        () => undefined,
      );
    }
    const cause = typeof this.#checks === 'object' ? this.#checks.cause(status) : undefined;
    return cause === undefined
      ? step
      : { ...step, title: cause.title, help: `${cause.detail} ${step.help ?? ''}` };
  }

  #list(steps: readonly JoiningStep[]): TemplateResult {
    return html`<section aria-label=${strings.joining}>
      <ol aria-live="polite">
        ${steps.map(
          ({ state, title, help }) =>
            html`<li class=${state} aria-current=${state === 'now' ? 'step' : 'false'}>
              <span class="dot"></span>
              <p>
                ${title}${state === 'done' ? html`<span class="sr-only">${strings.done}</span>` : nothing}
              </p>
              ${
                help === undefined
                  ? nothing
                  : html`<p class="help">${help} <a href=${connectionHref}>${strings.check}</a></p>`
              }
            </li>`,
        )}
      </ol>
    </section>`;
  }
}

declare global {
  interface HTMLElementTagNameMap {
    'ws-joining': WsJoining;
  }
}
