/** Routes each input of a replica to the part that handles it. */
import { assertNever } from '../base/assert.ts';
import type { Input } from './effects.ts';
import type { Parts } from './wiring.ts';
import type { ReplicaView } from './replica-view.ts';

export function handleInput(parts: Parts, view: ReplicaView, input: Input): void {
  const { output, peerNetwork, own, commits, loader, connection } = parts;
  switch (input.type) {
    case 'tick':
      tick(parts, view);
      break;
    case 'closing':
      if (parts.history !== undefined) parts.history.tick(true);
      else if (!loader.isReading && !loader.isRefuted && !parts.delivery.isOutdated)
        commits.snapshot(parts.delivery.documents, true);
      break;
    case 'history-progressed':
      output.emit({ type: 'status-changed' });
      break;
    case 'idle':
      loader.snapshotProof?.idle(input.token);
      break;
    case 'rows-kept':
      view.group?.rowsKept(input.token, input.result);
      break;
    case 'scrubbed':
      if (loader.snapshotProof?.answered(input.token, input.step) === true) break;
      if (parts.history === undefined)
        commits.scrubber.answered(input.token, input.step, parts.config.clock.monotonicMs());
      output.emit({ type: 'status-changed' });
      break;
    case 'verified':
      if (view.group?.verified(input.token, input.holds) === true) break;
      parts.verified(input.token, input.holds);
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
    case 'committed':
      parts.committed(input);
      break;
    case 'link-up':
      parts.linkUp(input.linkId, input.replicaId);
      break;
    case 'link-down':
      parts.linkDown(input.linkId, input.reason);
      break;
    case 'message':
      peerNetwork?.exchange.message(input.linkId, input.bytes);
      break;
    case 'alive':
      peerNetwork?.exchange.alive(input.linkId);
      break;
    case 'signaling':
      connection.signaling = input.state;
      output.emit({ type: 'status-changed' });
      break;
    case 'online':
      connection.isOnline = input.online;
      // The peers' carets are stale now.
      if (peerNetwork !== undefined) output.emit({ type: 'presence-changed' });
      if (input.online) peerNetwork?.exchange.linkTable.resync();
      else own.recovery.nobodyThere();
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

function tick(parts: Parts, view: ReplicaView): void {
  const { peerNetwork, own, delivery, commits, loader } = parts;
  parts.fresh.tick(parts.config.clock.monotonicMs());
  peerNetwork?.exchange.tick();
  loader.snapshotProof?.begin();
  peerNetwork?.members.tick();
  if (view.isBatching) own.grow();
  if (parts.history !== undefined) parts.history.tick();
  else if (!loader.isReading) commits.scrub();
  if (parts.history === undefined && view.verification.type === 'verified' && !delivery.isOutdated)
    commits.snapshot(delivery.documents);
  view.group?.tick();
}
