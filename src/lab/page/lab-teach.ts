/** For who teaches: a lesson of ninety minutes with its questions and answers, and how to take the Lab along. */
import { LitElement, html, nothing, type TemplateResult } from 'lit';
import { customElement, property } from 'lit/decorators.js';
import { base, brand } from '../../ui/base.styles.ts';
import { mark, wordmark } from '../../ui/icons.ts';
import type { Tale } from '../../experiment/experiment.ts';
import { lessonMinutes, partsOf, type Part } from './lab-teach-plan.ts';
import { styles } from './lab-teach.styles.ts';
import { prose } from './prose.ts';

/** `0:08`, from the beginning of the lesson. */
const clockOf = (minute: number): string =>
  `${String(Math.floor(minute / 60))}:${String(minute % 60).padStart(2, '0')}`;

@customElement('lab-teach')
export class LabTeach extends LitElement {
  static override styles = [base, brand, styles];

  @property({ attribute: false }) tales: readonly Tale[] = [];

  #part({ title, minutes, fromMinute, does, questions, href, tale, instead }: Part): TemplateResult {
    return html`<li>
      <p class="when"><strong>${clockOf(fromMinute)}</strong><span>${minutes} min</span></p>
      <div>
        <h2>${href === undefined ? title : html`<a href=${href}>${title}</a>`}</h2>
        <p>${prose(does)}</p>
        <dl>
          ${questions.map(
            ({ asks, answer }) =>
              html`<dt>${prose(asks)}</dt>
                <dd>${prose(answer)}</dd>`,
          )}
        </dl>
        ${tale === undefined ? nothing : html`<a class="wall" href="#/wall/${tale.id}">On the projector</a>`}
        ${
          instead.length === 0
            ? nothing
            : html`<p class="instead">Or, in the same ${minutes} minutes:</p>
                <ul>
                  ${instead.map(
                    ({ tale: { id, title }, suits }) =>
                      html`<li><a href="#/${id}">${title}</a>. ${prose(suits)}</li>`,
                  )}
                </ul>`
        }
      </div>
    </li>`;
  }

  override render(): TemplateResult {
    return html`<header>
        <a class="brand" href=${import.meta.env.BASE_URL} title="Peerloom">${mark}${wordmark}</a
        ><a class="lab" href="#/">Lab</a>
      </header>
      <main>
        <h1>A lesson in ${lessonMinutes} minutes</h1>
        <p class="lead">
          You need a projector and this page. What people see is no animation: five devices run the code of a
          real app, and whatever you do to them happens. Each experiment asks before it answers. Let people
          raise their hands for an answer before you let the time run. Each of the ${this.tales.length}
          experiments has its place here: as a part, or instead of one.
        </p>
        <ol class="plan">
          ${partsOf(this.tales).map(part => this.#part(part))}
        </ol>
        <h2>To take along</h2>
        <dl class="along">
          <dt>Without a network</dt>
          <dd>
            Open the Lab once on the computer that you will use. From then on it opens there offline too.
          </dd>
          <dt>On a stick</dt>
          <dd>
            <code>npm run lab</code> writes the whole Lab into the folder <code>dist-lab</code>. Any server of
            plain files can serve it, such as <code>python3 -m http.server</code>. Where
            <code>peerloom</code> is installed, it has the Lab at <code>/lab</code>.
          </dd>
          <dt>On slides</dt>
          <dd>
            <em>Copy the link</em> shows a QR code, and saves the map, the Loom and what one device knows as
            SVG, at the moment shown.
          </dd>
          <dt>On their laptops</dt>
          <dd>A link has everything that was done. Who opens it can go on from there.</dd>
        </dl>
      </main>`;
  }
}

declare global {
  interface HTMLElementTagNameMap {
    'lab-teach': LabTeach;
  }
}
