/** The Worker of a bug that is planted in the bare Raft core. */
import { protocol } from '../protocols/raft-log.ts';
import { playProtocol } from '../world/play-protocol.ts';
import { answerAndHuntWith } from './answer.ts';

answerAndHuntWith({ play: experiment => playProtocol(experiment, protocol) });
