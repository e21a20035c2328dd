/** A booking sheet as a person uses it, and the group behind it as a test looks at it. */
import { expect, type Browser, type Page } from '@playwright/test';
import type { ReplicaId } from '../../src/base/ids.ts';
import type { RaftGroupView } from '../../src/replica/raft-group/view.ts';
import { soonStable } from './group-tuning.ts';
import { Writer } from '../support/writer.ts';
import { crashPage } from '../../src/playwright/page-faults.ts';

const rail = (page: Page) => page.getByRole('navigation', { name: 'Documents' });

export const five = ['Ana', 'Bo', 'Cleo', 'Dev', 'Eli'];
export const errorsOf = (all: readonly Booker[]): readonly string[] =>
  all.flatMap(({ writer }) => writer.errors);

export class Booker {
  readonly writer: Writer;
  readonly name: string;
  constructor(writer: Writer, name: string) {
    this.writer = writer;
    this.name = name;
  }
  #page: Page | undefined;
  get page(): Page {
    return this.#page ?? this.writer.page;
  }
  /** Its tab dies without a word, and the same browser opens another there. */
  async crash(): Promise<{ comeBack(): Promise<void> }> {
    const before = this.page;
    const url = before.url();
    await crashPage(before);
    return {
      comeBack: async () => {
        await before.close();
        this.#page = await before.context().newPage();
        await this.#page.goto(url);
      },
    };
  }
  /** What it says who decides. */
  get deciding() {
    return this.page.locator('ws-bookings .deciding');
  }
  slot(title: string) {
    return this.page.locator('ws-bookings .bookable').filter({ hasText: title });
  }
  wish(title: string) {
    return this.slot(title).locator('.wish .words');
  }
  async makeSheet(name: string): Promise<void> {
    await rail(this.page).getByRole('button', { name: 'New document' }).click();
    await this.page.getByRole('menuitem', { name: 'Bookings' }).click();
    await this.page.getByRole('textbox', { name: 'Name of the booking sheet' }).fill(name);
    await this.page.keyboard.press('Enter');
  }
  async go(name: string): Promise<void> {
    await rail(this.page).getByRole('link', { name }).click();
  }
  async offer(title: string): Promise<void> {
    const field = this.page.getByRole('textbox', { name: 'Add what can be booked' });
    await field.fill(title);
    await field.press('Enter');
  }
  async allowOfflineSignUp(): Promise<void> {
    await this.page.locator('ws-bookings .tools ws-menu').getByRole('button').click();
    await this.page.getByRole('menuitem', { name: 'Offline sign-up…' }).click();
    const box = this.page.getByRole('checkbox', { name: 'Allow offline sign-up' });
    await expect(box).not.toBeChecked();
    await box.check();
    await this.page.getByRole('button', { name: 'Save', exact: true }).click();
  }
  async book(title: string): Promise<void> {
    await this.page.getByRole('button', { name: `Book ${title}` }).click();
  }
  /** Answers the warning before a second place in one slot, or at one time. */
  async bookAnyway(): Promise<void> {
    await this.page.getByRole('button', { name: 'Book anyway' }).click();
  }
  async hold(title: string): Promise<void> {
    await this.page.getByRole('button', { name: `${title}: more` }).click();
    await this.page.getByRole('menuitem', { name: 'Hold it for now' }).click();
  }
  group(): Promise<RaftGroupView | undefined> {
    return this.page.evaluate(() => {
      const view = globalThis.peerloom?.session.group.view();
      // Maps do not cross over.
      return view && { ...view, statuses: new Map() };
    });
  }
  /** A majority of so many voters is there, and knows. */
  async decides(voters: number): Promise<void> {
    await expect
      .poll(async () => {
        const view = await this.group();
        return view && [view.decides, view.voters.length, view.isChanging].join();
      })
      .toBe([true, voters, false].join());
  }
  async leads(): Promise<boolean> {
    return (await this.group())?.role === 'leader';
  }
  async votes(): Promise<boolean> {
    return (await this.group())?.voters.some(({ isSelf }) => isSelf) === true;
  }
}

/**
 * `names` in a space of one device each, all of them deciding as far as there may be so many, on
 * one booking sheet.
 */
export async function bookers(
  browser: Browser,
  url: string,
  names: readonly string[],
  { voters, sheet = 'Hall', slots = [] }: { voters: number; sheet?: string; slots?: readonly string[] },
): Promise<Booker[]> {
  const [first = 'Ana', ...rest] = names;
  const small = { viewport: { width: 1000, height: 600 } };
  const ana = new Booker(
    await Writer.open(await soonStable(await browser.newContext(small)), url, first),
    first,
  );
  const link = await ana.writer.shareLink();
  const others = await Promise.all(
    rest.map(
      async name =>
        new Booker(await Writer.open(await soonStable(await browser.newContext(small)), link, name), name),
    ),
  );
  const all = [ana, ...others];
  await Promise.all(all.map(one => one.writer.connectedTo(names.length - 1)));
  await ana.makeSheet(sheet);
  for (const slot of slots) await ana.offer(slot);
  await Promise.all(others.map(one => one.go(sheet)));
  await Promise.all(all.map(one => one.decides(voters)));
  return all;
}

/** The leader, as soon as there is one. */
export async function leaderOf(all: readonly Booker[]): Promise<Booker> {
  let leader: Booker | undefined;
  await expect
    .poll(async () => {
      const leading = await Promise.all(all.map(one => one.leads()));
      leader = all[leading.indexOf(true)];
      return leader !== undefined;
    })
    .toBe(true);
  return leader as unknown as Booker;
}

/**
 * Of five, three of which vote: the leader and one that does not vote; and the others, two voters.
 */
export async function sidesOf(
  all: readonly Booker[],
): Promise<readonly [fewer: [Booker, Booker], most: [Booker, Booker, Booker]]> {
  const leader = await leaderOf(all);
  const rest = all.filter(one => one !== leader);
  const votes = await Promise.all(rest.map(one => one.votes()));
  const [one, two] = rest.filter((_, at) => votes[at]) as [Booker, Booker];
  const [three, four] = rest.filter((_, at) => !votes[at]) as [Booker, Booker];
  return [
    [leader, three],
    [one, two, four],
  ];
}

/** Between the two sides nothing passes, or everything again. */
export async function split(
  here: readonly Booker[],
  there: readonly Booker[],
  apart: boolean,
): Promise<void> {
  // All at once: while a side is still reached through somebody, the others replace its voter.
  const ids = (await Promise.all(there.map(({ writer }) => writer.replicaId()))) as ReplicaId[];
  await Promise.all(
    here.map(({ page }) =>
      page.evaluate(([ids, on]) => ids.forEach(id => globalThis.peerloom?.session.setLink(id, on)), [
        ids,
        !apart,
      ] as const),
    ),
  );
}
