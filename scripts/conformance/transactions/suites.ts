import { judgeElle } from './elle.ts';
import type { JudgeFile } from './files.ts';
import { judgeLadder } from './ladder.ts';
import { judgeHermitage, judgePostgres } from './schedules.ts';
import { judgeWorkload } from './workloads.ts';

export const judges = {
  elle: judgeElle,
  ladder: judgeLadder,
  workloads: judgeWorkload,
  'isolation-schedules': judgeHermitage,
  'postgres-isolation': judgePostgres,
} satisfies Record<string, JudgeFile>;
