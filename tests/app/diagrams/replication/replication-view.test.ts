import { readFileSync } from 'node:fs';
import { beforeAll, describe, expect, it } from 'vitest';
import { visibleRecordNames } from '../../../../src/app/diagrams/replication/records.js';
import {
  stripRequestOf,
  stripResultOf,
} from '../../../../src/app/diagrams/replication/strip-content.js';
import { createStripMessageFinder } from '../../../../src/app/diagrams/replication/strip-message.js';
import { startManualMode } from '../../../../src/app/features/controls/faults/fault-tools.js';
import {
  activeLessonStep,
  answerLessonQuestion,
  openLessonStep,
  seekOnBranch,
} from '../../../../src/app/features/course/lesson/lesson-runner.js';
import { mainViewOf, showsTermsAlone } from '../../../../src/app/store/modes/authored-picture.js';
import {
  openRunDocumentWithProgress,
  toRunDocument,
} from '../../../../src/app/store/runs/run-document.js';
import { createRaftarium, type Raftarium } from '../../../../src/app/store/store.js';
import { decodeRunLink, encodeRunLink } from '../../../../src/formats/run-link.js';
import { enReplication as words } from '../../../../src/i18n/en/replication.js';
import { enVerdicts } from '../../../../src/i18n/en/verdicts.js';
import { loadLanguage } from '../../../../src/i18n/languages.js';
import { repairTrailOf } from '../../../../src/teaching/replication/repair-trail.js';
import type { ScenarioDocument } from '../../../../src/teaching/scenarios/scenario-document.js';
import { openMovesAsItem, statesAtStops } from '../../../support/drafted-class.js';
import { scenarioAt } from '../../../support/opened-scenario.js';
import { returningVisitorPreferences } from '../../../support/preferences.js';
import { crash, timeOut, write } from '../../../support/short-runs.js';
import { renderReplication, textOfClass } from '../../../support/rendered-replication.js';
import { currentHeadline } from '../../../../src/app/diagrams/headline/current-headline.js';
import { openUserFiles } from '../../../../src/app/features/explore/open-files/open-files.js';
import { en } from '../../../../src/i18n/en/words.js';
import { openReleasedLesson } from '../../../support/released-lessons.js';

const stripOf = (page: Raftarium) =>
  createStripMessageFinder(page.runSource)(page.store.getState())!;
const resultOf = (page: Raftarium) =>
  stripResultOf(stripOf(page), { strip: words, verdicts: enVerdicts });
const viewOf = (page: Raftarium) => mainViewOf(page.store.getState());
const newPage = () => createRaftarium({ seed: 1, nodes: 3 }, returningVisitorPreferences);

function pageWithWrite(): Raftarium {
  const page = newPage();
  page.dispatch(timeOut('S1'));
  page.seekBy(100);
  page.dispatch(write(1));
  return page;
}

beforeAll(() => loadLanguage('en'));

describe('The strip', () => {
  it('has no decision before the request arrives', () => {
    const message = stripOf(scenarioAt('conflicting-tail', 147));
    expect(stripRequestOf(message, false)).toMatchObject({
      checked: { index: 1, term: 1 },
      entries: [{ command: 'SET x = 3' }],
    });
    expect(resultOf(scenarioAt('conflicting-tail', 147))).toEqual({
      atReceiver: words.request.sent('S1'),
      atSender: '',
    });
  });

  it('gives the check, the deletion and the new entries, which the leader does not know yet', () => {
    expect(resultOf(scenarioAt('conflicting-tail', 157))).toEqual({
      atReceiver: {
        isAccepted: true,
        decision: 'accepts',
        reason: 'entry 1 has term 1 in both logs',
        deletion: 'deletes entries 2–3: conflict',
        storage: 'stores entry 2',
      },
      atSender: words.reply.sent('S2'),
    });
  });

  it('shows a selected message only until the run moves on', () => {
    const page = pageWithWrite();
    const stepped = pageWithWrite();
    stepped.stepOver(1);
    const { id, to } = stripOf(stepped).exchange;
    const other = page
      .playhead()
      .moment.world.exchanges.findLast((one) => one.from === 'S1' && one.to !== to)!;
    page.select({ kind: 'message', exchange: other, hasEnded: false });
    expect(stripOf(page).exchange.id).toBe(other.id);
    page.stepOver(1);
    expect(stripOf(page).exchange.id).toBe(id);
  });

  it(
    'stays with the request that a lesson asks about, and rests on its rejection',
    { tags: 'slow' },
    () => {
      const page = openReleasedLesson('five-logs', 5);
      const find = createStripMessageFinder(page.runSource);
      const ids = new Set([stripOf(page).exchange.id]);
      answerLessonQuestion(page, 1);
      for (let realMs = 0; page.store.getState().playing; realMs += 200) {
        page.tick(200, realMs);
        ids.add(find(page.store.getState())!.exchange.id);
      }
      expect([ids.size, stripOf(page).exchange.to]).toEqual([1, 'S1']);
      expect(resultOf(page)).toMatchObject({
        atReceiver: { decision: 'rejects: its entry 2 differs' },
        atSender: { conclusion: 'resends from entry 2 on' },
      });
    },
  );

  it.each([crash('S1'), { do: 'isolate', node: 'S3' } as const])(
    'is not drawn after %o',
    (command) => {
      const page = pageWithWrite();
      page.dispatch(command);
      expect(renderReplication(page)).not.toContain('class="strip"');
    },
  );

  it('shows the request that a write sends', () => {
    expect(textOfClass(renderReplication(pageWithWrite()), 'strip')).toContain(words.carries(1, 1));
  });

  it('shows the snapshot that a step sends', () => {
    const page = scenarioAt('with-snapshots', 545);
    page.stepOver(1);
    expect(stripOf(page).exchange).toMatchObject({ path: '/install_snapshot', phase: 'request' });
  });

  it('shows a write’s request at the stop that a class gets for it', { tags: 'slow' }, async () => {
    const page = await openMovesAsItem([timeOut('S1'), 100, write(1), 100]);
    const state = statesAtStops(page).find(({ moment }) =>
      moment.world.event.facts.some(({ kind }) => kind === 'entry-stored'),
    )!;
    expect(createStripMessageFinder(page.runSource)(state)?.exchange.request).toMatchObject({
      entries: [{ command: 'SET x = 1' }],
    });
  });

  it('gives its room to the logs in a still picture, but not in a clip', () => {
    const page = pageWithWrite();
    page.dispatch(crash('S1'));
    expect(renderReplication(page)).toContain('--result-height:0rem');
    page.store.setState({ playing: true });
    expect(renderReplication(page)).not.toContain('--result-height:0rem');
  });

  it('is empty under an introduction, even just after a message', () => {
    const page = pageWithWrite();
    page.stepOver(1);
    page.showDescription();
    expect(stripOf(page)).toBeNull();
  });

  it('says that the receiver is down', () => {
    const page = pageWithWrite();
    const { exchange } = stripOf(page);
    page.dispatch(crash(exchange.to));
    page.select({ kind: 'message', exchange, hasEnded: false });
    expect(resultOf(page).atReceiver).toBe(words.request.down(exchange.to));
  });

  it('opens a file at a late rejection as stepping does, and words it in the past tense', async () => {
    const page = newPage();
    const file = readFileSync('tests/compat/stored-0789de0e/run-version-13.json');
    await openUserFiles(page, [new File([file], 'run.json')]);
    const screen = () => [currentHeadline(page.store.getState(), en), resultOf(page)];
    const opened = screen();
    expect(opened[1]).toMatchObject({
      atReceiver: { decision: words.past.rejected },
      atSender: { conclusion: words.ignoresReply },
    });
    page.stepOver(-1);
    expect(screen()).not.toEqual(opened);
    page.stepOver(1);
    expect(screen()).toEqual(opened);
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
  it('are both shown outside a lesson', () => {
    expect(visibleRecordNames(newPage().store.getState())).toEqual(['nextIndex', 'matchIndex']);
  });

  it('obey the steps of a lesson, as the view does', () => {
    const page = openReleasedLesson('five-logs');
    const shown = [0, 2, 3, 4].map((step) => {
      openLessonStep(page, page.store.getState().runDescription!, step);
      return [viewOf(page), ...visibleRecordNames(page.store.getState())].join();
    });
    expect(shown).toEqual([
      'replication',
      'replication,matchIndex',
      'replication',
      'replication,nextIndex',
    ]);
  });
});

it('A candidate’s box is empty beside a server whose reply it has not counted', () => {
  // S1 voted for itself in term 4, and has crashed before S5's election in term 5.
  const page = openReleasedLesson('own-term', 11);
  const { progress, range } = activeLessonStep(page.store.getState())!;
  seekOnBranch(page, progress.path, range.ends);
  const cells = [...renderReplication(page).matchAll(/<span class="record">(.*?)<\/span>/g)];
  const votes = cells
    .filter((_, i) => i % 2 === 0)
    .map(([, html]) => html!.replaceAll(/<.*?>/g, ''));
  expect(votes).toEqual(['', words.no, words.no, words.yes, words.yes]);
});

async function throughLink(document: ScenarioDocument): Promise<Raftarium> {
  const parsed = await decodeRunLink((await encodeRunLink(document))!);
  const page = newPage();
  if (parsed.ok) await openRunDocumentWithProgress(page, parsed.value);
  return page;
}

describe('The view', () => {
  it('travels in a link with its switch', async () => {
    const page = newPage();
    page.showView('replication');
    page.chooseEntries('terms');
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
