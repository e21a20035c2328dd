/**
 * The page for teachers: a lesson of ninety minutes with its questions and answers, and how to use the Lab
 * offline.
 */
import { LitElement, html, nothing, type TemplateResult } from 'lit';
import { customElement, property } from 'lit/decorators.js';
import { base, brand } from '../../ui/base.styles.ts';
import { mark, wordmark } from '../../ui/icons.ts';
import { modules } from '../handbook.ts';
import type { Question, Story } from '../story.ts';
import './lab-list.ts';
import { lessonMinutes, partsOf, questionsOf, type Part } from './lab-teach-plan.ts';
import { styles } from './lab-teach.styles.ts';
import { prose } from './prose.ts';

/** `0:08`, from the beginning of the lesson. */
const clockOf = (minute: number): string =>
  `${String(Math.floor(minute / 60))}:${String(minute % 60).padStart(2, '0')}`;

@customElement('lab-teach')
export class LabTeach extends LitElement {
  static override styles = [base, brand, styles];

  @property({ attribute: false }) stories: readonly Story[] = [];

  #questions(questions: readonly Question[]): TemplateResult {
    return html`<dl>
      ${questions.map(
        ({ asks, answer }) =>
          html`<dt>${prose(asks)}</dt>
            <dd>${prose(answer)}</dd>`,
      )}
    </dl>`;
  }

  #experiment(story: Story): TemplateResult {
    return html`<section class="experiment">
      <h4><a href="#/${story.id}">${story.title}</a></h4>
      <p><strong>Goal.</strong> ${prose(story.goal)}</p>
      ${this.#questions(questionsOf(story))}
      <a class="wall" href="#/wall/${story.id}">On the projector</a>
    </section>`;
  }

  #part({ title, minutes, fromMinute, does, questions, href, story, instead }: Part): TemplateResult {
    return html`<li>
      <p class="when"><strong>${clockOf(fromMinute)}</strong><span>${minutes} min</span></p>
      <div>
        <h2>${href === undefined ? title : html`<a href=${href}>${title}</a>`}</h2>
        <p>${prose(does)}</p>
        ${this.#questions(questions)}
        ${story === undefined ? nothing : html`<a class="wall" href="#/wall/${story.id}">On the projector</a>`}
        ${
          instead.length === 0
            ? nothing
            : html`<p class="instead">Or, in the same ${minutes} minutes:</p>
                <ul>
                  ${instead.map(
                    ({ story: { id, title }, suits }) =>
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
        ><a class="lab" href="#/">Lab</a> <lab-list .listings=${this.stories}></lab-list
        ><a class="wall" href="#/bugs">Plant a bug</a>
      </header>
      <main>
        <h1>A lesson in ${lessonMinutes} minutes</h1>
        <p class="lead">
          You need a projector and this page. Nothing here is an animation: the devices run real code, and
          whatever you do to them happens. Each experiment asks before it answers, so let the class vote
          first. The arrow keys or a presenter’s remote move through the steps. All ${this.stories.length}
          experiments are listed below the plan, with a learning goal and questions.
        </p>
        <ol class="plan">
          ${partsOf(this.stories).map(part => this.#part(part))}
        </ol>
        <h2>All experiments</h2>
        ${modules.map(
          ({ id, name }, at) =>
            html`<h3>${at + 1}. ${name}</h3>
              ${this.stories.filter(({ module }) => module === id).map(story => this.#experiment(story))}`,
        )}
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
            <em>Copy the link</em> shows a QR code, and saves the map, the timeline and the side panel as SVG,
            at the moment shown.
          </dd>
          <dt>On their laptops</dt>
          <dd>A link has everything that was done. Anyone who opens it can continue from there.</dd>
        </dl>
      </main>`;
  }
}

declare global {
  interface HTMLElementTagNameMap {
    'lab-teach': LabTeach;
  }
}
