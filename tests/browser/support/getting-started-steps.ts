import { expect } from '@playwright/test';
import { enNodeInspector } from '../../../src/i18n/en/node-inspector.js';
import type { RaftariumPage } from './raftarium-page.js';

/** The most key presses that "press → until" may ask of a reader. */
const MAX_PRESSES = 8;

type Action = (app: RaftariumPage, headline: string) => Promise<void>;

interface GuideStep {
  readonly act: Action;
  /** The text that the guide quotes from the headline after the action. */
  readonly headline: string;
  /** The file in `docs/images` that shows the result. */
  readonly picture?: string;
}

const rewind: Action = (app) => app.page.getByRole('button', { name: 'To the start' }).click();

const stepOnce: Action = (app) => app.step();

const stepUntil: Action = async (app, headline) => {
  for (let presses = 0; presses < MAX_PRESSES; presses++) {
    await app.step();
    await app.waitForFrame();
    const text = (await app.headline.textContent()) ?? '';
    if (text.replaceAll(/\s+/g, ' ').includes(headline)) return;
  }
};

/** The numbered steps of `docs/getting-started.md`, in order. */
export const GUIDE_STEPS: readonly GuideStep[] = [
  { act: rewind, headline: 'Three servers, no leader yet' },
  { act: stepOnce, headline: 'S3 starts an election in term 1' },
  { act: stepOnce, headline: 'S1 and S2 vote for S3 in term 1' },
  { act: stepOnce, headline: 'S3 leads term 1 with 2 of 3 votes', picture: 'election.png' },

  { act: stepUntil, headline: 'S3 commits entry 1' },
  { act: (app) => app.sendCommand('SET y = 2'), headline: 'S3 stores y = 2 at index 2' },
  { act: stepUntil, headline: 'S2 stores entry 2' },
  { act: stepOnce, headline: 'S3 commits entry 2', picture: 'commit.png' },
  { act: stepUntil, headline: 'S1 and S2 learn that entry 2 is committed' },

  { act: (app) => app.action('crashLeader').click(), headline: 'You crashed S3' },
  { act: stepUntil, headline: 'S2 leads term 2 with 2 of 3 votes' },
  { act: (app) => app.sendCommand('SET z = 3'), headline: 'S2 stores z = 3 at index 3' },
  { act: stepUntil, headline: 'S2 commits entry 3', picture: 'crash.png' },
  { act: (app) => app.action('restart').click(), headline: 'You restarted S3' },
  { act: stepUntil, headline: 'S3 stores entry 3' },
  {
    act: (app) => app.showView('replication'),
    headline: 'stores entry 3',
    picture: 'catch-up.png',
  },
];

async function typeTimer(app: RaftariumPage, id: string, ms: number): Promise<void> {
  await app.openTab('inspect');
  const field = app.panel.getByRole('textbox', { name: enNodeInspector.table.timerOf(id) });
  await field.fill(`${ms}`);
  await field.press('Enter');
}

/** The steps of the guide's last section, which starts the run again. */
export const TIMER_STEPS: readonly GuideStep[] = [
  {
    async act(app, headline) {
      await app.showView('cluster');
      await rewind(app, headline);
      await app.node('S3').click();
      await app
        .selectionMenu()
        .getByRole('button', { name: /^Crash/ })
        .click();
    },
    headline: 'You crashed S3',
  },
  {
    async act(app) {
      await typeTimer(app, 'S1', 100);
      await typeTimer(app, 'S2', 105);
    },
    headline: 'You set S2’s election timer to 105 ms',
  },
  { act: stepUntil, headline: 'Split vote' },
  {
    async act(app, headline) {
      await app.page.getByRole('button', { name: /^Undo/ }).click();
      await typeTimer(app, 'S2', 150);
      await stepUntil(app, headline);
    },
    headline: 'S1 leads term 1',
  },
];

/** Opens the page as a first-time visitor, and watches until the greeting's write is committed. */
export async function watchGreeting(app: RaftariumPage): Promise<void> {
  await app.open('/');
  await expect(app.feed).toContainText('is committed', { timeout: 90_000 });
}

/** Performs a step, and checks that the page is paused and shows the quoted headline. */
export async function followStep(app: RaftariumPage, { act, headline }: GuideStep): Promise<void> {
  await act(app, headline);
  await expect(app.headline).toContainText(headline);
  await expect(app.playButton).toBeVisible();
}
