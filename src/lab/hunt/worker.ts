/** The Worker of a bug that is planted in whole replicas. */
import { Standby } from '../standby.ts';
import { answerAndHuntWith } from './answer.ts';

answerAndHuntWith(new Standby());
