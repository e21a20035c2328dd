import { expect, test } from 'vitest';
import { isPlayedAlike, openLink } from '../../recording/link.ts';
import { playAny } from '../world/play-any.ts';
import { stories } from './stories.ts';

/** The stories of 1.4.0, with their scenes before and after the question. Links name a scene by its number. */
const scenes = {
  'ten-o-clock': '3+4',
  'eight-beliefs': '1+4',
  'crash-recovery': '3+2',
  'four-failures': '1+4',
  'you-are-the-network': '3+3',
  'no-leader': '2+4',
  'log-repair': '3+4',
  'figure-8': '3+3',
  'short-log': '2+3',
  'epoch-begins': '3+2',
  'one-lies': '2+3',
  'view-change': '5+4',
  'leader-goes-home': '2+4',
  'leader-lease': '3+2',
  'holder-slept': '3+2',
  'clock-cannot-decide': '2+3',
  'interval-tree-clocks': '2+2',
  'commit-wait': '2+3',
  'consistency-models': '2+4',
  'write-skew': '2+3',
  'locking-and-ssi': '2+3',
  'saved-and-gone': '2+4',
  'quorum-overlap': '2+3',
  'ask-the-tail': '2+3',
  'three-times-three': '2+3',
  'cap-and-pacelc': '2+2',
  counters: '2+2',
  sets: '2+2',
  'one-sentence': '3+2',
  logoot: '2+1',
  'two-phase-commit': '3+2',
  'three-phase-commit': '3+2',
  'tree-moves': '2+2',
  saga: '1+2',
  'try-confirm-cancel': '1+3',
  outbox: '2+2',
  gossip: '2+3',
  'who-lacks-what': '2+4',
  'read-repair': '2+3',
  'hinted-handoff': '2+3',
  'slow-is-not-dead': '2+3',
  suspicion: '1+4',
  'watch-resumes': '2+2',
};

/** Made by 1.4.0, of stories that now run another protocol or word their requests differently. */
const links = {
  'log-repair':
    'AubFWbP7vVO0_GBDRuwNM66c_HTdotSCxMwiJCbDg1hmZse8RCanfBbnnNR8hgYGBo6ixLQSXaAaBq41TB9Yi0sS81KW8H5gLy_KLElVqNjAycDECERMJxhhYpVAdVBm1RfmjxAt13gVpjEa_uCCmvCC_ROEAQA',
  'leader-goes-home':
    'Ae7HEBY7u_GP1o03l27fMGPLyM9NVTAUyElNTEkt0k3PTy3WBQkxNNQyMzvmJTI55bM456TmM7I755cWlSgYMjAwMzAyMXeoG5xg3MQwwdQBAA',
  counters:
    'AodYZQdbWy8W2FtTlHnDjCM5vzSvJLWoGM5gWOHGxOyYl8jklM_QwMCAEOd8wf6BSdvwBTsDEyMDI-MEZhBvDROCnMD8EcwGkV-YP7I86phk2MGnAAA',
  gossip:
    'Ap9Fu4Djec4npG_GXH7DjC09v7g4swBKMTy4xcjJ7JiXyOSUz-Kck5rP7JJfxuyak8nslljJ7F5azOyRmMPsmZLI0MDAANXDyJaWmJdfWsLAwnjC-ANfcUliUYlCokJRaW5-aREA',
  'who-lacks-what':
    'AfzaDsLTEu7XPrrI_tQNM9akzKKUYr7yjHzdnMTk7GLd8ozEEjb30pycYoULPYzMzI55iUxO-SzOOan5DAwMjIyyC-QXsjEw1hjRnfzFuICBgS04NTFHT2ENE5DN7pFalJ-np_CF2ZDB6AvzhSPCIMHwjMScVEWIClb_8hx7hSW8jgxOAA',
  suspicion:
    'ARnSGY-by8t5rnRSuegNM87i0uKCzOTM_DwEi-HHJUYWZse8RCanfBbnnNR8Zpf8MgYGBkYG1g51AfkOdYUL_ME3ZJNfKBgDAA',
};

test('released stories keep their ids and their step numbers', () => {
  const today = stories.map(({ id, setup, explanation }) => [id, `${setup.length}+${explanation.length}`]);
  expect(Object.fromEntries(today)).toMatchObject(scenes);
});

test.for(Object.entries(links))(
  'a released link of %s replays the same run',
  { tags: 'rest' },
  ([, link]) => {
    const opened = openLink(link);
    if (opened.type !== 'moment') throw new Error(opened.type);
    expect(isPlayedAlike(opened, playAny(opened.experiment))).toBe(true);
  },
);
