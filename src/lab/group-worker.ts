/**
 * The Worker for experiments with a bare consensus group. It is loaded with the first of them, since a space
 * does not run most of these engines. A whole run is so quick that it needs no standby world.
 */
import { answerWith } from './answer.ts';
import { playGroup } from './world/engines/play.ts';

answerWith({ play: playGroup });
