/**
 * The page's colours for a canvas, which knows no custom properties: the browser computes them once
 * for each scheme.
 */
const names = [
  ...['paper', 'sheet', 'shade', 'line', 'line-soft', 'ink', 'ink-2', 'ink-3'],
  ...['thread', 'thread-soft', 'safe', 'waiting', 'broken', 'on-peer'],
] as const;

export interface Colours {
  /** The colour of a token, by its name without the leading dashes. */
  readonly of: (name: string) => string;
  /** The colours of the devices. */
  readonly peers: readonly string[];
  readonly ui: string;
  readonly mono: string;
}

export class SchemeColours {
  readonly #host: HTMLElement;
  #scheme = '';
  #colours: Colours | undefined;

  constructor(host: HTMLElement) {
    this.#host = host;
  }

  read(): Colours {
    const style = getComputedStyle(this.#host);
    // All change together with the text colour.
    if (this.#colours !== undefined && this.#scheme === style.color) return this.#colours;
    this.#scheme = style.color;
    const probe = document.createElement('span');
    this.#host.shadowRoot?.append(probe);
    const computed = (name: string): string => {
      probe.style.color = `var(--${name})`;
      return getComputedStyle(probe).color;
    };
    const all = new Map(names.map(name => [name as string, computed(name)]));
    const peers = Array.from({ length: 12 }, (_, index) => computed(`peer-${String(index + 1)}`));
    probe.remove();
    this.#colours = {
      of: name => all.get(name) ?? style.color,
      peers,
      ui: style.getPropertyValue('--ui'),
      mono: style.getPropertyValue('--mono'),
    };
    return this.#colours;
  }
}
