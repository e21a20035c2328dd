/** The Worker for experiments with whole replicas. */
import { answerWith } from './answer.ts';
import { Standby } from './standby.ts';

answerWith(new Standby());
