/**
 * The screen for a page that came over plain http from another machine. Browsers give such a page no
 * WebCrypto, no Web Locks and no offline storage, so it has nothing to fall back on; but there is something
 * that people can do.
 */
import { LitElement, html, type TemplateResult } from 'lit';
import { customElement, property } from 'lit/decorators.js';
import { mark, wordmark } from '../../ui/icons.ts';
import { base, brand } from '../../ui/base.styles.ts';
import { strings } from './insecure-strings.ts';
import { notice } from '../status/notice.styles.ts';

@customElement('ws-insecure')
export class WsInsecure extends LitElement {
  static override styles = [base, brand, notice];

  /** `host:port`, as the address bar shows it. */
  @property() address = location.host;

  override render(): TemplateResult {
    const { port, hostname } = new URL(`http://${this.address}`);
    const shownPort = port === '' ? '80' : port;
    const local = `http://localhost${port === '' ? '' : `:${port}`}/`;

    return html`<header>${mark}${wordmark}</header>
      <main>
        <h1>${strings.title}</h1>
        <p class="lead">${strings.lead(html`<code translate="no">${this.address}</code>`)}</p>
        <h2>${strings.here}</h2>
        <p>${strings.open(html`<a translate="no" href=${local}>${local}</a>`)}</p>
        <h2>${strings.certificate}</h2>
        <pre translate="no">npm start -- --lan</pre>
        <h2>${strings.proxy}</h2>
        <pre translate="no">
${hostname === '' ? 'example.org' : hostname} {
  reverse_proxy localhost:${shownPort}
}</pre>
      </main>`;
  }
}

declare global {
  interface HTMLElementTagNameMap {
    'ws-insecure': WsInsecure;
  }
}
