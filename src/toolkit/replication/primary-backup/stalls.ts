/**
 * Links that fail while both ends still reach the master. Heartbeats alone would keep such a chain
 * as it is, and no write would commit. So the upstream end reports the other until it answers a ping.
 */
import type { MemberId } from '../../../consensus/member.ts';
import type { Host } from './host.ts';
import type { Downstream } from './links.ts';

/** Then the replica gets another try: it may have another upstream by now, or be too old to know pings. */
const reportsMax = 300;

export class Stalls {
  readonly #host: Host;
  readonly #reportsLeft = new Map<MemberId, number>();

  constructor(host: Host) {
    this.#host = host;
  }
  /** Called with each heartbeat. */
  report(links: readonly Downstream[]): void {
    const { settings, role, view, outbox } = this.#host;
    for (const { member, isStalled } of links) if (isStalled) this.#reportsLeft.set(member, reportsMax);
    if (role.state !== 'serving') this.#reportsLeft.clear();
    for (const [member, left] of this.#reportsLeft) {
      outbox.send(settings.master, { type: 'stalled', view: view.number, member });
      outbox.send(member, { type: 'ping', view: view.number });
      if (left > 1) this.#reportsLeft.set(member, left - 1);
      else this.#reportsLeft.delete(member);
    }
  }
  receive(from: MemberId, type: 'ping' | 'pong'): void {
    if (type === 'pong') this.#reportsLeft.delete(from);
    else this.#host.outbox.send(from, { type: 'pong', view: this.#host.view.number });
  }
}
