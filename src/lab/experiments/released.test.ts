import { expect, test } from 'vitest';
import { openLink } from '../../recording/link.ts';
import { playAny } from '../world/play-any.ts';
import { stories } from './stories.ts';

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

test.for(Object.entries(links))(
  'a released link of %s opens its experiment',
  { tags: 'rest' },
  ([id, link]) => {
    const opened = openLink(link);
    if (opened.type !== 'moment') throw new Error(opened.type);
    expect(stories.map(story => story.id)).toContain(id);
    expect(playAny(opened.experiment).messages.length).toBeGreaterThan(0);
  },
);
