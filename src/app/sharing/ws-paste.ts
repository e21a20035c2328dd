/**
 * Joining without a server: one side gives an offer, the other an answer, and people carry the
 * texts in any way they like. This component has both sides, since both have the space open: the
 * newcomer has its link already.
 */
import { LitElement, html, nothing, type TemplateResult } from 'lit';
import { customElement, property, state } from 'lit/decorators.js';
import { fromHex } from '../../base/bytes.ts';
import type { SpaceId } from '../../base/ids.ts';
import { wordsOf } from '../network/fingerprint.ts';
import { icons } from '../../ui/all-icons.ts';
import type { PastedTexts } from '../session/network-session.ts';
import { base } from '../../ui/base.styles.ts';
import { refusalStrings, strings as all } from './strings.ts';
import { styles } from './ws-paste.styles.ts';
import '../../ui/ws-qr.ts';

const strings = all.paste;

type Step = 'idle' | 'working' | { readonly text: string } | { readonly failed: string };

@customElement('ws-paste')
export class WsPaste extends LitElement {
  static override styles = [base, styles];

  @property({ attribute: false }) texts: PastedTexts | undefined;
  /**
   * Given where a space is shared: two people can then compare four words that follow from its
   * secret. If one of them was given another link, by mistake or by an attacker in between, the
   * words differ.
   */
  @property() spaceId: SpaceId | '' = '';
  @state() private offer: Step = 'idle';
  @state() private answer: Step = 'idle';
  @state() private message = '';

  async #makeOffer(): Promise<void> {
    this.offer = 'working';
    const text = await this.texts?.offer().catch(() => undefined);
    this.offer = text === undefined ? { failed: strings.failed } : { text };
  }

  async #connect(form: HTMLFormElement): Promise<void> {
    const done = await this.texts?.accept(field(form, 'answer'));
    if (done === undefined) return;
    this.message = done.ok ? strings.connecting : refusalStrings[done.reason];
    if (done.ok) this.offer = 'idle';
  }

  async #makeAnswer(form: HTMLFormElement): Promise<void> {
    this.answer = 'working';
    const made = await this.texts?.answer(field(form, 'offer')).catch(() => undefined);
    if (made?.ok === true) this.answer = { text: made.text };
    else
      this.answer = {
        failed: made === undefined ? strings.failed : refusalStrings[made.reason],
      };
  }

  async #copy(text: string): Promise<void> {
    try {
      await navigator.clipboard.writeText(text);
      this.message = strings.copied;
    } catch {
      this.message = strings.copyRefused;
    }
  }

  override render(): TemplateResult {
    return html`<details>
      ${
        this.spaceId === ''
          ? html`<summary>${strings.title}</summary>`
          : html`<summary>${all.trouble}</summary>
              <p>
                ${all.compare} <strong translate="no">${wordsOf(fromHex(this.spaceId)).join(' ')}</strong>
              </p>
              <h3 class="server">${strings.title}</h3>`
      }
      <p>${strings.about}</p>
      <section aria-labelledby="give">
        <h3 id="give">${strings.invite}</h3>
        ${
          typeof this.offer === 'object' && 'text' in this.offer
            ? html`${this.#made(strings.toSend, this.offer.text)}${this.#form(
                'answer',
                strings.replied,
                strings.connect,
                form => this.#connect(form),
              )}`
            : html`<button
                  type="button"
                  class="button"
                  ?disabled=${this.offer === 'working'}
                  @click=${() => void this.#makeOffer()}
                >
                  ${strings.create}</button
                >${this.#failure(this.offer)}`
        }
      </section>
      <section aria-labelledby="take">
        <h3 id="take">${strings.join}</h3>
        ${
          typeof this.answer === 'object' && 'text' in this.answer
            ? this.#made(strings.toReply, this.answer.text)
            : html`${this.#form('offer', strings.sent, strings.reply, form =>
                this.#makeAnswer(form),
              )}${this.#failure(this.answer)}`
        }
      </section>
      <p role="status">${this.message}</p>
    </details>`;
  }

  #made(label: string, text: string): TemplateResult {
    return html`<div class="made">
      <textarea readonly rows="4" aria-label=${label} spellcheck="false" .value=${text}></textarea>
      <button type="button" class="button" @click=${() => void this.#copy(text)}>
        ${icons.copy}${all.copy}
      </button>
      <ws-qr .text=${text} label=${strings.asQr(label)}></ws-qr>
    </div>`;
  }

  #form(
    name: string,
    label: string,
    does: string,
    submitted: (form: HTMLFormElement) => Promise<void>,
  ): TemplateResult {
    const submit = (event: SubmitEvent): void => {
      event.preventDefault();
      if (event.target instanceof HTMLFormElement) void submitted(event.target);
    };
    return html`<form @submit=${submit}>
      <textarea
        required
        name=${name}
        rows="4"
        aria-label=${label}
        placeholder=${label}
        spellcheck="false"
      ></textarea>
      <button class="button">${does}</button>
    </form>`;
  }

  #failure(step: Step): TemplateResult | typeof nothing {
    return typeof step === 'object' && 'failed' in step ? html`<p role="alert">${step.failed}</p>` : nothing;
  }
}

function field(form: HTMLFormElement, name: string): string {
  const value = new FormData(form).get(name);
  return typeof value === 'string' ? value : '';
}

declare global {
  interface HTMLElementTagNameMap {
    'ws-paste': WsPaste;
  }
}
