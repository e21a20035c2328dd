import { describe, expect, test } from 'vitest';
import { toBase64Url } from '../../base/bytes.ts';
import { nobleCrypto } from '../../base/crypto.ts';
import type { Keyring } from '../../base/keyring.ts';
import { rootOf } from './access.ts';
import { Club, seedOf, type Device } from './club.model.ts';
import { ReceivedRecords, newsOf } from './received.ts';
import {
  emptyKeyring,
  keyOf,
  newsIn,
  withNews,
  withDeclined,
  withLink,
  withMove,
  withRecords,
} from './keyring.ts';
import { Notes } from './notes.ts';
import { readRecord, type AccessList, type Receipt } from './records.ts';
import {
  acceptancesOf,
  leftBehindOf,
  moveOf,
  successionOf,
  type Holder,
  type Succession,
  type AccessTransition,
} from './succession.ts';

const club = new Club();
const [ana, bo, cy, eli] = ['Ana', 'Bo', 'Cy', 'Eli'].map(name => club.device(name)) as [
  Device,
  Device,
  Device,
  Device,
];
const older = (count: number) => ({ older: Array.from({ length: count }, () => new Uint8Array(32)) });
const first = club.lock(ana, [bo, cy], [], older(1));
const second = club.lock(ana, [bo], [first], older(2));

function holder(device: Device, keyring: Keyring = emptyKeyring, firstSecret = club.firstSecret): Holder {
  const writers = keyring.key && new Set([ana, bo, cy].map(({ key }) => key));
  return { crypto: club.crypto, device: device.key, firstSecret, keyring, writers };
}

function outcome({ follow, offer, leftOut }: Succession) {
  return { follow: follow?.accessLists, offer: offer?.accessLists, leftOut };
}
function went(device: Device, from: Holder, way: AccessTransition | undefined): Keyring {
  const move =
    way &&
    moveOf(
      from,
      way,
      way.accessLists.map(accessList => device.agree(accessList)),
    );
  if (move === undefined) throw new Error('no way');
  return withMove(from.keyring, move, from.firstSecret, 0);
}
const secretUnder = (...accessLists: [AccessList, ...AccessList[]]) =>
  toBase64Url(club.secretUnder(...accessLists));

describe('the founder', () => {
  test('[LOCK14] is followed unasked to the last access list, by all who are on it', () => {
    const next = successionOf(holder(bo), [second, first]);
    expect(outcome(next)).toEqual({ follow: [second] });
    const keyring = went(bo, holder(bo), next.follow);
    expect(keyring).toMatchObject({
      key: { secret: secretUnder(first, second) },
      rooms: [{ secret: toBase64Url(club.firstSecret) }],
    });
    expect(outcome(successionOf(holder(bo, keyring), [first, second]))).toEqual({});
    expect(outcome(successionOf(holder(cy), [first, second]))).toEqual({ leftOut: second });
  });

  test('[LOCK7] is not replaced by an access list that another device signs after theirs', () => {
    const forged = club.lock(eli, [bo], [first]);
    expect(outcome(successionOf(holder(bo, club.keyringUnder(first)), [first, forged]))).toEqual({});
  });

  test('[LOCK1] [LOCK6] may sign two access lists at once: a device on both ends with one key, in either order', () => {
    const beside = club.lock(ana, [bo, cy], [first], older(2));
    for (const received of [
      [first, second, beside],
      [beside, second, first],
    ]) {
      const { key } = went(bo, holder(bo), successionOf(holder(bo), received).follow);
      expect(key?.secret).toBe(secretUnder(first, second, beside));
      expect([secretUnder(first, second), secretUnder(first, beside)]).not.toContain(key?.secret);
      expect(outcome(successionOf(holder(cy), received))).toEqual({ leftOut: second });
    }
  });

  test('[LOCK17] may keep the link from before the first access list, until the next', () => {
    const kept = club.lock(ana, [], [], { keepsLink: true });
    const { key } = went(eli, holder(eli), successionOf(holder(eli), [kept]).follow);
    expect(key).toEqual({ secret: secretUnder(kept), seed: expect.any(String) as string });
    const next = club.lock(ana, [], [kept]);
    expect(outcome(successionOf(holder(eli), [kept, next]))).toEqual({ leftOut: next });
  });
});

describe('any other first access list', () => {
  const byBo = club.lock(bo, [cy], [], older(2));

  test('[LOCK15] needs the user’s acceptance, even the creator’s own in a space whose secret names no founder', () => {
    expect(outcome(successionOf(holder(cy), [byBo]))).toEqual({ offer: [byBo] });
    expect(outcome(successionOf(holder(cy, club.keyringUnder(first)), [first, byBo]))).toEqual({
      offer: [byBo],
    });
    const old = new Uint8Array(32).fill(7);
    expect(outcome(successionOf(holder(cy, emptyKeyring, old), [first]))).toEqual({ offer: [first] });
    expect(outcome(successionOf(holder(ana, emptyKeyring, old), [first]))).toEqual({ follow: [first] });
  });

  test.each([1, 2])(
    '[LOCK15] is adopted by its signer, whom the founder’s chain of access lists %i left out',
    count => {
      const founders = club.lock(ana, [], [], older(count));
      const own = club.lock(eli, [ana, bo], [], older(1));
      const { follow } = successionOf(holder(eli), [founders, own]);
      expect(follow?.accessLists).toEqual([own]);
      const moved = holder(eli, went(eli, holder(eli), follow));
      expect(outcome(successionOf(moved, [founders, own]))).toEqual({});
      expect(outcome(successionOf(holder(ana), [founders, own])).follow).toEqual([founders]);
    },
  );

  test('[LOCK14] gives way to an access list of the founder that lists its signer', () => {
    const own = club.lock(bo, [], [], older(1));
    expect(outcome(successionOf(holder(bo), [first, own]))).toEqual({ follow: [first] });
  });

  test('[LOCK15] is ignored if it was declined, comes from a removed device, or is outdated', () => {
    const under = club.keyringUnder(first);
    expect(outcome(successionOf(holder(cy, withDeclined(under, rootOf(byBo))), [first, byBo]))).toEqual({});
    expect(outcome(successionOf(holder(cy, under), [first, club.lock(eli, [cy], [], older(9))]))).toEqual({});
    expect(outcome(successionOf(holder(cy, club.keyringUnder(byBo)), [first, byBo]))).toEqual({});
  });
});

describe('a proposed access list that leaves a device out', () => {
  const offer = club.lock(bo, [cy], [], older(1));
  const receipt = (signer: Device, accessList: AccessList) =>
    readRecord(
      signer.record({ type: 'receipt', signer: signer.key, under: [accessList.batch.id] }),
    ) as Receipt;
  /** What Ana makes of these records. She knows Bo and Cy, and not Eli. */
  function told(records: readonly (AccessList | Receipt)[], keyring = emptyKeyring) {
    const received = new ReceivedRecords(club, club.spaceId);
    for (const record of newsIn(club.crypto, club.spaceId, keyring)) received.add(record);
    received.receive(
      records.map(({ batch }) => batch.bytes),
      signer => signer !== eli.key,
    );
    return leftBehindOf(holder(ana, keyring), received.accessLists, received.receipts);
  }

  test('[LOCK20] is accepted only by the signed receipt of another known writer', () => {
    const forged = readRecord(
      eli.record({ type: 'receipt', signer: cy.key, under: [offer.batch.id] }),
    ) as Receipt;
    const other = club.lock(cy, [ana], [], older(1));
    const worthless = [receipt(bo, offer), receipt(eli, offer), forged, other, receipt(cy, other)];
    expect(told([offer, ...worthless])).toMatchObject({ lock: { signer: bo.key }, acceptance: undefined });
    expect(told([offer, ...worthless, receipt(cy, offer)])?.acceptance?.signer).toBe(cy.key);
  });

  test('[LOCK20] is remembered through any number of later offers, until the person decides', () => {
    let keyring = withNews(emptyKeyring, newsOf({ line: [] }, told([offer, receipt(cy, offer)])));
    for (let n = 0; n < 20; n++) {
      const later = club.lock(eli, [], [], older(2));
      keyring = withNews(keyring, [later, ...newsOf({ line: [] }, told([later], keyring))]);
    }
    expect(keyring.news).toHaveLength(16);
    expect(told([], keyring)?.acceptance?.signer).toBe(cy.key);
    expect(told([], withDeclined(keyring, rootOf(offer)))?.acceptance).toBeUndefined();
  });

  test('[LOCK9] its acceptances go only to those who follow none of its access lists; the founder’s access lists have none', () => {
    const accepted = [receipt(cy, offer)];
    const given = (have: readonly AccessList[]) =>
      new Notes()
        .answers('', { have: have.map(({ batch }) => batch.id), accessLists: [] }, [offer], accepted)
        .flatMap(({ accessLists }) => accessLists).length;
    expect([given([]), given([first]), given([offer])]).toEqual([2, 2, 0]);
    expect(acceptancesOf(holder(cy), [offer], accepted)).toEqual(accepted);
    expect(acceptancesOf(holder(cy), [first], [receipt(cy, first)])).toEqual([]);
  });
});

describe('an invitation link opened on a device that already has the space', () => {
  const opened = (secret: Uint8Array, keyring: Keyring = club.keyringUnder(first)) =>
    withLink(nobleCrypto, keyring, keyOf(secret, seedOf('new')), true);

  test('[LOCK16] switches the device to its key once its access list is seen', () => {
    const keyring = opened(club.secretUnder(first, second));
    expect(keyring.key?.secret).toBe(secretUnder(first));
    expect(outcome(successionOf(holder(cy, keyring), [first]))).toEqual({});
    const moved = went(cy, holder(cy, keyring), successionOf(holder(cy, keyring), [first, second]).follow);
    expect(moved.key).toEqual(keyOf(club.secretUnder(first, second), seedOf('new')));
    expect(moved.invited).toBeUndefined();
  });

  test('[LOCK16] changes nothing if a removed device made it up, and only asks the user if it starts its own chain of access lists', () => {
    const byEli = club.lock(eli, []);
    const madeUp = Uint8Array.of(
      ...club.secretUnder(byEli).subarray(0, 16),
      ...club.secretUnder(first).subarray(16),
    );
    expect(outcome(successionOf(holder(bo, opened(madeUp)), [first, byEli]))).toEqual({});
    expect(outcome(successionOf(holder(bo, opened(club.secretUnder(byEli))), [first, byEli]))).toEqual({
      offer: [byEli],
    });
  });

  test('[LOCK16] never switches back to an older key', () => {
    const keyring = opened(club.secretUnder(first), club.keyringUnder(first, second));
    const next = successionOf(holder(bo, keyring), [first, second]);
    expect([outcome(next), next.isInvitationOld]).toEqual([{}, true]);
  });
});

test('a tab that is behind does not take its device’s keyring back', () => {
  const toFirst = successionOf(holder(bo), [first]).follow;
  const atFirst = went(bo, holder(bo), toFirst);
  const atSecond = went(bo, holder(bo, atFirst), successionOf(holder(bo, atFirst), [first, second]).follow);
  expect(went(bo, holder(bo, atSecond), toFirst)).toBe(atSecond);
  expect(withRecords(atSecond, atFirst.key?.secret, [first.batch.id], [first])).toBe(atSecond);
});
