/** The links that open each person's answer on another device. */
import { html, nothing, type TemplateResult } from 'lit';
import type { GuestClient } from '../client.ts';
import type { GuestPerson } from '../person.ts';
import { nameOf } from './people.ts';
import { words } from './words.ts';

export class PersonalLinks {
  readonly #client: GuestClient;
  readonly #render: () => void;
  #last: { readonly person: GuestPerson; readonly isCopied: boolean } | undefined;

  constructor(client: GuestClient, render: () => void) {
    this.#client = client;
    this.#render = render;
  }

  button(person: GuestPerson): TemplateResult {
    const label = this.#isCopied(person) ? words().copied : words().copyPersonal;
    return html`<button
      type="button"
      aria-label="${label}: ${nameOf(this.#client, person)}"
      @click=${() => this.#copy(person)}
    >
      ${label}
    </button>`;
  }

  /** Shows the link once `button` was pressed, since the browser may have refused to copy it. */
  copied(person: GuestPerson): TemplateResult | typeof nothing {
    if (this.#last?.person !== person) return nothing;
    return html`${this.#field(person)}
      <p class="quiet">${words().personalHelp}</p>`;
  }

  section(person: GuestPerson): TemplateResult {
    return html`<section>
      <label for="personal">${words().personal}</label>
      <p class="quiet">${words().personalHelp}</p>
      <div class="row">
        ${this.#field(person)}
        <button type="button" @click=${() => this.#copy(person)}>
          ${this.#isCopied(person) ? words().copied : words().copy}
        </button>
      </div>
    </section>`;
  }

  #field(person: GuestPerson): TemplateResult {
    return html`<input
      id="personal"
      type="text"
      readonly
      aria-label=${words().personal}
      .value=${this.#hrefOf(person)}
    />`;
  }
  #hrefOf(person: GuestPerson): string {
    return new URL(`#${this.#client.fragmentOf(person)}`, location.href).href;
  }
  #isCopied(person: GuestPerson): boolean {
    return this.#last?.person === person && this.#last.isCopied;
  }
  async #copy(person: GuestPerson): Promise<void> {
    const isCopied = await navigator.clipboard.writeText(this.#hrefOf(person)).then(
      () => true,
      () => false,
    );
    this.#last = { person, isCopied };
    this.#render();
    if (!isCopied) document.querySelector<HTMLInputElement>('#personal')?.select();
  }
}
