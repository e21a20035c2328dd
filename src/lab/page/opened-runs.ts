/**
 * The runs that were opened from the comparison, one after the other, each with an entry in the browser's
 * history. So Back leads to the comparison, and Forward to the run again, with whatever was done in it.
 */
import type { ReactiveController, ReactiveControllerHost } from 'lit';
import type { Stage } from './stage.ts';

interface Entry {
  /** Distinguishes these entries from those of another experiment, or of the page before a reload. */
  readonly series?: number;
  readonly play?: number;
}

export class OpenedRuns implements ReactiveController {
  readonly #show: (stage: Stage, isBack: boolean) => void;
  #stages: readonly Stage[] = [];
  #at = 0;
  /** 0 while no run is current. No entry has that number. */
  #series = 0;

  constructor(host: ReactiveControllerHost, show: (stage: Stage, isBack: boolean) => void) {
    this.#show = show;
    host.addController(this);
  }
  hostConnected(): void {
    addEventListener('popstate', this.#went);
  }
  hostDisconnected(): void {
    removeEventListener('popstate', this.#went);
  }

  /** Begins with the run that the address names: Back leads nowhere from here. */
  begin(stage: Stage): void {
    this.#stages = [stage];
    this.#at = 0;
    this.#series = Math.random();
    const entry: Entry = { series: this.#series, play: 0 };
    history.replaceState(entry, '');
  }
  open(stage: Stage): void {
    this.#stages = [...this.#stages.slice(0, this.#at + 1), stage];
    this.#at++;
    const entry: Entry = { series: this.#series, play: this.#at };
    history.pushState(entry, '');
  }
  /** Another address is loading. Back to one of these entries has to read its address, which cancels that load. */
  end(): void {
    this.#series = 0;
  }
  /** Whether the current entry of the history is one of these, so that its address need not be read. */
  get isCurrent(): boolean {
    return (history.state as Entry | null)?.series === this.#series;
  }
  get leadBack(): boolean {
    return this.#at > 0;
  }

  readonly #went = ({ state }: PopStateEvent): void => {
    const to = (state as Entry | null)?.play ?? 0;
    const stage = this.#stages[to];
    // Another address brings a stage of its own.
    if (!this.isCurrent || stage === undefined) return;
    const isBack = to < this.#at;
    this.#at = to;
    this.#show(stage, isBack);
  };
}
