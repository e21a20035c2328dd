/**
 * Routes each input of a replica to the component that handles it (`wiring.ts`), and drives their timers on
 * each tick.
 */
import { assertNever } from '../base/assert.ts';
import type { Input } from './effects.ts';
import type { Wiring } from './wiring.ts';
import type { ReplicaView } from './replica-view.ts';

export function handleInput(wiring: Wiring, view: ReplicaView, input: Input): void {
  const { output, peerNetwork, ownLog, commits, connection } = wiring;
  switch (input.type) {
    case 'tick':
      tick(wiring, view);
      break;
    case 'closing':
      wiring.history?.tick(true);
      break;
    case 'history-progressed':
      output.emit({ type: 'status-changed' });
      break;
    case 'rows-kept':
      view.group?.rowsStored(input.token, input.result);
      break;
    case 'scrubbed':
      if (wiring.history === undefined)
        commits.scrubber.answered(input.token, input.step, wiring.config.clock.monotonicMs());
      output.emit({ type: 'status-changed' });
      break;
    case 'verified':
      if (view.group?.verified(input.token, input.holds) === true) break;
      wiring.verified(input.token, input.holds);
      break;
    case 'signed':
      if (view.group?.signed(input.token, input.signature) === true) break;
      peerNetwork?.signed(input.token, input.signature);
      break;
    case 'met':
      peerNetwork?.members.met(input.session, input.isMet);
      break;
    case 'copy':
      if (input.isThere) connection.copies.add(input.session);
      else connection.copies.delete(input.session);
      if (input.isThere) view.group?.copied();
      output.emit({ type: 'status-changed' });
      break;
    case 'other-version':
      if (input.peer === undefined) connection.otherVersions.delete(input.session);
      else connection.otherVersions.set(input.session, input.peer);
      output.emit({ type: 'status-changed' });
      break;
    case 'disk-cleared':
      wiring.isDiskCleared = input.isCleared;
      output.emit({ type: 'status-changed' });
      break;
    case 'committed':
      wiring.committed(input);
      break;
    case 'link-up':
      if (input.isNearby) connection.nearby.add(input.linkId);
      wiring.linkUp(input.linkId, input.replicaId);
      break;
    case 'link-down':
      connection.nearby.delete(input.linkId);
      wiring.linkDown(input.linkId, input.reason);
      break;
    case 'rerouted':
      output.emit({ type: 'status-changed' });
      break;
    case 'message':
      peerNetwork?.exchange.message(input.linkId, input.bytes);
      break;
    case 'alive':
      peerNetwork?.exchange.alive(input.linkId, input.kind);
      break;
    case 'signaling':
      connection.signaling = input.state;
      output.emit({ type: 'status-changed' });
      break;
    case 'online':
      connection.isOnline = input.online;
      connection.isLocalOnly = input.isLocalOnly === true;
      // The peers' carets are stale now.
      if (peerNetwork !== undefined) output.emit({ type: 'presence-changed' });
      if (input.online || connection.isLocalOnly) peerNetwork?.exchange.linkTable.resync();
      if (!input.online) ownLog.recovery.nobodyThere();
      output.emit({ type: 'status-changed' });
      break;
    case 'link-switched':
      peerNetwork?.exchange.linkTable.switched(input.peer, input.on);
      break;
    default:
      assertNever(input);
  }
  commits.commit();
}

function tick(wiring: Wiring, view: ReplicaView): void {
  const { peerNetwork, ownLog, delivery, commits } = wiring;
  wiring.freshBatches.tick(wiring.config.clock.monotonicMs());
  peerNetwork?.exchange.tick();
  peerNetwork?.members.tick();
  if (view.isBatching) ownLog.appendPending();
  if (wiring.history !== undefined) wiring.history.tick();
  else commits.scrub();
  view.group?.tick();
  if (delivery.needsReplay) wiring.askToReopen();
}
