/** A modal question with two answers, and perhaps some fields to fill in. */
import { LitElement, css, html, type TemplateResult } from 'lit';
import { customElement, property, state } from 'lit/decorators.js';
import { showModal } from './back.ts';
import { base } from './base.styles.ts';
import { dialogStyles } from './dialog.styles.ts';
import { formStyles } from './form.styles.ts';

export interface Question {
  readonly title: string;
  readonly text: string;
  /** The labels of the two buttons. */
  readonly no: string;
  readonly yes: string;
}

/** Returns what is wrong with the fields. The dialog then stays open. */
type Check = (form: FormData) => string | undefined;
/** Returns sentences about what saving would do. They are shown as the person types. */
type Preview = (form: FormData) => readonly string[];

@customElement('ws-question')
class WsQuestion extends LitElement {
  static override styles = [
    base,
    dialogStyles,
    formStyles,
    css`
      .fields > .whole {
        flex-basis: 100%;
        margin: 0;
      }
      .fields > .half {
        flex-basis: 40%;
      }
      .fields > label.tick {
        flex-direction: row;
        gap: 10px;
      }
      .fields .tick input {
        min-height: 0;
      }
      .fields [role='radiogroup'] label {
        display: flex;
        align-items: center;
        gap: 10px;
        min-height: 44px;
        padding-block: 4px;
        color: var(--ink);
      }
      .fields [role='radiogroup'] input {
        flex: none;
        width: 18px;
        height: 18px;
        min-height: 0;
        margin: 0;
        accent-color: var(--thread);
      }
      ::file-selector-button {
        height: 100%;
        min-height: 36px;
        border: 0;
        background: none;
        color: var(--thread);
        font: inherit;
      }
      [role='status'] p {
        margin-top: 12px;
        font-size: 14px;
      }
      [role='alert'] {
        margin-top: 12px;
        color: var(--broken);
      }
      dialog {
        overflow-wrap: anywhere;
      }
    `,
  ];

  @property({ attribute: false }) question: Question | undefined;
  @property({ attribute: false }) fields: TemplateResult | undefined;
  check: Check | undefined;
  preview: Preview | undefined;
  @state() private previewed: readonly string[] = [];
  @state() private problem: string | undefined;
  answered: (form: FormData | undefined) => void = () => undefined;

  protected override firstUpdated(): void {
    showModal(this.renderRoot.querySelector('dialog'));
  }

  override render(): TemplateResult {
    const { title, text, no, yes } = this.question ?? {};
    return html`<dialog
      aria-labelledby="title"
      aria-describedby="text"
      @close=${({ currentTarget }: Event) => {
        const dialog = currentTarget as HTMLDialogElement;
        const form = dialog.querySelector('form') ?? undefined;
        this.answered(dialog.returnValue === 'yes' ? new FormData(form) : undefined);
      }}
    >
      <h2 id="title">${title}</h2>
      <p id="text">${text}</p>
      <form
        method="dialog"
        @input=${({ currentTarget }: Event) => {
          this.previewed = this.preview?.(new FormData(currentTarget as HTMLFormElement)) ?? [];
        }}
        @submit=${(event: SubmitEvent) => {
          this.problem = this.check?.(new FormData(event.currentTarget as HTMLFormElement));
          if (this.problem !== undefined) event.preventDefault();
        }}
      >
        ${this.fields && html`<div class="fields">${this.fields}</div>`}
        ${this.preview && html`<div role="status">${this.previewed.map(line => html`<p>${line}</p>`)}</div>`}
        ${this.problem && html`<p role="alert">${this.problem}</p>`}
        <div class="choices">
          <button
            type="button"
            class="button"
            @click=${() => this.renderRoot.querySelector('dialog')?.close()}
          >
            ${no}
          </button>
          <button class="button primary" value="yes">${yes}</button>
        </div>
      </form>
    </dialog>`;
  }
}

/**
 * Resolves to whether the person agreed; without a question, to true. The dialog is a child of the
 * body, so it outlives the screen that asked.
 */
export async function ask(question: Question | undefined): Promise<boolean> {
  return question === undefined || (await askFor(question)) !== undefined;
}

/** `fields`: labels around named controls. Resolves to their values, or undefined if the person declined. */
export function askFor(
  question: Question,
  fields?: TemplateResult,
  check?: Check,
  preview?: Preview,
): Promise<FormData | undefined> {
  const element = new WsQuestion();
  element.question = question;
  element.fields = fields;
  element.check = check;
  element.preview = preview;
  document.body.append(element);
  return new Promise(resolve => {
    element.answered = form => {
      element.remove();
      resolve(form);
    };
  });
}

declare global {
  interface HTMLElementTagNameMap {
    'ws-question': WsQuestion;
  }
}
