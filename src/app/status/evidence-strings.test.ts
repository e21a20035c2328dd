import { expect, test } from 'vitest';
import { device, onlyHere, peer, status } from '../testing/plain-status.ts';
import { evidence, offlineSentence } from './evidence-strings.ts';

type Seen = Parameters<typeof evidence>[0];
const seen = (calm: Seen['calm'], more: Partial<Seen> = {}): Seen => ({
  calm,
  networkSwitch: true,
  devices: { ownTabs: [], others: [] },
  isProtected: false,
  missing: 0,
  ...more,
});
const sentenceOf = (view: Seen, key: string) => evidence(view).find(one => one.key === key)?.sentence;

test('the sync details distinguish the network switch from an offline browser, and explain an unreachable server', () => {
  const offline = status({ type: 'offline', changes: 1 });
  expect(offlineSentence(seen(offline, { networkSwitch: false }))).toContain(
    'when you switch the network on',
  );
  expect(offlineSentence(seen(offline))).toBe(
    'Your newest change is saved on this device. It is sent when you reconnect.',
  );
  expect(evidence(seen(offline)).map(({ tone }) => tone)).not.toContain('waiting');
  expect(sentenceOf(seen(status(onlyHere, { signaling: 'unreachable' })), 'server')).toBe(
    'The server doesn’t answer; trying again. People already connected stay connected.',
  );
});

test('the number of copies is the status indicator’s, and each device that lacks something is named', () => {
  const profile = { name: 'Mika', colour: 4 };
  const others = [
    { key: device(2), profile, isProtected: false, lacks: 10 },
  ] as unknown as Seen['devices']['others'];
  const together = status(
    { type: 'together', holding: 2, known: 3, keeping: false, signaling: 'connected' },
    { peers: [peer(1), peer(2, { state: 'gone', behind: 10 })] },
  );
  const [copies] = evidence(seen(together, { devices: { ownTabs: [], others } }));
  expect(copies).toMatchObject({
    tone: 'waiting',
    label: 'Two of three devices have everything.',
    sentence: 'Mika is 10 changes behind.',
  });
  expect(evidence(seen(status(onlyHere)))[0]?.label).toBe('Only on this device so far.');
});

test('a space with a copy on the server is not said to be only on this device', () => {
  const mailbox = { isOn: true, evidence: { tone: 'safe', sentence: '' } } as Seen['mailbox'];
  const shown = evidence(seen(status(onlyHere), { mailbox })).filter(({ isDetail }) => isDetail !== true);
  expect(shown.map(({ label }) => label)).toEqual(['No other device has joined yet.', 'Server', 'Network']);
});
