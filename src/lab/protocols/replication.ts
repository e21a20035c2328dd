/**
 * `peerloom/replication` on one key, in any mode. The first `n` devices store it. In a primary-backup
 * mode the last device is the master; in a quorum mode the others are clients and stand-ins.
 */
import { modes } from '../../toolkit/replication/primary-backup/view.ts';
import { choiceSetting, type Protocol } from '../world/protocol.ts';
import { groupRun } from './replication/group.ts';
import { Ledger } from './replication/ledger.ts';
import { quorumRun } from './replication/quorum.ts';

export const protocol: Protocol<Uint8Array> = setup => {
  const mode = choiceSetting(setup, 'mode', [...modes, 'strict', 'sloppy']);
  const ledger = new Ledger(setup);
  const run =
    mode === 'strict' || mode === 'sloppy'
      ? quorumRun(setup, ledger, mode === 'sloppy')
      : groupRun(setup, ledger, mode);
  return setup.settings.picture === 'requests' ? { ...run, panel: () => [ledger.table()] } : run;
};
