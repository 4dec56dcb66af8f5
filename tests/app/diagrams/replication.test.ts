import { describe, expect, it } from 'vitest';
import {
  findRecordOwner,
  recordOf,
  visibleRecordNames,
} from '../../../src/app/diagrams/replication/records.js';
import {
  senderTextsOf,
  stripDecisionOf,
  stripRequestOf,
} from '../../../src/app/diagrams/replication/strip-content.js';
import { createStripMessageFinder } from '../../../src/app/diagrams/replication/strip-message.js';
import { startManualMode } from '../../../src/app/features/controls/faults/fault-tools.js';
import { openLessonStep } from '../../../src/app/features/course/lesson/lesson-runner.js';
import { openLessonByName } from '../../../src/app/features/course/lesson/resume-lesson.js';
import { mainViewOf, showsTermsAlone } from '../../../src/app/store/modes/authored-picture.js';
import {
  openRunDocumentWithProgress,
  toRunDocument,
} from '../../../src/app/store/runs/run-document.js';
import { createRaftarium, type Raftarium } from '../../../src/app/store/store.js';
import { decodeRunLink, encodeRunLink } from '../../../src/formats/run-link.js';
import { enReplication as words } from '../../../src/i18n/en/replication.js';
import { enVerdicts } from '../../../src/i18n/en/verdicts.js';
import { repairTrailOf } from '../../../src/teaching/replication/repair-trail.js';
import {
  scenarioToJson,
  type ScenarioDocument,
} from '../../../src/teaching/scenarios/scenario-document.js';
import { scenarioAt } from '../../support/opened-scenario.js';
import { returningVisitorPreferences } from '../../support/preferences.js';
import { isolate, playWithLeader, timeOut, write } from '../../support/short-runs.js';

const stripOf = (page: Raftarium) =>
  createStripMessageFinder(page.runSource)(page.store.getState())!;
const viewOf = (page: Raftarium) => mainViewOf(page.store.getState());
const newPage = () => createRaftarium({ seed: 1, nodes: 3 }, returningVisitorPreferences);

function pageWithWrite(): Raftarium {
  const page = newPage();
  page.dispatch(timeOut('S1'));
  page.seekBy(100);
  page.dispatch(write(1));
  return page;
}

describe('The strip', () => {
  it('has no decision before the request arrives', () => {
    const message = stripOf(scenarioAt('conflicting-tail', 147));
    expect(stripRequestOf(message, false)).toMatchObject({
      checked: { index: 1, term: 1 },
      entries: [{ command: 'SET x = 3' }],
    });
    expect(stripDecisionOf(message, words, enVerdicts)).toBeNull();
  });

  it('gives the check, the deletion and the new entries, which the leader does not know yet', () => {
    const message = stripOf(scenarioAt('conflicting-tail', 157));
    expect(stripDecisionOf(message, words, enVerdicts)?.details.join()).toMatch(
      /entry 1 has term 1.*deletes entries 2–3.*stores entry 2/,
    );
    expect(senderTextsOf(message, words, enVerdicts)).toEqual([words.atSender.replied!('S2')]);
  });

  it('invents no previous entry for the heartbeat of a real server', () => {
    const message = stripOf(scenarioAt('conflicting-tail', 125));
    expect(stripRequestOf({ ...message, receipt: null }, true).checked).toBeNull();
  });

  it('keeps each message for over a second of playback, and through routine heartbeats', () => {
    const page = pageWithWrite();
    const find = createStripMessageFinder(page.runSource);
    page.play();
    const changes: { id: number; realMs: number; time: number }[] = [];
    for (let realMs = 0; page.playhead().time < 600; realMs += 50) {
      page.tick(50, realMs);
      const { id } = find(page.store.getState(), realMs)!.exchange;
      if (id !== changes.at(-1)?.id) changes.push({ id, realMs, time: page.playhead().time });
    }
    expect(changes.length).toBeGreaterThan(1);
    expect(
      changes.filter(({ realMs }, i) => i > 0 && realMs - changes[i - 1]!.realMs < 1000),
    ).toEqual([]);
    expect(changes.at(-1)!.time).toBeLessThan(350);
  });
});

it.each([
  ['figure-7', 259, [11, 10, 9, 8, 7, 6]],
  ['with-fast-backup', 60, [12, 2]],
  ['conflicting-tail', 320, []],
] as const)('The trail in %s at %i ms is %j', (name, time, trail) => {
  const page = scenarioAt(name, time);
  expect(repairTrailOf(page.playhead().moment, stripOf(page).exchange)).toEqual(trail);
});

describe('The records', () => {
  it('mark the two of three servers that commit an entry', () => {
    const page = pageWithWrite();
    const leader = () => page.playhead().moment.world.servers[0]!;
    while (leader().node.commitIndex === 0) page.stepEvent();
    const cells = ['S1', 'S2', 'S3'].map((id) =>
      recordOf(leader(), id, 'matchIndex', page.store.getState().highlight),
    );
    expect(cells.map(({ value, mark }) => `${value} ${mark}`).toSorted()).toEqual([
      '0 null',
      '1 counted',
      '1 counted',
    ]);
  });

  it.each([
    [null, null, 'S2'],
    [null, 'S1', 'S1'],
    ['S2', 'S1', 'S2'],
    ['S3', 'S1', 'S1'],
  ])(
    'belong, with %s selected and a message from %s, to the leader %s',
    (selected, sender, owner) => {
      const { world } = playWithLeader([isolate('S1'), timeOut('S2'), 50]);
      expect(findRecordOwner(world, selected, sender)?.id).toBe(owner);
    },
  );

  it('obey the steps of a lesson, as the view does', async () => {
    const page = newPage();
    await openLessonByName(page, 'five-logs');
    const shown = [0, 1, 2, 3].map((step) => {
      openLessonStep(page, page.store.getState().runDescription!, step);
      return [viewOf(page), ...visibleRecordNames(page.store.getState())].join();
    });
    expect(shown).toEqual(['cluster', 'replication,nextIndex', 'replication,nextIndex', 'cluster']);
  });
});

async function throughLink(document: ScenarioDocument): Promise<Raftarium> {
  const parsed = await decodeRunLink((await encodeRunLink(document))!);
  const page = newPage();
  if (parsed.ok) await openRunDocumentWithProgress(page, parsed.value);
  return page;
}

describe('The view', () => {
  it('travels in a link with its switch, which then needs version 12', async () => {
    const page = newPage();
    expect(scenarioToJson(toRunDocument(page))).toMatchObject({ raftarium: 1 });
    page.showView('replication');
    page.chooseEntries('terms');
    expect(scenarioToJson(toRunDocument(page))).toMatchObject({ raftarium: 12 });
    const opened = await throughLink(toRunDocument(page));
    expect([viewOf(opened), showsTermsAlone(opened.store.getState())]).toEqual([
      'replication',
      true,
    ]);
  });

  it('is Cluster in a file that was saved without one, even if its scenario now has another', async () => {
    const saved = toRunDocument(scenarioAt('conflicting-tail'));
    const { picture: _, ...earlier } = saved;
    expect(viewOf(await throughLink(saved))).toBe('replication');
    expect(viewOf(await throughLink(earlier))).toBe('cluster');
  });

  it('stays for By hand, but is not chosen by an embed with parts', () => {
    const page = scenarioAt('conflicting-tail');
    startManualMode(page);
    expect(viewOf(page)).toBe('replication');
    page.setEmbedding('parts');
    expect(viewOf(page)).toBe('cluster');
  });
});
