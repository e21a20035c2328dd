/** Admins and recovery codes in the club, and what they must achieve. */
import { equalBytes } from '../../base/bytes.ts';
import { invitationOf } from '../../space/link.ts';
import { codeBytes, recoveryCodeOf, type RecoveryCode } from '../../space/recovery/code.ts';
import { nobleCrypto } from '../../base/crypto.ts';
import { readingSecretOf } from '../../base/space-keys.ts';
import { must } from '../checker.ts';
import { ciphers, VirtualDevice } from './device.ts';
import { Member, wordsOf } from './member.ts';
import { claim, linkBy } from './newcomers.ts';
import type { VirtualWorld } from './world.ts';
import { MailboxService } from '../../space/services/mailbox.ts';

const isAdmin = async ({ runtime }: Member): Promise<boolean> => (await runtime.locks.load()).admins.isOwn;

export class Rights {
  readonly #world: VirtualWorld;
  readonly #count: (name: string) => void;
  readonly #codes = new Map<Member, RecoveryCode>();

  constructor(world: VirtualWorld, count: (name: string) => void) {
    this.#world = world;
    this.#count = count;
  }

  /** Replaces the member's code, if it has one. */
  async printCode(member: Member): Promise<RecoveryCode> {
    const [old, code] = [
      this.#codes.get(member),
      recoveryCodeOf(ciphers, this.#world.system.randomBytes(codeBytes)),
    ];
    await member.visit();
    await (await member.runtime.locks.load()).codes.register(code.key, old && [old.key]);
    this.#codes.set(member, code);
    return code;
  }

  /** The member's code, if it is shown that the code brings the documents back from the mailbox. */
  async #workingCode(member: Member): Promise<RecoveryCode | undefined> {
    const code = this.#codes.get(member) ?? (await this.printCode(member));
    await member.mailbox.sync();
    await member.mailbox.sync();
    const isOnServer = member.runtime.locks.loaded?.pointerHosts.reachOf(code.key) === 'server';
    const { isCurrent, isIncomplete } = member.mailbox.status;
    return isOnServer && isCurrent && !isIncomplete ? code : undefined;
  }

  /** A code that worked before `change` still brings those words back if the device is lost just after it (MAIL20). */
  async codeOutlasts(member: Member, change: () => Promise<void>): Promise<void> {
    const code = await this.#workingCode(member);
    const words = wordsOf(member);
    await change();
    if (code === undefined || !member.mailbox.status.isOn) return;
    await member.crash();
    this.#count('slowRecoveryChecks');
    const probe = Object.assign(
      new VirtualDevice(this.#world, 'Probe', await linkBy(this.#world, code, member)),
      { isProbe: true },
    );
    const mailbox = new MailboxService(await probe.open(), { isUnattended: true });
    if ((await mailbox.sync()).failure === 'locked') await mailbox.salvage();
    await probe.runtime.stop();
    const lost = words.filter(word => !wordsOf(probe).includes(word));
    must(
      lost.length === 0,
      'a code outlasts a new link',
      () => `that of ${member.name} does not find ${lost.join()}`,
    );
  }

  /** Returns the recovered device, if the member's code is said to work. */
  async recover(member: Member): Promise<Member | undefined> {
    const code = await this.#workingCode(member);
    if (code === undefined || !member.promises.canClose) return undefined;
    const wasAdmin = await isAdmin(member);
    await member.crash();
    this.#count('recoveryChecks');
    const link = await linkBy(this.#world, code, member);
    const device = new Member(this.#world, `${member.name}″`, link);
    await device.visit();
    const isBack =
      link !== undefined &&
      (await claim(this.#world, device, code)) &&
      (!wasAdmin || (await isAdmin(device)));
    must(isBack, 'a code brings back the space and the rights', () => `not those of ${member.name}`);
    this.#codes.set(device, code);
    await this.#world.sleep(1000);
    return device;
  }

  async makeAdmin(founder: Member, other: Member): Promise<boolean> {
    for (const one of [founder, other]) {
      await one.visit();
      one.runtime.setOnline(true);
    }
    await this.#world.sleep(3000);
    await founder.runtime.locks.addAdmin(other.runtime.replica.deviceId);
    await this.#world.sleep(1000);
    return isAdmin(other);
  }

  /** `founder` makes `other` an admin. Each removes one of `gone` while offline, and then they connect. */
  async rotateApart(founder: Member, other: Member, gone: readonly (Member | undefined)[]): Promise<boolean> {
    const both = [founder, other];
    if (!(await this.makeAdmin(founder, other))) return false;
    for (const { runtime } of both) runtime.setOnline(false);
    for (const [at, { runtime, name }] of both.entries()) {
      const listed = (await runtime.locks.candidates()).map(({ deviceId }) => deviceId);
      await runtime.locks.lock({
        name,
        stay: listed.filter(id => id !== gone[at]?.runtime.replica.deviceId),
      });
    }
    await this.#world.sleep(2000);
    for (const { runtime } of both) runtime.setOnline(true);
    await this.#world.sleep(10_000);
    this.#count('rivalChecks');
    must(
      founder.mailboxName === other.mailboxName,
      'two admins end under one key',
      () => `${founder.name} and ${other.name}`,
    );
    for (const one of gone)
      must(
        one === undefined || !founder.mayWrite(one),
        'a removed device stays out',
        () => `${String(one?.name)} is back`,
      );
    return true;
  }

  async endedCodes(founder: Member): Promise<void> {
    const current = founder.runtime.locks.link('read');
    for (const [member, code] of this.#codes) {
      if (
        current === undefined ||
        [...this.#codes].some(([one, its]) => its === code && founder.mayWrite(one))
      )
        continue;
      const link = await linkBy(this.#world, code, founder);
      const opens =
        link !== undefined &&
        equalBytes(readingSecretOf(nobleCrypto, invitationOf(link).secret), invitationOf(current).secret);
      must(!opens, 'a removed person’s code has ended', () => `that of ${member.name} has the current key`);
    }
  }
}
