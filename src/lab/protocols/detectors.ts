/**
 * The first device watches the heartbeats of the others with two failure detectors at once: the
 * app's phi accrual, with the app's configuration, and a fixed timeout. The last device's link has jitter.
 */
import {
  deviationMinMs,
  heartbeatEveryMs,
  pauseMs,
  phiOutage,
  phiSuspect,
  windowMax,
} from '../../membership/config.ts';
import { PhiAccrual, type FailureDetector } from '../../membership/phi-accrual.ts';
import type { DeviceIndex } from '../../recording/experiment.ts';
import type { Cell } from '../../recording/picture.ts';
import { FixedTimeout } from '../world/fixed-timeout.ts';
import { numberSetting, type Host, type Process, type Protocol } from '../world/protocol.ts';
import { secondsOf } from '../world/verdicts/seconds.ts';

const phiConfig = {
  windowMax,
  deviationMinMs,
  pauseMs,
  firstIntervalMs: heartbeatEveryMs,
  sampleBelow: phiOutage,
};
const checkEveryMs = 100;
/** The panel follows phi in steps of this size, or a recording would have a frame for every check. */
const phiStep = 0.5;
const phiShownMax = 12;

interface Score {
  readonly name: string;
  falseAlarms: number;
  /** From the crash to the suspicion. */
  noticedMs: number | undefined;
}
interface Watched {
  readonly device: DeviceIndex;
  readonly detectors: readonly {
    readonly detector: FailureDetector;
    readonly score: Score;
    suspects: boolean;
  }[];
  phi: number;
  downSinceMs: number | undefined;
}

export const protocol: Protocol<'heartbeat'> = setup => {
  const { names } = setup;
  const timeoutMs = numberSetting(setup, 'timeoutMs', 100, 60_000);
  const jitterMs = numberSetting(setup, 'jitterMs', 0, 10_000);
  const [phi, fixed] = ['Phi', `Timeout of ${secondsOf(timeoutMs)}`].map((name): Score => ({
    name,
    falseAlarms: 0,
    noticedMs: undefined,
  })) as [Score, Score];
  let watched: readonly Watched[] = [];
  const isSuspected = (one: Watched, score: Score): boolean =>
    one.detectors.some(judge => judge.score === score && judge.suspects);

  function check(host: Host<'heartbeat'>, one: Watched): void {
    one.downSinceMs = setup.isUp(one.device) ? undefined : (one.downSinceMs ?? host.nowMs);
    for (const judge of one.detectors) {
      const { detector, score } = judge;
      const value = detector.phi(host.nowMs);
      if (score === phi) one.phi = Math.min(phiShownMax, phiStep * Math.floor(value / phiStep));
      if (value >= phiSuspect && !judge.suspects) {
        if (one.downSinceMs === undefined) score.falseAlarms++;
        else score.noticedMs = host.nowMs - one.downSinceMs;
        host.note(
          'suspects',
          `suspects ${names[one.device] ?? ''} (${score.name})`,
          score === phi ? 'phi' : 'timeout',
        );
      }
      judge.suspects = value >= phiSuspect;
    }
  }
  function watcher(host: Host<'heartbeat'>): Omit<Process<'heartbeat'>, 'ask'> {
    watched = names.slice(1).map((_, at) => ({
      device: at + 1,
      phi: 0,
      downSinceMs: undefined,
      detectors: [
        { detector: new PhiAccrual(phiConfig, host.nowMs), score: phi, suspects: false },
        { detector: new FixedTimeout(timeoutMs, host.nowMs), score: fixed, suspects: false },
      ],
    }));
    const tick = (): void => {
      for (const one of watched) check(host, one);
      host.after(checkEveryMs, tick);
    };
    tick();
    return {
      receive: from => {
        for (const { detector } of watched[from - 1]?.detectors ?? []) detector.heartbeat(host.nowMs);
      },
      show: () => ({
        role: 'watches the others',
        badges: [phi, fixed].map(score => {
          const suspects = watched.filter(one => isSuspected(one, score)).map(({ device }) => names[device]);
          const label = score === phi ? 'Phi' : 'Timeout';
          return suspects.length === 0
            ? { label, text: 'trusts all' }
            : { label, text: `suspects ${suspects.join(', ')}`, tone: 'broken' };
        }),
      }),
    };
  }
  function sender(host: Host<'heartbeat'>): Omit<Process<'heartbeat'>, 'ask'> {
    const hasJitter = host.device === names.length - 1 && jitterMs > 0;
    const beat = (): void => {
      host.send(0, 'heartbeat', 'heartbeat', {
        kind: 'heartbeat',
        delayMs: hasJitter ? host.random.below(jitterMs) : 0,
      });
      host.after(heartbeatEveryMs, beat);
    };
    host.after(heartbeatEveryMs - 100 * host.device, beat);
    return {
      receive: () => undefined,
      show: () => ({ role: hasJitter ? 'on a jittery link' : 'on a steady link' }),
    };
  }

  const cellsOf = ({ falseAlarms, noticedMs }: Score): readonly Cell[] => [
    { text: String(falseAlarms), tone: falseAlarms > 0 ? 'broken' : 'safe' },
    noticedMs === undefined ? '–' : secondsOf(noticedMs),
  ];
  const sentenceOf = ({ name, falseAlarms, noticedMs }: Score): string =>
    `${name}: ${falseAlarms} false alarm${falseAlarms === 1 ? '' : 's'}${noticedMs === undefined ? '' : `, crash noticed after ${secondsOf(noticedMs)}`}.`;

  return {
    install: device => host => ({
      ...(device === 0 ? watcher(host) : sender(host)),
      ask: (_, reply) => reply('failed', 'unknown request'),
    }),
    panel: () => [
      {
        type: 'bars',
        title: 'Phi: how unlikely is this silence?',
        range: [0, phiShownMax],
        mark: { value: phiSuspect, label: `threshold: suspected at ${phiSuspect}` },
        rows: watched.map(({ device, phi: to }) => ({
          label: names[device] ?? '',
          device,
          to,
          text: to < phiShownMax ? to.toFixed(1) : `${phiShownMax}+`,
          tone: to >= phiSuspect ? 'broken' : undefined,
        })),
      },
      {
        type: 'table',
        title: 'Both detectors, on the same heartbeats',
        columns: ['false alarms', 'crash noticed after'],
        rows: [phi, fixed].map(score => ({ head: score.name, cells: cellsOf(score) })),
      },
    ],
    verdict: () => ({
      holds: phi.falseAlarms + fixed.falseAlarms === 0,
      words: `${sentenceOf(phi)} ${sentenceOf(fixed)}`,
    }),
  };
};
