import type { Page } from '@playwright/test';
import type { ConsoleApi } from '../../../src/app/store/console-api.js';
import type { SimulationCommand } from '../../../src/core/simulation/command.js';

/** Commands after which free play has long headlines. */
const FREE_PLAY: readonly SimulationCommand[] = [
  { do: 'request', to: 'leader', command: 'SET temperature = 1234567890' },
  { do: 'partition', groups: [['S1', 'S2'], ['S3']] },
  { do: 'time-out', node: 'S1' },
  { do: 'heal-all' },
  { do: 'wipe', node: 'S2' },
];

/** Each part, and the region that must show all of it. */
const PARTS = [
  ['.headline > *, .headline-actions > button', '.lesson-text > .stack, .page > main'],
  ['.headline > *', '.headline-bar'],
  // In Replication, more than five rows may scroll.
  ['.log-row:not(.replication ul:has(> :nth-child(6)) > *)', '.log-rows'],
  ['.log-verdict.beside p', '.log-rows'],
  ['.log-verdict.below p', '.log-view, .replication'],
  ['.strip > p, .strip-result > p', '.replication'],
  ['.lesson-controls button', '.lesson-card'],
  // The text of a step scrolls in its column.
  ['.answer-list button, .chosen-answer, .answer-feedback p, .seen', '.lesson-text > .stack'],
  ['.panel', '.page > main'],
  ['.acts > button', '.page'],
] as const;

/** The least sizes of a lesson's entries, in px: their width, and the font size of their term. */
interface EntrySize {
  readonly width: number;
  readonly term: number;
}

const READABLE_ENTRY: EntrySize = { width: 20, term: 12 };

/** A part counts as cut off if it does not fit after this many frames. */
const MAX_FRAMES_TO_FIT = 10;

/** The cluster and the timeline fill whatever room they get, and move nothing else. Drawing takes most of the time. */
const WITHOUT_DRAWINGS = '#root :is(.stage, .timeline > *) { display: none } #root { opacity: 0 }';

export async function hideDrawings(page: Page): Promise<void> {
  await page.evaluate((rules) => {
    const sheet = new CSSStyleSheet();
    sheet.replaceSync(rules);
    document.adoptedStyleSheets.push(sheet);
  }, WITHOUT_DRAWINGS);
}

/**
 * Goes through the open run of free play, the scenarios and the lessons with a clicker's key, and lists each part that
 * is not whole, and each lesson step whose entries are too small. `largeEntries` asks for more in some lessons. It runs inside the page, and waits for a frame only when the logs' room has changed.
 */
export async function findCutOffParts(
  page: Page,
  scenarioNames: readonly string[],
  lessonNames: readonly string[],
  largeEntries: Readonly<Record<string, EntrySize>> = {},
) {
  await hideDrawings(page);
  return page.evaluate(
    async ({ scenarios, lessons, parts, commands, maxFrames, readable, large }) => {
      // The page can only call functions that are defined here.
      // oxlint-disable unicorn/consistent-function-scoping
      const find = (selector: string) => document.querySelector<HTMLElement>(selector);
      const has = (selector: string) => find(selector) !== null;
      const frame = () => new Promise((done) => requestAnimationFrame(() => setTimeout(done)));
      const press = (key: string) => document.dispatchEvent(new KeyboardEvent('keydown', { key }));
      /** A strip with one line for its result leaves out the sender's part, whole, if that line has no room for it. */
      const isLeftOut = (part: Element) =>
        part.matches('.strip-result > .at-sender') &&
        getComputedStyle(part.parentElement!).overflow === 'hidden' &&
        part.getBoundingClientRect().top > part.parentElement!.getBoundingClientRect().bottom - 1;
      const entries = () =>
        [
          ...document.querySelectorAll<HTMLElement>('.log-rows .cell, .step-figure .log-entry'),
        ].filter((entry) => entry.checkVisibility());
      // oxlint-enable unicorn/consistent-function-scoping
      const cutOff: string[] = [];
      let places = 0;
      let placesWithEntries = 0;
      let logsRoom = '';

      async function open(hash: string, isOpen: () => boolean): Promise<void> {
        location.hash = hash;
        do await frame();
        while (!isOpen() || find('h1')?.checkVisibility() !== true);
      }

      async function settle(): Promise<void> {
        // React renders a key's effect in a microtask.
        await Promise.resolve();
        for (;;) {
          const rows = find('.log-rows');
          const room = `${rows?.clientWidth} ${rows?.clientHeight}`;
          if (room === logsRoom) return;
          logsRoom = room;
          await frame();
        }
      }

      function faults(): string[] {
        const main = find('.page > main')!;
        const found = parts.flatMap(([part, region]) =>
          [...document.querySelectorAll(part)]
            .filter((element) => element.checkVisibility() && !isLeftOut(element))
            .map((element) => {
              const room = element.closest(region)!.getBoundingClientRect();
              const { top, bottom, right } = element.getBoundingClientRect();
              const overflow = element.matches('h1, p')
                ? element.scrollWidth - element.clientWidth
                : 0;
              const excess = Math.max(
                room.top - top,
                bottom - room.bottom,
                right - room.right,
                overflow,
              );
              return [part, excess] as const;
            }),
        );
        return [...found, ['the page', main.scrollHeight - main.clientHeight] as const]
          .filter(([, excess]) => excess > 1)
          .map(([part, excess]) => `${part} by ${Math.round(excess)} px`);
      }

      function smallEntries(least: EntrySize): string[] {
        const width = Math.min(...entries().map((entry) => entry.offsetWidth));
        const term = Math.min(
          ...entries().map((entry) =>
            Number.parseFloat(getComputedStyle(entry.querySelector('small') ?? entry).fontSize),
          ),
        );
        return [
          ...(width < least.width ? [`an entry is ${width} px wide`] : []),
          ...(term < least.term ? [`an entry's term has ${term} px`] : []),
        ];
      }

      async function check(place: string, leastEntry?: EntrySize): Promise<void> {
        const found = () => [...faults(), ...(leastEntry ? smallEntries(leastEntry) : [])];
        places++;
        await settle();
        // React draws a part that has just been measured in a later task, which can miss the next frame.
        for (let left = maxFrames; left > 0 && found().length > 0; left--) await frame();
        cutOff.push(...found().map((fault) => `${place}: ${fault}`));
        if (leastEntry && entries().length > 0) placesWithEntries++;
      }

      const { raftarium } = window as unknown as { raftarium: ConsoleApi };
      await raftarium.advance(1000);
      for (const command of commands) {
        raftarium.dispatch(command);
        for (let step = 0; step < 10; step++) {
          await check(`free play, ${step} steps after ${command.do}`);
          press('ArrowRight');
        }
      }

      const hasEnded = () => has('.scenario-buttons > :not(.primary, .note)');
      for (const name of scenarios) {
        await open(
          `scenario=${name}`,
          () => has('.scenario-buttons') && has('.log') && !hasEnded(),
        );
        await check(`${name}, start`);
        for (let stop = 1; !hasEnded(); stop++) {
          // The second press skips the way to the stop.
          press('PageDown');
          press('PageDown');
          await check(`${name}, stop ${stop}`);
        }
        // Opens Inspect, and then the Story.
        press('i');
        press('i');
        await check(`${name}, with controls`);
      }

      for (const name of lessons) {
        await open(`lesson=${name}`, () => has('.step') && !has('.start-over'));
        for (;;) {
          // A step that plays is checked where it ends, which is the same on every machine.
          const isPlaying = has('.pause .lucide-pause');
          if (!isPlaying || has('.answers, .lesson-controls .primary')) {
            raftarium.pause();
            await check(`${name}, ${find('.step-number')?.textContent}`, large[name] ?? readable);
            if (isPlaying) raftarium.play();
          }
          if (has('.start-over')) break;
          press(has('.answers') ? '1' : 'PageDown');
          await Promise.resolve();
        }
      }
      return { places, placesWithEntries, cutOff };
    },
    {
      scenarios: scenarioNames,
      lessons: lessonNames,
      parts: PARTS,
      commands: scenarioNames.length > 0 ? FREE_PLAY : [],
      maxFrames: MAX_FRAMES_TO_FIT,
      readable: READABLE_ENTRY,
      large: largeEntries,
    },
  );
}
