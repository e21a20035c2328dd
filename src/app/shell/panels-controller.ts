/**
 * Tracks which panels around the document are open: the sidebar (`rail`), the People panel with its tabs, the
 * network view and the Share dialog. On a phone each of them covers the document. So only one is open at a
 * time there, and the focus moves into it and back.
 */
import { load, whenLoaded } from '../chunks.ts';
import type { ListedDocument } from '../documents/documents-controller.ts';
import type { PanelTab } from './ws-panel.ts';
import { keepChoice, storedPreference } from '../../ui/preferences.ts';
import { MediaController, phone, wide } from '../../ui/media-controller.ts';
import { tell } from '../../ui/tell.ts';
import type { WsSpace } from './ws-space.ts';
import { holdTyping } from '../../ui/hold-typing.ts';
import { isInputMethodKey } from '../../ui/input-method.ts';

declare global {
  interface HTMLElementEventMap {
    'rail-pressed': CustomEvent<null>;
    /** Someone chose where to go. */
    'rail-left': CustomEvent<null>;
    'people-pressed': CustomEvent<null>;
    'people-closed': CustomEvent<null>;
    /** People was closed, in whatever way. */
    'people-hidden': CustomEvent<null>;
    /** Another tab is shown in place of the people, or the people are. */
    'tab-changed': CustomEvent<PanelTab>;
    'network-view-pressed': CustomEvent<null>;
    'network-view-closed': CustomEvent<null>;
    'share-pressed': CustomEvent<null>;
  }
}

/** Whether the People panel was left open on a wide screen. Unset until it first opens. */
const peopleKey = 'peerloom-people';
const isWide = (): boolean => matchMedia(wide).matches;

export class PanelsController {
  /** Whether the sidebar is open on a phone; elsewhere it is always there. */
  rail = false;
  people = isWide() && storedPreference(peopleKey) === 'open';
  /** Nobody has opened or closed People, and nobody has come. */
  #isUntouched = storedPreference(peopleKey) === undefined;
  network: 'closed' | 'loading' | 'open' | 'failed' = 'closed';
  readonly #space: WsSpace;
  readonly #phone: MediaController;

  constructor(space: WsSpace) {
    this.#space = space;
    this.#phone = new MediaController(space, phone);
    space.addEventListener('rail-pressed', () => void this.showRail(!this.rail));
    space.addEventListener('rail-left', () => void this.showRail(false));
    space.addEventListener('people-pressed', () => void this.showPeople(!this.people));
    space.addEventListener('people-closed', () => void this.showPeople(false));
    space.addEventListener('network-view-pressed', () => void this.showNetwork(this.network !== 'open'));
    space.addEventListener('network-view-closed', () => void this.showNetwork(false));
    space.addEventListener('share-pressed', () => void this.showShare());
    space.addEventListener('guest-link-pressed', ({ detail }) => void this.showShare(detail));
    space.addEventListener('keydown', event => this.#key(event));
  }

  get isPhone(): boolean {
    return this.#phone.matches;
  }
  /** Whether one of them covers the document. */
  get cover(): boolean {
    return this.isPhone && (this.people || this.rail || this.network === 'open');
  }

  /** Escape closes the panel in which it is pressed. */
  #key(event: KeyboardEvent): void {
    if (event.key !== 'Escape' || event.defaultPrevented || isInputMethodKey(event)) return;
    const { rail, panel, network } = this.#space;
    const path = event.composedPath();
    if (path.includes(rail)) void this.showRail(false);
    else if (path.includes(panel) && this.isPhone && this.people) void this.showPeople(false);
    else if (network !== null && path.includes(network)) void this.showNetwork(false);
  }

  /** Someone is here. The first time, People opens beside the page. Call it before a render. */
  greet(): void {
    if (!this.#isUntouched || !isWide()) return;
    this.people = true;
    this.#storePeopleOpen();
  }
  #storePeopleOpen(): void {
    this.#isUntouched = false;
    if (isWide()) keepChoice(peopleKey, this.people ? 'open' : 'shut');
  }

  /** Only on a phone does a panel take the focus. */
  #loaded<Chunk>(chunk: Promise<Chunk>): Promise<Chunk> {
    return this.isPhone ? holdTyping(chunk) : chunk;
  }

  async showRail(open: boolean): Promise<void> {
    await load.beside();
    if (!this.isPhone || open === this.rail) return;
    if (open) this.#closeOthers();
    this.rail = open;
    await this.#drawn();
    if (open) this.#space.rail.focusCurrent();
    else this.#space.topbar.focusMenu();
  }

  async showPeople(open: boolean): Promise<void> {
    if (open && this.isPhone) this.#closeOthers();
    this.people = open;
    this.#storePeopleOpen();
    if (!open) tell(this.#space, 'people-hidden');
    this.#space.requestUpdate();
    await this.#loaded(load.beside());
    await this.#drawn();
    if (!this.isPhone) return;
    if (open) this.#space.panel.focusFirst();
    else this.#space.topbar.focusPeople();
  }

  async showNetwork(open: boolean): Promise<void> {
    if (open) {
      this.network = 'loading';
      try {
        await this.#loaded(load.network());
      } catch (error) {
        console.error(error);
        this.network = 'failed';
        void whenLoaded('network').then(() => {
          if (this.network === 'failed') void this.showNetwork(true);
        });
        this.#space.requestUpdate();
        return;
      }
      if (this.isPhone) this.#closeOthers();
    }
    this.network = open ? 'open' : 'closed';
    await this.#drawn();
    const { network, topbar } = this.#space;
    await network?.updateComplete;
    if (!open) topbar.focusPill();
    else if (this.isPhone) network?.focusFirst();
  }

  /** `forGuests`: its guest link is chosen. */
  async showShare(forGuests?: ListedDocument): Promise<void> {
    await holdTyping(load.beside());
    const { session, share } = this.#space;
    // Opening Share must not make a link.
    await share.show(
      session?.lockState()?.hasEditLink === false ? '' : (session?.shareLink() ?? ''),
      forGuests,
    );
  }

  #closeOthers(): void {
    this.rail = this.people = false;
    this.network = 'closed';
  }
  readonly #overlay = {
    isOpen: () => this.cover,
    close: () => {
      if (this.rail) void this.showRail(false);
      if (this.people) void this.showPeople(false);
      if (this.network === 'open') void this.showNetwork(false);
    },
  };
  async #drawn(): Promise<void> {
    if (this.cover) (await load.beside()).closeOnBack(this.#overlay);
    this.#space.requestUpdate();
    await this.#space.updateComplete;
  }
}
