/**
 * The pane that shows whether the replicas have converged. A fingerprint, drawn as a woven pattern, is the
 * same on every screen if they have, and a table shows how much of each log every replica has.
 */
import { css, html, nothing, type TemplateResult } from 'lit';
import type { ReplicaId } from '../../../base/ids.ts';
import { initialsOf, nameOf } from '../../../ui/names.ts';
import { hueClass } from '../../../base/hue-class.ts';
import { logsOf } from '../logs.ts';
import { copyText } from '../network-strings.ts';
import '../ws-weave.ts';
import { peersOf, personOf, profileOf, type Pane, type Watched } from './pane.ts';
import { strings } from '../view-strings.ts';

function draw({ view, sample: { reading, status } }: Watched): TemplateResult {
  const { logs, more } = logsOf(reading);
  const row = (who: string, clock: ReadonlyMap<ReplicaId, number>, summary: string): TemplateResult =>
    html`<tr>
      <th scope="row">${who}</th>
      ${logs.map(log => {
        const [here, there] = [reading.clock.get(log) ?? 0, clock.get(log) ?? 0];
        return html`<td class="figure ${there < here ? 'less' : there > here ? 'greater' : ''}">
          ${there}
        </td>`;
      })}
      <td class="copy">${summary}</td>
    </tr>`;
  return html`<ws-weave .fingerprint=${reading.fingerprint}></ws-weave>
    <p class="gloss">${strings.samePatternOn}</p>
    <table class="clocks">
      <caption class="sr-only">
        ${strings.howManyChanges}
      </caption>
      <thead>
        <tr>
          <th scope="col"><span class="sr-only">${strings.copy}</span></th>
          ${logs.map(log => {
            const person = personOf(view, log);
            const label = person === undefined ? log.slice(0, 3) : initialsOf(person.profile.name);
            return html`<th
              scope="col"
              class="figure ${person === undefined ? 'past' : hueClass(person.profile.colour)}"
            >
              <span translate="no">${label}</span>
            </th>`;
          })}
          <td class="copy" title=${strings.logsEqualEverywhere}>
            ${more === 0 ? nothing : strings.equal(more)}
          </td>
        </tr>
      </thead>
      <tbody>
        ${row(strings.you, reading.clock, strings.thisCopy)}
        ${peersOf({ ...view, status }).map(peer =>
          row(
            nameOf(profileOf(view, peer.replicaId).name),
            reading.clocks.get(peer.replicaId) ?? new Map(),
            copyText(peer),
          ),
        )}
      </tbody>
    </table>`;
}

const styles = css`
  .gloss {
    margin: 6px 0 8px;
    color: var(--ink-3);
  }
  .clocks .past {
    font-family: var(--mono);
    font-weight: 400;
  }
  .less {
    color: var(--waiting);
    font-weight: 700;
  }
  .greater {
    color: var(--thread);
    font-weight: 700;
  }
  .copy {
    width: 99%;
    padding: 0 0 0 4px;
    color: var(--ink-3);
  }
`;

export const copies: Pane = {
  column: 2,
  order: 1,
  title: strings.copies,
  note: () => strings.asEachSaid,
  draw,
  styles,
};
