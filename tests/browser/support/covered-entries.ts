/* oxlint-disable unicorn/consistent-function-scoping -- A function that runs in the page cannot use this file's scope. */

interface CoveredEntries {
  readonly covered: readonly string[];
  /** The number of stops with a mark for nextIndex. */
  readonly marked: number;
}

/** Lists the entries that a marker covers at any stop of the scenarios. It runs inside the page. */
export async function findCoveredEntries(scenarios: readonly string[]): Promise<CoveredEntries> {
  const all = (selector: string): Element[] => [...document.querySelectorAll(selector)];
  const has = (selector: string): boolean => all(selector).length > 0;
  const hasEnded = (): boolean => has('.scenario-buttons > :not(.primary, .note)');
  const frame = (): Promise<void> =>
    new Promise((done) => requestAnimationFrame(() => setTimeout(done)));
  const boxOf = (element: Element): DOMRect => element.getBoundingClientRect();

  /** Letters fill about three quarters of the font's size. */
  function lettersOf(text: Element): DOMRect {
    const { x, y, width, height } = boxOf(text);
    const letters = 0.75 * Number.parseFloat(getComputedStyle(text).fontSize);
    return new DOMRect(x, y + (height - letters) / 2, width, letters);
  }

  /** True if the marker reaches more than 1 px into the box. */
  function covers(marker: Element, { left, right, top, bottom }: DOMRect): boolean {
    const { x, y, width, height } = boxOf(marker);
    const dx = Math.max(0, left - x - width / 2, x + width / 2 - right);
    const dy = Math.max(0, top - y - height / 2, y + height / 2 - bottom);
    if (marker.matches('circle')) return Math.hypot(dx, dy) <= width / 2 - 1;
    return dx <= width / 2 - 1 && dy <= height / 2 - 1;
  }

  const coveredBy = (markers: string, parts: string, measure: typeof boxOf): string[] =>
    all(parts)
      .filter((part) => all(markers).some((marker) => covers(marker, measure(part))))
      .map(({ textContent }) => `${markers} covers ${textContent}`);

  const covered: string[] = [];
  let marked = 0;
  for (const name of scenarios) {
    location.hash = `scenario=${name}`;
    do await frame();
    while (!has('.scenario-buttons') || !has('.log') || hasEnded());
    for (let stop = 1; !hasEnded(); stop++) {
      // The second press skips the way to the stop.
      for (const key of ['PageDown', 'PageDown'])
        document.dispatchEvent(new KeyboardEvent('keydown', { key }));
      await frame();
      if (has('.log-mark.next')) marked++;
      const texts = '.log-cells :is(.cell, .struck:not(.marked)) :is(code, small, b)';
      const found = [
        ...coveredBy('.log-mark b', `${texts}, .log-vote b, .log-verdict b`, lettersOf),
        ...coveredBy('.log-mark.next', texts, lettersOf),
        ...coveredBy('.log-mark.match', texts, lettersOf),
        ...coveredBy('.log .badge circle', texts, lettersOf),
      ];
      covered.push(...found.map((fault) => `${name}, stop ${stop}: ${fault}`));
    }
  }
  return { covered, marked };
}
