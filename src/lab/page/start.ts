/**
 * Shows what the address asks for: a story, with the recording that the build made, or a link's
 * experiment.
 */
import { bugOf } from '../hunt/bugs.ts';
import { ground, groundOf } from '../hunt/ground.ts';
import type { Entry, Story } from '../story.ts';
import { linkTo, notPlayed, openLink, type OpenedLink } from '../../recording/link.ts';
import type { Recording } from '../../recording/recording.ts';
import { addressIn } from './address.ts';
import { startHunt } from './lab-hunt-workers.ts';
import './lab-page.ts';
import { cacheForOffline } from './offline.ts';
import { Worlds } from './worlds.ts';
import { chunkStuckEvent } from '../../ui/import-chunk.ts';
import { errorMessage } from '../../base/errors.ts';

/** A recording as the build writes it; what is undefined has no form in JSON but `null`. */
async function recordingIn(answer: Response): Promise<Recording> {
  if (!answer.ok) throw new Error(`the recording is not there (${String(answer.status)})`);
  const json = await new Response(answer.body?.pipeThrough(new DecompressionStream('gzip'))).text();
  return JSON.parse(json, (_key, value: unknown) => value ?? undefined) as Recording;
}

function refusalOf(link: Exclude<OpenedLink, { type: 'moment' }>): string {
  switch (link.type) {
    case 'damaged':
      return 'This link is damaged: a part of it is missing or changed. Copy it once more, whole. Here is the first experiment.';
    case 'newer':
      return 'This link was made by a newer version of the Lab. Reload the page to get it. Here is the first experiment.';
    case 'refused':
      return `This link cannot be run. ${link.reason}`;
  }
}

/** `picture`: the recording that the address asks for, on its way. */
export async function start(
  root: HTMLElement,
  catalogue: readonly Entry[],
  picture: Promise<Response> | undefined,
): Promise<void> {
  const worlds = new Worlds();
  const page = document.createElement('lab-page');
  page.listings = catalogue;
  page.play = experiment => worlds.play(experiment);
  page.stand = worlds.stand;
  page.startHunt = startHunt;
  page.linkOf = moment => new URL(`#${linkTo(moment)}`, location.href).href;
  page.locate = fragment => {
    // Another address may be loading.
    if (!page.plays.isCurrent) return;
    if (location.hash !== `#${fragment}`) history.replaceState(history.state, '', `#${fragment}`);
  };
  root.append(page);

  /** Counts navigations: what an earlier one was still loading is dropped. */
  let visit = 0;
  const showStory = async (
    id: string | undefined,
    scene: number,
    asked?: Promise<Response>,
  ): Promise<Story> => {
    const mine = visit;
    const entry = catalogue.find(one => one.id === id) ?? catalogue[0];
    if (entry === undefined) throw new Error('no experiment ships');
    if (id !== undefined && entry.id !== id)
      page.notice = 'There is no experiment of this name. Here is the first.';
    const fetched = (asked ?? fetch(entry.recording)).then(recordingIn).catch(() => undefined);
    const story = await entry.load();
    // Without its recording it is run here.
    const recording = (await fetched) ?? (await worlds.play(story.experiment));
    if (mine === visit) page.show(recording, story.setup[0]?.atMs ?? 0, story, scene);
    return story;
  };
  const showLink = async (fragment: string): Promise<Story | undefined> => {
    const mine = visit;
    const opened = openLink(fragment);
    if (opened.type !== 'moment') {
      page.notice = refusalOf(opened);
      return showStory(undefined, 0);
    }
    const entry = catalogue.find(({ id }) => id === opened.experiment.story);
    if (entry === undefined) page.bug = bugOf(opened.experiment.rules.plant);
    const [story, recording] = await Promise.all([entry?.load(), worlds.play(opened.experiment)]);
    if (mine !== visit) return story;
    if (opened.hash === notPlayed)
      page.notice =
        'This is your space’s last minute, played again: the same links at the same times, and other words. Devices that weren’t linked with you are linked with everyone here.';
    else if (recording.hash !== opened.hash)
      page.notice =
        'This link was made by another version of the Lab. Its steps and its moment are kept, but the replay differs.';
    page.show(recording, opened.atMs, story);
    return story;
  };
  const showBugs = async (name: string | undefined): Promise<void> => {
    const mine = visit;
    const bug = bugOf(name);
    page.bug = bug ?? 'all';
    if (name !== undefined && bug === undefined)
      page.notice = 'There is no bug of this name. Here are those that can be planted.';
    const recording = await worlds.play(bug === undefined ? ground : groundOf(bug));
    if (mine === visit) page.show(recording, recording.beginsMs);
  };
  const showLesson = async (): Promise<void> => {
    const mine = visit;
    await import('./lab-teach.ts');
    const lesson = document.createElement('lab-teach');
    lesson.stories = await Promise.all(catalogue.map(entry => entry.load()));
    if (mine !== visit) return;
    root.replaceChildren(lesson);
    document.title = 'A lesson · Peerloom Lab';
  };
  const show = async (asked?: Promise<Response>): Promise<void> => {
    const mine = ++visit;
    page.plays.end();
    page.notice = '';
    page.bug = undefined;
    const address = addressIn(location.hash);
    page.isOnWall = 'isOnWall' in address && address.isOnWall;
    if (address.type === 'lesson') {
      await showLesson();
      return;
    }
    if (address.type === 'run') {
      await import('./lab-run.ts');
      if (mine !== visit) return;
      root.replaceChildren(document.createElement('lab-run'));
      document.title = 'Your own node · Peerloom Lab';
      return;
    }
    if (!page.isConnected) root.replaceChildren(page);
    if (address.type === 'bugs') await showBugs(address.name);
    const story =
      address.type === 'story'
        ? await showStory(address.id, address.scene, asked)
        : address.type === 'link'
          ? await showLink(address.fragment)
          : undefined;
    if (mine !== visit) return;
    document.title = story === undefined ? 'Peerloom Lab' : `${story.title} · Peerloom Lab`;
  };
  let advice = '';
  addEventListener(chunkStuckEvent, () => (advice = ' Reload the page to try again.'));
  const failed = (error: unknown): void => {
    console.error(error);
    page.notice = `This could not be shown: ${errorMessage(error)}.${advice}`;
  };
  // Not `hashchange`, which is queued: before it, a timer or a finished run could overwrite the new address.
  addEventListener('popstate', () => {
    if (!page.plays.isCurrent) void show().catch(failed);
  });
  await show(picture).catch(failed);
  cacheForOffline();
}
