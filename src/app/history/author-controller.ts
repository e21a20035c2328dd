/**
 * Notices when the pointer rests on the page, and asks the history who wrote the text under it. People
 * recognise their own text.
 */
import {
  html,
  nothing,
  type ReactiveController,
  type ReactiveControllerHost,
  type TemplateResult,
} from 'lit';
import { load } from '../chunks.ts';
import type { WsPage } from '../page/ws-page.ts';
import type { PastMoment } from '../session/document-session.ts';

/** People who follow the text with the pointer as they read are not asking. */
const restMs = 1000;

interface Pointed {
  readonly moment: PastMoment;
  readonly x: number;
  readonly y: number;
}

export class AuthorController implements ReactiveController {
  readonly #host: ReactiveControllerHost;
  #pointed: Pointed | undefined;
  #timer: number | undefined;

  constructor(host: ReactiveControllerHost) {
    this.#host = host;
    host.addController(this);
  }

  hostDisconnected(): void {
    this.leave();
  }

  /** Over a page. A finger or a pen is there to write. */
  readonly move = ({ currentTarget, pointerType, buttons, clientX: x, clientY: y }: PointerEvent): void => {
    this.leave();
    if (pointerType !== 'mouse' || buttons !== 0) return;
    this.#timer = window.setTimeout(() => void this.#ask(x, y, currentTarget as WsPage), restMs);
  };

  /** Also called when the person writes. */
  readonly leave = (): void => {
    window.clearTimeout(this.#timer);
    this.#timer = undefined;
    if (this.#pointed === undefined) return;
    this.#pointed = undefined;
    this.#host.requestUpdate();
  };

  async #ask(x: number, y: number, shown: WsPage): Promise<void> {
    const timer = this.#timer;
    const loaded = await load.author().then(
      () => true,
      () => false,
    );
    // The pointer has moved on meanwhile, or left.
    if (!loaded || timer !== this.#timer) return;
    const index = shown.indexAt(x, y);
    const moment =
      index === undefined ? undefined : await shown.page?.history.authorAt(index).catch(() => undefined);
    if (moment === undefined || moment.self || timer !== this.#timer) return;
    this.#pointed = { moment, x, y };
    this.#host.requestUpdate();
  }

  render(): TemplateResult | typeof nothing {
    if (this.#pointed === undefined) return nothing;
    const { moment, x, y } = this.#pointed;
    return html`<ws-author .moment=${moment} .x=${x} .y=${y}></ws-author>`;
  }
}
