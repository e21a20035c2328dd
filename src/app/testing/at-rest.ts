/**
 * Waits until the screen has its own fonts, and nothing on it moves or fades. Half faded,
 * text has a colour that nobody ever
 * reads, and a check of contrasts would judge that colour. It does not wait for endless animations.
 *
 * The function uses nothing outside itself, so that end-to-end tests can run it in a page.
 */
export async function atRest(): Promise<void> {
  // Until its own fonts are there, a page is laid out in those of the machine (src/app/start.ts).
  while (document.documentElement.classList.contains('system-fonts'))
    await new Promise(resolve => setTimeout(resolve, 20));
  document.documentElement.getBoundingClientRect();
  await document.fonts.ready;
  // A document lists only its own animations, not those in shadow trees.
  const rootsIn = (root: Document | ShadowRoot): (Document | ShadowRoot)[] => [
    root,
    ...Array.from(root.querySelectorAll('*')).flatMap(({ shadowRoot }) =>
      shadowRoot === null ? [] : rootsIn(shadowRoot),
    ),
  ];
  const moving = (): Animation[] =>
    rootsIn(document)
      .flatMap(root => root.getAnimations())
      .filter(({ effect }) => effect?.getComputedTiming().endTime !== Infinity);
  for (let now = moving(); now.length > 0; now = moving())
    await Promise.allSettled(now.map(animation => animation.finished));
}
