/** The sockets that wait for new parts (MAIL25). Each watches one mailbox, so the limits on sockets bound them. */
import {
  decodeAnnouncement,
  decodeWatch,
  encodeAnnouncement,
  watchingText,
  type Announcement,
} from '../../src/services/mailbox/announcements.ts';
import type { MailboxWatchers, Watcher } from '../relay.ts';
import type { Cluster } from '../server.ts';

const subjectOf = (name: string): string => `peerloom.v1.mailbox.${name}`;

export class Watchers implements MailboxWatchers {
  readonly #byName = new Map<string, Set<Watcher>>();
  readonly #names = new Map<Watcher, string>();
  readonly #bus: Cluster['bus'] | undefined;

  /** `bus`: reaches the other processes that share the folder. */
  constructor(bus?: Cluster['bus']) {
    this.#bus = bus;
  }

  receive(watcher: Watcher, text: string): boolean {
    const name = decodeWatch(text);
    if (name === undefined) return false;
    this.leave(watcher);
    const watchers = this.#byName.get(name) ?? new Set();
    if (watchers.size === 0)
      this.#bus?.subscribe(subjectOf(name), forwarded => {
        if (decodeAnnouncement(forwarded) !== undefined) this.#deliver(name, forwarded);
      });
    this.#byName.set(name, watchers.add(watcher));
    this.#names.set(watcher, name);
    watcher.sendText(watchingText);
    return true;
  }

  leave(watcher: Watcher): void {
    const name = this.#names.get(watcher);
    if (name === undefined) return;
    const watchers = this.#byName.get(name);
    this.#names.delete(watcher);
    watchers?.delete(watcher);
    if (watchers?.size !== 0) return;
    this.#byName.delete(name);
    this.#bus?.unsubscribe(subjectOf(name));
  }

  /** On this process. */
  countOf(name: string): number {
    return this.#byName.get(name)?.size ?? 0;
  }

  announce(name: string, announcement: Announcement): void {
    const text = encodeAnnouncement(announcement);
    this.#bus?.publish(subjectOf(name), text);
    this.#deliver(name, text);
  }

  #deliver(name: string, text: string): void {
    for (const watcher of this.#byName.get(name) ?? []) watcher.sendText(text);
  }
}
