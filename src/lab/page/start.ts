/**
 * Shows what the address asks for: a tale, with the recording that the build made, or a link's
 * experiment.
 */
import { bugOf } from '../hunt/bugs.ts';
import { ground } from '../hunt/ground.ts';
import { tales } from '../experiments/tales.ts';
import { linkTo, notPlayed, openLink, type OpenedLink } from '../../experiment/link.ts';
import type { Recording } from '../../experiment/recording.ts';
import { addressIn } from './address.ts';
import { startHunt } from './lab-hunt-workers.ts';
import './lab-page.ts';
import { keepOffline } from './offline.ts';
import { Worlds } from './worlds.ts';
import { errorMessage } from '../../base/errors.ts';

/** A recording as the build writes it; what is undefined has no form in JSON but `null`. */
async function recordingIn(answer: Response): Promise<Recording> {
  if (!answer.ok) throw new Error(`the recording is not there (${String(answer.status)})`);
  return JSON.parse(await answer.text(), (_key, value: unknown) => value ?? undefined) as Recording;
}

function refusalOf(link: Exclude<OpenedLink, { type: 'moment' }>): string {
  switch (link.type) {
    case 'damaged':
      return 'This link is damaged: a part of it is missing or changed. Copy it once more, whole. Here is the first experiment.';
    case 'newer':
      return 'This link was made by a newer version of the Lab. Reload the page to get it. Here is the first experiment.';
    case 'refused':
      return `This link cannot be played. ${link.reason}`;
  }
}

/**
 * `places`: where the recordings lie, by the ids of their tales. `picture`: the one that the
 * address asks for, on its way.
 */
export async function start(
  root: HTMLElement,
  places: Readonly<Record<string, string>>,
  picture: Promise<Response> | undefined,
): Promise<void> {
  const worlds = new Worlds();
  const page = document.createElement('lab-page');
  page.tales = tales;
  page.play = experiment => worlds.play(experiment);
  page.stand = worlds.stand;
  page.startHunt = startHunt;
  page.linkOf = moment => new URL(`#${linkTo(moment)}`, location.href).href;
  root.append(page);

  const showTale = async (id: string | undefined, asked?: Promise<Response>): Promise<void> => {
    const tale = tales.find(one => one.id === id) ?? tales[0];
    if (tale === undefined) throw new Error('no tale ships');
    if (id !== undefined && tale.id !== id)
      page.notice = 'There is no experiment of this name. Here is the first.';
    page.tale = tale;
    // Without its recording it is played here.
    const recording = await (asked ?? fetch(places[tale.id] ?? ''))
      .then(recordingIn)
      .catch(() => worlds.play(tale.experiment));
    if (page.tale === tale) page.show(recording, tale.opensAtMs);
  };
  const showLink = async (fragment: string): Promise<void> => {
    const opened = openLink(fragment);
    if (opened.type !== 'moment') {
      page.notice = refusalOf(opened);
      await showTale(undefined);
      return;
    }
    page.tale = tales.find(({ id }) => id === opened.experiment.tale);
    if (page.tale === undefined) page.bug = bugOf(opened.experiment.rules.plant);
    const recording = await worlds.play(opened.experiment);
    if (opened.hash === notPlayed)
      page.notice =
        'This is your space’s last minute, played again: the same links at the same times, and other words. Devices that weren’t linked with you are linked with everyone here.';
    else if (recording.hash !== opened.hash)
      page.notice = 'This version of the Lab plays the experiment otherwise than the one that made the link.';
    page.show(recording, opened.atMs);
  };
  const showBugs = async (name: string | undefined): Promise<void> => {
    const bug = bugOf(name);
    page.tale = undefined;
    page.bug = bug ?? 'all';
    if (name !== undefined && bug === undefined)
      page.notice = 'There is no bug of this name. Here are those that can be planted.';
    const rules = bug === undefined ? ground.rules : { ...ground.rules, plant: bug.name };
    const recording = await worlds.play({ ...ground, rules });
    if (page.bug === (bug ?? 'all')) page.show(recording, recording.beginsMs);
  };
  const showLesson = async (): Promise<void> => {
    await import('./lab-teach.ts');
    const lesson = document.createElement('lab-teach');
    lesson.tales = tales;
    root.replaceChildren(lesson);
  };
  const show = async (asked?: Promise<Response>): Promise<void> => {
    page.notice = '';
    page.bug = undefined;
    const address = addressIn(location.hash);
    page.isOnWall = address.type === 'tale' && address.isOnWall;
    if (address.type === 'lesson') {
      await showLesson();
      document.title = 'A lesson · Peerloom Lab';
      return;
    }
    if (!page.isConnected) root.replaceChildren(page);
    if (address.type === 'tale') await showTale(address.id, asked);
    else if (address.type === 'bugs') await showBugs(address.name);
    else await showLink(address.fragment);
    document.title = page.tale === undefined ? 'Peerloom Lab' : `${page.tale.title} · Peerloom Lab`;
  };
  const failed = (error: unknown): void => {
    console.error(error);
    page.notice = `This could not be shown: ${errorMessage(error)}.`;
  };
  addEventListener('hashchange', () => void show().catch(failed));
  await show(picture).catch(failed);
  keepOffline();
}
