/** What is wrong with the network between the devices, which are named by their names. Plain data. */
import type { LinkConditions } from '../../space/runtime/peer-conditions.ts';

export const linkFaults = ['cut', 'slow', 'lossy'] as const;
export type LinkFault = (typeof linkFaults)[number];

/** Usually long enough for phi to pass its threshold, and short enough for a refutation to arrive in time. */
export const slowDelayMs = 3000;
export const lossyShare = 0.3;

export class NetworkFaults {
  /** A device that is not listed is on side 0. */
  readonly #sides = new Map<string, number>();
  readonly #links = new Map<string, LinkFault>();

  sideOf(device: string): number {
    return this.#sides.get(device) ?? 0;
  }
  /** Replaces the partition. */
  partition(sides: readonly (readonly string[])[]): void {
    this.#sides.clear();
    sides.forEach((devices, side) => devices.forEach(device => this.#sides.set(device, side)));
  }
  /** Without empty sides, and in the order of `devices`. */
  sidesOf(devices: readonly string[]): string[][] {
    const sides = new Set(devices.map(device => this.sideOf(device)));
    return Array.from(sides, side => devices.filter(device => this.sideOf(device) === side));
  }
  moveTo(device: string, side: number): void {
    this.#sides.set(device, side);
  }

  linkFault(from: string, to: string): LinkFault | undefined {
    return this.#links.get(`${from}>${to}`);
  }
  setLinkFault(from: string, to: string, fault: LinkFault | undefined): void {
    if (fault === undefined) this.#links.delete(`${from}>${to}`);
    else this.#links.set(`${from}>${to}`, fault);
  }
  get hasLossyLinks(): boolean {
    return [...this.#links.values()].some(fault => fault !== 'slow');
  }
  get hasLinkFaults(): boolean {
    return this.#links.size > 0;
  }

  heal(): void {
    this.#sides.clear();
    this.#links.clear();
  }

  /**
   * What `device` applies to its link with `peer`. The sender delays and loses. Both ends cut, so nothing
   * crosses while one of them is starting and has no settings yet.
   */
  conditionsOf(device: string, peer: string): LinkConditions {
    const isApart = this.sideOf(device) !== this.sideOf(peer);
    const fault = this.linkFault(device, peer);
    return {
      in: { cut: isApart || this.linkFault(peer, device) === 'cut', delayMs: 0, loss: 0 },
      out: {
        cut: isApart || fault === 'cut',
        delayMs: fault === 'slow' ? slowDelayMs : 0,
        loss: fault === 'lossy' ? lossyShare : 0,
      },
    };
  }
}
