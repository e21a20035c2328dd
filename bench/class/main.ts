/**
 * `npm run bench -- class`: how soon a key is seen while many type, and what that asks of a relay.
 * It runs in virtual time, so a busy machine changes nothing. See bench/README.md.
 */
import { resolve } from 'node:path';
import process from 'node:process';
import { pathToFileURL } from 'node:url';
import { parseArgs } from 'node:util';
import { defaultLimits } from '../../signaling-server/limits/limits.mjs';
import { errorMessage } from '../../src/base/errors.ts';
import type { PeerNetwork } from '../../src/replica/peers/peer-network.ts';
import { Classroom, type ClassroomOptions } from '../../src/sim/sync/classroom.testing.ts';
import { conclude, limitOf, Samples, targetOf, wholeOption, type Target } from '../report.ts';
import { RelayLoad } from './school.ts';

const { values } = parseArgs({
  options: {
    json: { type: 'boolean', default: false },
    runs: { type: 'string', default: '5' },
    seconds: { type: 'string', default: '10' },
    beside: { type: 'string' },
  },
});

/** An author's first key floods the overlay. It counts for the delays, but not for the lasting traffic. */
const formingMs = 2000;
const p95 = 'key seen, p95';
const heldUp = 'frames held up in an hour';
const samples = new Samples();

interface Case extends ClassroomOptions {
  readonly churns?: true;
  readonly isRelayed?: true;
  readonly library?: string;
}

/** Returns a function that finds its rows. */
function measure({ churns, isRelayed, library = 'peerloom', ...options }: Case) {
  const runs = wholeOption('runs', values.runs);
  const forMs = 1000 * wholeOption('seconds', values.seconds, 3);
  const subject = `${options.present} present, ${options.typing} typing${churns ? ', a tenth come and go' : ''}`;
  const row = { subject, library };
  for (let seed = 1; seed <= runs; seed++) {
    const classroom = new Classroom({ ...options, seed });
    if (churns) classroom.runWithChurn(forMs);
    else if (isRelayed) {
      classroom.scene.run(formingMs);
      const load = new RelayLoad(classroom.scene, forMs - formingMs);
      samples.add({ ...row, measure: 'relayed a second', unit: 'bytes' }, load.bytesPerSecond);
      samples.add({ ...row, measure: heldUp, unit: 'count' }, load.heldUpInAnHour(defaultLimits));
    } else classroom.scene.run(forMs);
    samples.add({ ...row, measure: 'converged', unit: 'ms' }, classroom.finish());
    samples.add({ ...row, measure: 'key seen, median', unit: 'ms' }, classroom.delayMs(0.5));
    samples.add({ ...row, measure: p95, unit: 'ms' }, classroom.delayMs(0.95));
    process.stderr.write(
      `${seed}/${runs} ${subject}, ${library}: p95 ${classroom.delayMs(0.95).toFixed(0)}\n`,
    );
  }
  return (name: string) => samples.row(subject, name, library);
}

function measureAlone(): (Target | undefined)[] {
  const school = measure({ present: 30, typing: 30, isRelayed: true });
  return [
    limitOf(school(heldUp), 0),
    limitOf(school(p95), 150),
    limitOf(measure({ present: 30, typing: 5 })(p95), 150),
    limitOf(measure({ present: 30, typing: 30, churns: true })(p95), 400),
    limitOf(measure({ present: 100, typing: 20 })(p95), 250),
  ];
}

/** The workload of `bench -- mesh`: in a quiet room, twenty members press their first key in turn. */
function measureFirstKeys(library: string, network: typeof PeerNetwork | undefined) {
  const row = { subject: '30 present, first keys in turn', library, unit: 'ms' } as const;
  for (let seed = 1; seed <= wholeOption('runs', values.runs); seed++) {
    const classroom = new Classroom({ present: 30, typing: 0, seed, peerNetworkOf: () => network });
    const typeInTurn = (from: number, to: number): void => {
      for (let by = from; by < to; by++) {
        classroom.type(by);
        classroom.scene.run(1000);
      }
    };
    // These let a shared tree form.
    typeInTurn(20, 23);
    classroom.delaysMs.length = 0;
    typeInTurn(0, 20);
    classroom.finish();
    samples.add({ ...row, measure: 'key seen, median' }, classroom.delayMs(0.5));
    samples.add({ ...row, measure: p95 }, classroom.delayMs(0.95));
  }
  return samples.row(row.subject, p95, library);
}

/** Some members run the sync and membership of another checkout. */
async function measureBeside(checkout: string): Promise<(Target | undefined)[]> {
  const url = pathToFileURL(resolve(checkout, 'src/replica/peers/peer-network.ts'));
  const other = (await import(url.href)) as { PeerNetwork: typeof PeerNetwork };
  const withTenths = (tenths: number) =>
    measure({
      present: 30,
      typing: 8,
      library: `${3 * tenths} of the other version`,
      peerNetworkOf: node => ((7 * node + 3) % 10 < tenths ? other.PeerNetwork : undefined),
    });
  const alone = withTenths(10);
  const mixedRooms = [9, 5, 1].flatMap(tenths => {
    const mixed = withTenths(tenths);
    return [p95, 'converged'].map(name =>
      targetOf(`${name}, ${3 * tenths} ÷ 30 of the other version`, mixed(name), alone(name), 1),
    );
  });
  const ours = measureFirstKeys('peerloom', undefined);
  const theirs = measureFirstKeys('the other version', other.PeerNetwork);
  return [...mixedRooms, targetOf(`first ${p95}, ÷ the other version`, ours, theirs, 1)];
}

try {
  const targets = values.beside === undefined ? measureAlone() : await measureBeside(values.beside);
  conclude(
    { suite: 'class', rows: samples.rows(), targets: targets.filter(one => one !== undefined) },
    values.json,
  );
} catch (error) {
  process.stderr.write(`${errorMessage(error)}\n`);
  process.exitCode = 1;
}
