/** The Worker of a bug that is planted in Paxos. */
import { protocol } from '../protocols/paxos.ts';
import { playProtocol } from '../world/play-protocol.ts';
import { answerAndHuntWith } from './answer.ts';

answerAndHuntWith({ play: experiment => playProtocol(experiment, protocol) });
