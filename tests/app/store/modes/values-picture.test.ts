import { describe, expect, it } from 'vitest';
import { openScenario } from '../../../../src/app/features/course/scenarios/open-scenario.js';
import { createScratchPage } from '../../../../src/app/features/sharing/export/scratch-page.js';
import { logViewOf, stopViewOf } from '../../../../src/app/store/modes/authored-picture.js';
import { activeStops } from '../../../../src/app/store/playback/scenario-stops.js';
import {
  openRunDocumentWithProgress,
  toRunDocument,
} from '../../../../src/app/store/runs/run-document.js';
import type { AppState } from '../../../../src/app/store/state/app-state.js';
import { createRaftarium, type Raftarium } from '../../../../src/app/store/store.js';
import { decodeRunLink, encodeRunLink } from '../../../../src/formats/run-link.js';
import { returningVisitorPreferences } from '../../../support/preferences.js';

function newPage(embedding: AppState['embedding'] = 'none'): Raftarium {
  const page = createRaftarium({ seed: 1 }, returningVisitorPreferences);
  page.setEmbedding(embedding);
  return page;
}

function openFigure1(embedding?: AppState['embedding']): Raftarium {
  const page = newPage(embedding);
  openScenario(page, 'figure-1');
  return page;
}

const viewOf = ({ store }: Raftarium): string => stopViewOf(store.getState());

async function openLinkOf(sender: Raftarium, page = newPage()): Promise<Raftarium> {
  const read = await decodeRunLink((await encodeRunLink(toRunDocument(sender)))!);
  if (!read.ok) throw new Error(JSON.stringify(read.problems));
  await openRunDocumentWithProgress(page, read.value);
  return page;
}

describe('Figure 1', () => {
  it('shows Values at each stop, with the values that its text names', () => {
    const page = openFigure1();
    const seen = activeStops(page.store.getState()).map((stop) => {
      page.goToStop(stop);
      const { servers } = page.playhead().moment.world;
      return `${viewOf(page)} ${servers.map(({ machine }) => machine.get('y')).join(' ')}`;
    });
    expect(seen).toEqual(
      ['1 1 1', '1 1 1', '1 1 1', '9 1 1', '9 9 9', '9 9 9'].map((y) => `values ${y}`),
    );
  });

  it('shows the plain logs once the reader chooses them', () => {
    const page = openFigure1();
    page.showLogView('logs');
    page.stepByStop(1);
    expect(viewOf(page)).toBe('cluster');
  });

  it('keeps Values when the reader looks at Space-time and returns', () => {
    const page = openFigure1();
    page.showView('space-time');
    page.showView('cluster');
    expect(viewOf(page)).toBe('values');
  });

  it('can be watched in Replication', () => {
    const page = openFigure1();
    page.showView('replication');
    expect(viewOf(page)).toBe('replication');
  });

  it('leaves the user’s own run with its logs', () => {
    const page = openFigure1();
    page.returnToFreePlay();
    expect(viewOf(page)).toBe('cluster');
  });

  it.each(['none', 'parts'] as const)(
    'is exported with Values when embedding is %s',
    (embedding) => {
      expect(viewOf(createScratchPage(openFigure1(embedding)))).toBe('values');
    },
  );
});

describe('A link', () => {
  it.each(['none', 'frame', 'parts'] as const)(
    'that was made with Values open shows Values when embedding is %s',
    async (embedding) => {
      const sender = newPage();
      sender.showLogView('values');
      expect(viewOf(await openLinkOf(sender, newPage(embedding)))).toBe('values');
    },
  );

  it.each(['logs', 'values'] as const)('to Figure 1 keeps the sender’s %s', async (view) => {
    const sender = openFigure1();
    if (view === 'logs') sender.showLogView(view);
    expect(logViewOf((await openLinkOf(sender)).store.getState())).toBe(view);
  });
});

it('prints a run with Values if the page shows them', () => {
  const page = newPage();
  page.showLogView('values');
  expect(viewOf(createScratchPage(page))).toBe('values');
});
