/** A modal question with two answers. */
import { LitElement, css, html, type TemplateResult } from 'lit';
import { customElement, property } from 'lit/decorators.js';
import { showModal } from './back.ts';
import { base } from './base.styles.ts';
import { dialogStyles } from './dialog.styles.ts';

export interface Question {
  readonly title: string;
  readonly text: string;
  /** The labels of the two buttons. */
  readonly no: string;
  readonly yes: string;
}

@customElement('ws-question')
class WsQuestion extends LitElement {
  static override styles = [
    base,
    dialogStyles,
    css`
      dialog {
        overflow-wrap: anywhere;
      }
    `,
  ];

  @property({ attribute: false }) question: Question | undefined;
  answered: (isYes: boolean) => void = () => undefined;

  protected override firstUpdated(): void {
    showModal(this.renderRoot.querySelector('dialog'));
  }

  override render(): TemplateResult {
    const { title, text, no, yes } = this.question ?? {};
    return html`<dialog
      aria-labelledby="title"
      aria-describedby="text"
      @close=${({ currentTarget }: Event) =>
        this.answered((currentTarget as HTMLDialogElement).returnValue === 'yes')}
    >
      <h2 id="title">${title}</h2>
      <p id="text">${text}</p>
      <form method="dialog" class="choices">
        <button class="button" value="no">${no}</button>
        <button class="button primary" value="yes">${yes}</button>
      </form>
    </dialog>`;
  }
}

/**
 * Resolves to whether the person agreed; without a question, to true. The dialog is a child of the
 * body, so it outlives the screen that asked.
 */
export function ask(question: Question | undefined): Promise<boolean> {
  if (question === undefined) return Promise.resolve(true);
  const element = new WsQuestion();
  element.question = question;
  document.body.append(element);
  return new Promise(resolve => {
    element.answered = isYes => {
      element.remove();
      resolve(isYes);
    };
  });
}

declare global {
  interface HTMLElementTagNameMap {
    'ws-question': WsQuestion;
  }
}
